package io.starling.router.history;

import io.starling.router.loop.Loop;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.NodeRequests;
import io.starling.router.port.RemoteNode;
import io.starling.router.protocol.NodeRequest.WatchHistory;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a durable history has changed on any node, so that idle followers need not poll
 * it. Each node gets one request, which it holds until its logs change; see {@link WatchRequests}.
 *
 * <p>Any doubt counts as a change. A node that refuses the request is therefore polled.
 *
 * <p>Threads: belongs to one loop.
 */
final class HistoryWatch {

  /** A request lasts this long for each node, so renewals cost the same in every cluster. */
  private static final Duration HOLD_PER_NODE = Duration.ofSeconds(30);

  /** A sweep can leave a group of followers out once; see {@link RestingFollowers#sweep}. */
  private static final int SWEEPS_PER_CHANGE = 2;

  private final Loop loop;
  private final MetaProcedures procedures;
  private final History history;
  private final InvolvedNodes involved;
  private final Set<RemoteNode> pending = new HashSet<>();

  /** The latest version that each process has reported. */
  private final Map<UUID, Long> versions = new HashMap<>();

  private long localVersion = WatchRequests.UNKNOWN;
  private boolean wasWhole;
  private int sweepsDue;

  /** Starts at the loop's time, so that a recreated history repeats no earlier revision. */
  private long revision;

  HistoryWatch(Loop loop, MetaProcedures procedures, History history, InvolvedNodes involved) {
    this.loop = loop;
    this.procedures = procedures;
    this.history = history;
    this.involved = involved;
    this.revision = loop.now();
  }

  /**
   * Renews the requests that have ended, and returns whether resting followers must read now.
   *
   * @param onChange runs when a change is detected, during this call or later
   */
  boolean needsSweep(Runnable onChange) {
    renew(onChange);
    if (sweepsDue == 0) {
      return false;
    }
    sweepsDue--;
    return true;
  }

  /** Renews the requests that have ended, and returns a number that every change raises. */
  long revision(Runnable onChange) {
    renew(onChange);
    return revision;
  }

  private void renew(Runnable onChange) {
    List<RemoteNode> nodes = loop.nodes().nodes();
    if (hasChangedHere(nodes)) {
      doubt();
      onChange.run();
    }
    Duration hold = HOLD_PER_NODE.multipliedBy(nodes.size());
    for (RemoteNode node : nodes) {
      if (pending.add(node)) {
        request(node, hold, onChange);
      }
    }
  }

  /** Notes that followers may have missed events, for example because a node did not answer. */
  void doubt() {
    sweepsDue = SWEEPS_PER_CHANGE;
    revision++;
  }

  /** Compares the local logs and the set of nodes with the last call. */
  private boolean hasChangedHere(List<RemoteNode> nodes) {
    long version = WatchRequests.version(history);
    boolean isWhole = loop.nodes().isWhole();
    Set<UUID> present = nodes.stream().map(RemoteNode::process).collect(Collectors.toSet());
    boolean hasLostNodes = versions.keySet().retainAll(present);
    boolean isSame = version != WatchRequests.UNKNOWN && version == localVersion;
    boolean hasChanged = hasLostNodes || !isSame || isWhole != wasWhole;
    localVersion = version;
    wasWhole = isWhole;
    return hasChanged;
  }

  private void request(RemoteNode node, Duration hold, Runnable onChange) {
    long known = versions.getOrDefault(node.process(), WatchRequests.UNKNOWN);
    WatchHistory watch = new WatchHistory(history.match(), history.uri(), known, hold.toMillis());
    procedures
        .requests()
        .askWithin(
            NodeRequests.REPLY_TIME.plus(hold),
            List.of(node),
            watch,
            replies -> answered(node, replies.getFirst().result(), onChange));
  }

  private void answered(RemoteNode node, @Nullable Long version, Runnable onChange) {
    pending.remove(node);
    if (version == null || version == WatchRequests.UNKNOWN) {
      versions.remove(node.process());
      involved.changed(node);
      doubt();
      return;
    }
    Long before = versions.put(node.process(), version);
    if (version.equals(before)) {
      return;
    }
    if (before == null) {
      involved.invalidate();
    } else {
      involved.changed(node);
    }
    doubt();
    onChange.run();
  }
}
