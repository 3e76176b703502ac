package io.starling.router.history;

import io.starling.router.history.api.LogExtent;
import io.starling.router.history.api.NumberedHistory;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Timer;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.protocol.NodeRequest.WatchHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the requests of other nodes' {@link HistoryWatch}es in one realm. A request names the
 * version of a history that its sender knows. It is answered with the current version as soon as
 * that differs, or when the request expires.
 *
 * <p>Versions are compared once per second, so a watch adds no work to a publication.
 *
 * <p>Threads: belongs to one loop.
 */
final class WatchRequests extends Timer {

  /** The version of a history that does not exist here, or that cannot report its logs. */
  static final long UNKNOWN = 0;

  private static final long CHECK_NANOS = Duration.ofSeconds(1).toNanos();

  private record Request(WatchHistory watch, Consumer<Long> reply, long deadline) {}

  private final Loop loop;
  private final Histories histories;
  private final List<Request> held = new ArrayList<>();

  WatchRequests(Loop loop, Histories histories) {
    this.loop = loop;
    this.histories = histories;
  }

  void addTo(MetaProcedures procedures) {
    procedures.serve(WatchHistory.class, (watch, _, reply) -> add(watch, reply));
  }

  private void add(WatchHistory watch, Consumer<Long> reply) {
    Request request =
        new Request(watch, reply, loop.now() + Duration.ofMillis(watch.holdMillis()).toNanos());
    if (!answerIfDue(request)) {
      held.add(request);
      checkLater();
    }
  }

  @Override
  public void expired(long nowNanos) {
    held.removeIf(this::answerIfDue);
    checkLater();
  }

  private void checkLater() {
    if (!held.isEmpty() && !isScheduled()) {
      loop.timers().schedule(this, loop.now() + CHECK_NANOS);
    }
  }

  private boolean answerIfDue(Request request) {
    long version = version(histories.find(request.watch.match(), request.watch.uri()));
    boolean isDue =
        version == UNKNOWN
            || version != request.watch.known()
            || loop.now() - request.deadline >= 0;
    if (isDue) {
      request.reply.accept(version);
    }
    return isDue;
  }

  /** Answers all requests, because the realm is closed. */
  void close() {
    held.forEach(request -> request.reply.accept(UNKNOWN));
    held.clear();
    loop.timers().cancel(this);
  }

  /** Returns a hash of which events a history has on this node, including replicas. */
  static long version(@Nullable History history) {
    NumberedHistory events = history == null ? null : history.numbered();
    List<LogExtent> logs = events == null ? null : events.openExtents();
    if (logs == null) {
      return UNKNOWN;
    }
    long hash = logs.size();
    for (LogExtent log : logs) {
      hash = mix(mix(mix(hash, log.sequence()), log.first()), log.last());
    }
    return 1 + (hash >>> 12); // Every serializer keeps a number of this size exact.
  }

  private static long mix(long hash, long value) {
    long mixed = (hash ^ value) * 0x9E37_79B9_7F4A_7C15L;
    return mixed ^ (mixed >>> 32);
  }
}
