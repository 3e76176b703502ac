package io.starling.bridge;

import io.starling.bridge.crossing.BridgeLosses;
import io.starling.bridge.crossing.Traffic;
import io.starling.bridge.document.Delivery;
import io.starling.bridge.document.Direction;
import io.starling.bridge.document.Names;
import io.starling.bridge.document.Share;
import io.starling.bridge.document.SpanDocument;
import io.starling.client.Event;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the live events that are published on the local side while a bridge is down.
 *
 * <p>Threads: belongs to the span's thread.
 */
final class OutageCounter {

  private final List<Names> topics;
  private final Traffic out;
  private final Supplier<CompletableFuture<WampClient>> localSessions;
  private @Nullable CompletableFuture<WampClient> session;

  OutageCounter(
      SpanDocument shared, Traffic out, Supplier<CompletableFuture<WampClient>> localSessions) {
    this.topics =
        shared.topics().stream()
            .filter(
                share ->
                    share.direction().isOut() && share.delivery(Direction.OUT) == Delivery.LIVE)
            .map(Share::names)
            .toList();
    this.out = out;
    this.localSessions = localSessions;
  }

  /** Starts counting, unless it is counting already. */
  void start() {
    if (!topics.isEmpty() && (session == null || hasEnded(session))) {
      session = localSessions.get();
      CompletableFuture<?> _ = session.thenAccept(this::subscribe);
    }
  }

  private static boolean hasEnded(CompletableFuture<WampClient> session) {
    return session.isCompletedExceptionally()
        || (session.isDone() && session.join().closed().isDone());
  }

  private void subscribe(WampClient client) {
    for (Names names : topics) {
      CompletableFuture<?> _ =
          client.subscribe(SubscribeRequest.to(names.from()).withMatch(names.match()), this::count);
    }
  }

  private void count(Event event) {
    out.lost(BridgeLosses.DISCONNECTED, event.topic(), 1, "published while the bridge was down");
  }

  void stop() {
    if (session != null) {
      CompletableFuture<?> _ = session.thenCompose(WampClient::leave);
      session = null;
    }
  }
}
