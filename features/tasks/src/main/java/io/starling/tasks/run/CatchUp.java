package io.starling.tasks.run;

import io.starling.router.port.RemoteNode;
import io.starling.tasks.log.Coverage;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Compares this node's entries with those that its peers have reported. */
final class CatchUp {

  /** A node stops waiting for entries if none of them arrives in this time. */
  private static final long PATIENCE_MILLIS = 15_000;

  private final RealmContext context;
  private final Reentry reentry;
  private Coverage wanted = new Coverage();
  private @Nullable List<RemoteNode> sources;
  private Set<RemoteNode> polled = Set.of();

  /** The peers whose reported entries this node has had at some time. Later ones arrive at once. */
  private final Set<RemoteNode> compared = ConcurrentHashMap.newKeySet();

  private long missing;
  private long progressAt;
  private boolean isInformed;
  private volatile boolean hasCaughtUp;
  private volatile boolean isStalled;
  private volatile boolean isReentering;

  CatchUp(RealmContext context, Reentry reentry) {
    this.context = context;
    this.reentry = reentry;
  }

  /** Takes the result of a poll, which some of the asked peers have answered. */
  void expect(Coverage reported, Set<RemoteNode> asked, List<RemoteNode> from) {
    update();
    isStalled = missing > 0;
    wanted = reported;
    polled = Set.copyOf(asked);
    sources = from;
    compared.retainAll(context.machine().peers());
    update();
  }

  /** Notes that the reports include the runner's, or that no more of them can be expected. */
  void markInformed() {
    isInformed = true;
    update();
  }

  void update() {
    long before = missing;
    missing = context.log().missingOf(wanted);
    isReentering = reentry.isPending();
    if (before == 0 || missing < before || isReentering) {
      progressAt = context.machine().uptime();
    }
    if (missing == 0 && sources != null) {
      compared.addAll(sources);
    }
    if (isInformed && !isBehind()) {
      hasCaughtUp = true;
    }
  }

  /** Returns whether entries are missing, and can still be expected. */
  boolean isBehind() {
    return missing > 0 && context.machine().uptime() - progressAt < PATIENCE_MILLIS;
  }

  /** Returns whether peers may have entries that the last poll could not show. */
  boolean needsPoll() {
    return reentry.isPending() || !polled.containsAll(context.machine().peers());
  }

  /** Returns whether every peer has reported, and this node has all their entries. */
  boolean isComplete() {
    return !reentry.isPending()
        && missing == 0
        && sources != null
        && sources.containsAll(context.machine().peers());
  }

  /** Returns whether this node has what a peer had when they met. Any thread can call it. */
  boolean hasEntriesOf(RemoteNode peer) {
    return compared.contains(peer);
  }

  /** Returns whether entries were missing from one report to the next. Any thread can call it. */
  boolean isStalled() {
    return isStalled;
  }

  /** Returns whether this node may have lacked entries for some time. Any thread can call it. */
  boolean isLagging() {
    return !hasCaughtUp || isStalled || isReentering;
  }

  /** Returns whether the first catch-up has ended. Any thread can call it. */
  boolean hasCaughtUp() {
    return hasCaughtUp;
  }
}
