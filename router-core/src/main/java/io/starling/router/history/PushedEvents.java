package io.starling.router.history;

import io.starling.router.history.PushedSequence.Pushed;
import io.starling.router.history.api.CommitFeed;
import io.starling.router.history.api.CommitFeed.Commit;
import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.EventRun;
import io.starling.router.history.api.Place;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Timer;
import io.starling.router.meta.NodeRequests;
import io.starling.router.port.MemoryAccount;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.RemoteRoutes;
import io.starling.router.protocol.NodeRequest.RequestPushes;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The latest committed events of a durable history, which all nodes push to this one while it has
 * active followers. Followers that have caught up get their pages from here.
 *
 * <p>It is only a cache. Any doubt, such as a changed link, empties it, and followers read the logs
 * until all nodes push again.
 *
 * <p>Events are served in the order of their stamps, up to the <i>horizon</i>: the stamp up to
 * which every writer has pushed all of its events. A writer that holds the horizon back is asked to
 * advance it.
 *
 * <p>Threads: safe for all; never waits.
 */
public final class PushedEvents {

  /** The result of {@link #await} for an event that has yet to arrive. */
  static final long PENDING = 0;

  /** The result of {@link #await} when the event has to be read from the logs. */
  static final long UNAVAILABLE = -1;

  /** A read from the logs costs about as much as this many pushes. */
  private static final int PUSHES_PER_LIVE_EVENT = 8;

  private static final int ALLOWANCE_MAX = 256;

  /** For this long, live events can arrive whose commits preceded the request for pushes. */
  private static final long WARM_UP_NANOS = Duration.ofMillis(100).toNanos();

  private static final long RESTART_NANOS = Duration.ofSeconds(1).toNanos();
  private static final long EXPIRY_NANOS = Duration.ofSeconds(1).toNanos();

  /** The followers of one loop. */
  interface Reader {

    Loop loop();

    NodeRequests requests();

    /** Runs on the reader's loop when {@link #await} may have another result. */
    void retry();
  }

  /** A node that was asked to push; null for this one. */
  private static final class Source {
    private final @Nullable RemoteNode node;
    private final PushedSequence events;
    private boolean hasAnswered;
    private long credit;
    private long requestedHorizon;

    Source(@Nullable RemoteNode node, PushedSequence events) {
      this.node = node;
      this.events = events;
    }
  }

  private final MatchPolicy match;
  private final Uri uri;
  private final CommitFeed feed;
  private final MemoryAccount memory;
  private final EventPusher pusher;
  private final List<Source> sources = new ArrayList<>(0);
  private final Set<Reader> waiting = new LinkedHashSet<>();
  private List<RemoteNode> links = List.of();
  private long removals;
  private int unanswered;

  /** How many more pushes the live events so far justify. It limits the cost of quiet topics. */
  private int allowance;

  private boolean hasStarted;
  private long startNanos;
  private boolean isExpiring;

  PushedEvents(MatchPolicy match, Uri uri, CommitFeed feed, MemoryAccount memory) {
    this.match = match;
    this.uri = uri;
    this.feed = feed;
    this.memory = memory;
    this.pusher = new EventPusher(match, uri, feed, (loop, commit) -> receive(loop, null, commit));
  }

  /** Handles another node's request for this node's events. */
  public void serve(Loop loop, NodeRequests requests, RemoteNode from, RequestPushes request) {
    pusher.request(loop, requests, from, request);
  }

  /** Notes a live event for a follower, and returns whether its push can be expected. */
  synchronized boolean expect(Reader reader) {
    Loop loop = reader.loop();
    allowance = Math.min(ALLOWANCE_MAX, allowance + PUSHES_PER_LIVE_EVENT);
    if (!isReady(loop) && (!hasStarted || loop.now() - startNanos >= RESTART_NANOS)) {
      start(reader);
    }
    for (Source source : sources) {
      if (source.credit <= allowance / 2) {
        request(reader, source, 0);
      }
    }
    return isReady(loop) && loop.now() - startNanos >= WARM_UP_NANOS;
  }

  private void start(Reader reader) {
    Loop loop = reader.loop();
    stop();
    hasStarted = true;
    startNanos = loop.now();
    links = List.copyOf(loop.nodes().nodes());
    if (loop.nodes().isWhole() && RemoteRoutes.isSmallCluster(links.size())) {
      removals = feed.removals();
      sources.add(new Source(null, new PushedSequence(memory.open())));
      links.forEach(node -> sources.add(new Source(node, new PushedSequence(memory.open()))));
      unanswered = sources.size();
      sources.forEach(source -> request(reader, source, 1));
    }
  }

