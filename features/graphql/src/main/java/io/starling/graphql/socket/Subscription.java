package io.starling.graphql.socket;

import io.starling.graphql.engine.Binding;
import io.starling.graphql.engine.Failure;
import io.starling.graphql.engine.Operation;
import io.starling.graphql.execution.Counts;
import io.starling.graphql.execution.Endpoint;
import io.starling.graphql.execution.Execution;
import io.starling.graphql.execution.Failures;
import io.starling.graphql.execution.Memory;
import io.starling.graphql.execution.SharedResponses;
import io.starling.graphql.execution.SharedResponses.Response;
import io.starling.router.port.CallOutcome;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.TraceContext;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.retry.Backoff;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.Serializers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The events of one GraphQL subscription. They are executed one at a time, so they keep their order
 * even if nested fields make calls. The others wait in their encoded form. Subscribers with equal
 * requests {@linkplain SharedResponses share} a response that has no errors and made no call.
 *
 * <p>Threads: confined to the socket's loop.
 */
final class Subscription {

  /** Larger events take turns, and are parsed on a worker thread. */
  private static final int LOOP_PAYLOAD_MAX = 16 << 10;

  /** For events that find the node busy. After the last attempt, the client must reconnect. */
  private static final Backoff BACKOFF =
      Backoff.doubling(Duration.ofMillis(50), Duration.ofSeconds(2));

  private static final int ATTEMPTS_MAX = 10;

  /** Higher, because durable events wait on disk, and reconnecting would only add to the load. */
  private static final int DURABLE_ATTEMPTS_MAX = 100;

  private record Waiting(
      Payload payload,
      Map<String, Object> details,
      SharedResponses.@Nullable Slot slot,
      WatchedMap.@Nullable Change change) {

    boolean isLarge() {
      return payload.size() > LOOP_PAYLOAD_MAX;
    }
  }

  private final OpenOperation owner;
  private final Operation operation;
  private final Source source;
  private final Transport transport;
  private final Endpoint endpoint;
  private final SharedResponses.Audience audience;
  private final Queue<Waiting> queue = new ArrayDeque<>(2);
  private final boolean isDurable;
  private final @Nullable WatchedMap map;
  private final Runnable unsubscribe;
  private @Nullable Failure end;
  private @Nullable Memory executing;
  private int attempts;
  private boolean isCounted;
  private boolean isBusy;
  private boolean isClosed;

  Subscription(OpenOperation owner, Operation operation, Source source, Transport transport) {
    this.owner = owner;
    this.operation = operation;
    this.source = source;
    this.transport = transport;
    this.endpoint = transport.endpoint();
    this.isDurable = source.after() != null;
    this.map = source.map();
    this.unsubscribe = transport.sessionFor(source).subscribe(source, this);
    this.audience = endpoint.responses().join(owner.request(), source.topic());
  }

  /**
   * The router has confirmed the subscription. The protocol cannot tell the client, so the count is
   * the only sign that events will arrive.
   */
  void confirmed() {
    isCounted = true;
    endpoint.counts().add(Counts.Of.SUBSCRIPTIONS, 1);
  }

  void add(Event event) {
    WatchedMap.Change change = map == null ? null : map.changeOf(event);
    Payload payload =
        transport.hold(change == null || change.isValue() ? event.payload() : Payload.EMPTY);
    SharedResponses.Slot slot = audience.hold(event.publication(), event.details(), payload);
    queue.add(new Waiting(payload, event.details().attributes(), slot, change));
    if (map != null) {
      map.hold(payload);
    }
    if (isDurable) {
      transport.backlog().add(payload.size());
    }
    proceed();
  }

  private void release(Waiting event) {
    if (event.slot() != null) {
      event.slot().release();
    }
    transport.release(event.payload());
    if (map != null) {
      map.release(event.payload());
    }
    if (isDurable) {
      transport.backlog().sent(event.payload().size());
    }
  }

  void refused(CallOutcome.Failure error) {
    List<@Nullable Object> args = new ArrayList<>(error.args());
    args.replaceAll(it -> it instanceof String text ? text.replace("x_after", Binding.AFTER) : it);
    end(Failure.of(new CallOutcome.Failure(error.error(), args, error.kwargs())));
  }

  void revoked(@Nullable String reason) {
    boolean hasLostHistory =
        isDurable && !Source.isDurable(endpoint, source.topic(), source.match());
    end(
        Failure.of(
            hasLostHistory ? WampUris.NO_SUCH_HISTORY : WampUris.NOT_AUTHORIZED,
            "the subscription was revoked" + (reason == null ? "" : ": " + reason)));
  }

  /** Ends the subscription with an error, after the events that it has already received. */
  private void end(Failure failure) {
    end = failure;
    proceed();
  }

  /** Continues with the next event, unless the client has not read the earlier ones. */
  void proceed() {
    if (isBusy || isClosed) {
      return;
    }
    if (queue.isEmpty() && end != null) {
      owner.fail(end);
    } else if (!queue.isEmpty() && queue.element().isLarge()) {
      isBusy = true;
      transport.turns().await(this, queue.element().payload().size());
    } else if (!queue.isEmpty() && transport.isWritable()) {
      isBusy = true;
      transport.link().execute(this::execute);
    }
  }

  /** Executes the first event of the queue. */
  void execute() {
    if (isClosed) {
      return;
    }
    Waiting event = queue.element();
    CompletableFuture<Optional<Response>> offer = new CompletableFuture<>();
    var earlier = event.slot() == null ? null : event.slot().offer(offer);
    if (earlier == null) {
      execute(event, offer);
    } else {
      var _ = earlier.thenAccept(shared -> transport.link().execute(() -> follow(event, shared)));
    }
  }

  private void follow(Waiting event, Optional<Response> shared) {
    if (shared.isPresent() && shared.get().extensions().equals(extensions(event, false))) {
      executed(event, shared.get().json(), null);
    } else if (!isClosed) {
      execute(event, new CompletableFuture<>());
    }
  }

  /**
   * Executes an event as this subscriber's user.
   *
   * @param offer gets the response for other subscribers. It is withdrawn before the first call, so
   *     they never wait for another user's call.
   */
  private void execute(Waiting event, CompletableFuture<Optional<Response>> offer) {
    Runnable withdraw = () -> offer.complete(Optional.empty());
    Memory memory = endpoint.openMemory();
    executing = memory;
    Supplier<Execution> reading = () -> read(event, memory).beforeUserAction(withdraw);
    var _ =
        (event.isLarge()
                ? endpoint.onWorker(memory, reading)
                : CompletableFuture.supplyAsync(reading, Runnable::run))
            .thenCompose(it -> it.start(owner.variables(), TraceContext.of(event.details())))
            .thenApply(
                response -> {
                  boolean hasErrors = response.containsKey("errors");
                  Map<String, Object> extensions = extensions(event, hasErrors);
                  byte[] json = memory.json(extended(response, extensions));
                  if (!hasErrors) {
                    offer.complete(Optional.of(new Response(json, extensions)));
                  }
                  return json;
                })
            .whenComplete(
                (json, thrown) -> {
                  withdraw.run();
                  transport.link().execute(() -> executed(event, json, thrown));
                });
  }

  private Execution read(Waiting event, Memory memory) {
    // Each execution copies the variables.
    memory.accept(owner.requestSize() + operation.defaultsSize(owner.variables()));
    PayloadReader reader = new PayloadReader(Serializers.NESTING_LIMIT);
    Object value =
        Execution.valueOf(
            reader.args(event.payload(), memory), reader.kwargs(event.payload(), memory));
    return new Execution(endpoint, operation, transport.caller(), memory)
        .of(new Execution.Event(value, position(event)));
  }

  /** Publishers can set custom attributes, so they are trusted only in durable events. */
  private @Nullable String position(Waiting event) {
    return isDurable && event.details().get("x_place") instanceof String at ? at : null;
  }

  private long missedBefore(Waiting event) {
    return isDurable && event.details().get("x_missed") instanceof Long missed ? missed : 0;
  }

  private Map<String, Object> extensions(Waiting event, boolean hasErrors) {
    if (map != null && event.change() != null) {
      return map.extensions(event.change(), hasErrors);
    }
    String position = position(event);
    if (position == null) {
      return Map.of();
    }
    Map<String, Object> extensions = new LinkedHashMap<>(Map.of("position", position));
    if (missedBefore(event) > 0) {
      extensions.put("missed", missedBefore(event));
    }
    if (event.details().get("x_deleted") instanceof Long deleted) {
      extensions.put("deleted", deleted);
    }
    if (Boolean.TRUE.equals(event.details().get("x_missed_unknown"))) {
      extensions.put("missed_unknown", true);
    }
    return extensions;
  }

  private static Map<String, ?> extended(Map<String, ?> response, Map<String, Object> extensions) {
    if (extensions.isEmpty()) {
      return response;
    }
    Map<String, Object> payload = new LinkedHashMap<>(response);
    payload.put("extensions", extensions);
    return payload;
  }

  private void executed(Waiting event, byte @Nullable [] response, @Nullable Throwable thrown) {
    endExecution();
    if (isClosed || !transport.link().isConnected()) {
      return;
    }
    if (response != null) {
      owner.sendNext(response);
      endpoint.counts().add(Counts.Of.EVENTS, 1);
    } else {
      Failure failure = Failures.of(Objects.requireNonNull(thrown));
      endpoint.counts().failed(failure);
      if (failure.isTransient()) {
        transport.turns().end(this);
        retry(failure);
        return;
      }
      transport.send(
          owner.message(
              "next", extended(Map.of("errors", failure.errors()), extensions(event, true))));
      endpoint.lost(EventLosses.FAILED, 1, source.topic());
    }
    if (missedBefore(event) > 0) {
      endpoint.lost(EventLosses.EXPIRED, missedBefore(event), source.topic());
    }
    release(queue.remove());
    transport.turns().end(this);
    attempts = 0;
    isBusy = false;
    proceed();
  }

  /** Releases the memory of the current event, and interrupts any calls that it still makes. */
  private void endExecution() {
    if (executing != null) {
      executing.close();
      executing = null;
    }
  }

  private void retry(Failure failure) {
    if (++attempts == (isDurable ? DURABLE_ATTEMPTS_MAX : ATTEMPTS_MAX)) {
      transport.close(CloseCode.TRY_AGAIN_LATER, String.valueOf(failure.getMessage()));
      return;
    }
    long delay = BACKOFF.delay(attempts, ThreadLocalRandom.current()).toNanos();
    var _ = transport.link().loop().eventLoop().schedule(this::resume, delay, TimeUnit.NANOSECONDS);
  }

  private void resume() {
    isBusy = false;
    proceed();
  }

  /**
   * Counts the waiting events as lost, unless the client can get them from a history or a snapshot.
   */
  void disconnected() {
    if (!isDurable && map == null && !queue.isEmpty()) {
      endpoint.lost(EventLosses.DISCONNECTED, queue.size(), source.topic());
    }
  }

  void close() {
    isClosed = true;
    unsubscribe.run();
    endExecution();
    transport.turns().end(this);
    queue.forEach(this::release);
    queue.clear();
    audience.leave();
    if (isCounted) {
      endpoint.counts().add(Counts.Of.SUBSCRIPTIONS, -1);
    }
  }
}