  /** Renews a node's credit. It answers with a push if the horizon is positive. */
  private void request(Reader reader, Source source, long horizon) {
    source.credit = allowance;
    source.requestedHorizon = Math.max(source.requestedHorizon, horizon);
    RequestPushes request = new RequestPushes(match, uri, source.credit, horizon);
    if (source.node == null) {
      pusher.request(reader.loop(), reader.requests(), null, request);
    } else {
      reader.requests().tell(List.of(source.node), request);
    }
  }

  private boolean isReady(Loop loop) {
    if (sources.isEmpty()) {
      return false;
    }
    if (!loop.nodes().isWhole()
        || !links.equals(loop.nodes().nodes())
        || removals != feed.removals()) {
      stop();
      return false;
    }
    return unanswered == 0;
  }

  /** Drops all events, and ignores further pushes until it has requested them again. */
  synchronized void stop() {
    sources.forEach(source -> source.events.close());
    sources.clear();
    links = List.of();
    waiting.forEach(reader -> Loop.postFromOutside(reader.loop(), reader::retry, 0));
    waiting.clear();
  }

  /** Ends the pushes from and to a node whose link has ended. */
  synchronized void forget(RemoteNode node) {
    if (links.contains(node)) {
      stop();
    }
    pusher.forgetUnreachable();
  }

  /**
   * Handles a push.
   *
   * @param from null for this node
   * @param commit null if that node has ended its pushes
   */
  public synchronized void receive(Loop loop, @Nullable RemoteNode from, @Nullable Commit commit) {
    for (Source source : sources) {
      if (Objects.equals(source.node, from)) {
        if (commit != null && add(source, commit, loop.now())) {
          expireLater(loop);
          waiting.forEach(reader -> loop.post(reader.loop(), reader::retry, 0));
          waiting.clear();
        } else {
          stop();
        }
        return;
      }
    }
  }

  private boolean add(Source source, Commit commit, long nowNanos) {
    List<? extends EventRun> runs = feed.decode(commit.runs());
    if (runs == null) {
      return false;
    }
    for (EventRun run : runs) {
      if (!source.events.add(run, commit.horizon(), nowNanos)) {
        return false;
      }
      if (run.to() >= run.from()) {
        source.credit--;
        allowance = Math.max(0, allowance - 1);
      }
    }
    if (!source.hasAnswered) {
      source.hasAnswered = true;
      unanswered--;
    }
    return true;
  }

  /**
   * Returns the stamp of an event if {@link #pageAfter} can serve it, or {@link #UNAVAILABLE}.
   * After {@link #PENDING}, the reader is told when to retry.
   */
  synchronized long await(long publication, Reader reader) {
    if (!isReady(reader.loop())) {
      return UNAVAILABLE;
    }
    long stamp = 0;
    long latest = 0;
    for (Source source : sources) {
      stamp = Math.max(stamp, source.events.stampOf(publication));
      latest = Math.max(latest, source.events.latestStamp());
    }
    if (stamp != 0 && stamp <= horizon()) {
      return stamp;
    }
    for (Source source : sources) {
      if (source.events.isWriter()
          && Math.max(source.events.horizon(), source.requestedHorizon) < stamp) {
        request(reader, source, latest);
      }
    }
    waiting.add(reader);
    return PENDING;
  }

  private long horizon() {
    long horizon = Long.MAX_VALUE;
    for (Source source : sources) {
      if (source.events.isWriter()) {
        horizon = Math.min(horizon, source.events.horizon());
      }
    }
    return horizon;
  }

  /**
   * Returns the events between a position and the horizon. Returns null if some of them are not in
   * memory, if they exceed a size, or if the horizon is before a stamp.
   */
  synchronized @Nullable EventPage pageAfter(Loop loop, Place position, long stamp, long bytesMax) {
    long horizon = horizon();
    if (!isReady(loop) || horizon < stamp) {
      return null;
    }
    List<Pushed> events = new ArrayList<>();
    for (Source source : sources) {
      if (source.events.isWriter() && !source.events.collect(position, horizon, events)) {
        return null;
      }
    }
    if (events.stream().mapToLong(Pushed::bytes).sum() > bytesMax) {
      return null;
    }
    events.sort(Comparator.comparingLong(Pushed::stamp));
    return new EventPage(
        position, events.stream().map(Pushed::placed).toList(), 0, !events.isEmpty());
  }

  private void expireLater(Loop loop) {
    if (!isExpiring) {
      isExpiring = true;
      Timer expiry =
          new Timer() {
            @Override
            public void expired(long nowNanos) {
              expire(loop);
            }
          };
      loop.timers().schedule(expiry, loop.now() + EXPIRY_NANOS);
    }
  }

  private synchronized void expire(Loop loop) {
    isExpiring = false;
    for (Source source : sources) {
      if (source.events.expire(loop.now() - EXPIRY_NANOS)) {
        expireLater(loop);
      }
    }
  }
}
