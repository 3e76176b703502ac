package io.starling.gateway.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.starling.documents.expression.Context;
import io.starling.documents.json.Json;
import io.starling.gateway.endpoint.Rendered;
import io.starling.gateway.endpoint.StatusCodes;
import io.starling.gateway.specification.TaskPaths;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.session.RunningCall;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.TaskUris;
import io.starling.router.port.ValueMemory;
import io.starling.transport.http.HttpExchange;
import io.starling.transport.http.SentEvents;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Untyped;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Streams a task's output as server-sent events.
 *
 * <p>Each page is one event, so a broken connection never leaves a client with half a page. The
 * next page is requested only after the previous one was sent. A slow reader therefore holds one
 * page, and the router checks the reader's permissions for each page.
 *
 * <p>Threads: one at a time, except for {@link #abandon}.
 */
final class TaskEvents {

  /** The last event's id. An EventSource reconnects with it, and stops when it gets 204. */
  private static final String END = "end";

  /** An empty page follows after this time, which keeps proxies from closing the connection. */
  private static final long WAIT_MILLIS = 15_000;

  /** An EventSource gives up after any error status, but reconnects after an empty stream. */
  private static final Set<Integer> TRANSIENT = Set.of(429, 502, 503, 504);

  private final TaskCalls calls;
  private final String id;
  private final Responder responder;
  private final HttpExchange exchange;
  private final HttpHeaders headers;
  private final ValueMemory memory;
  private final StatusCodes statusCodes;
  private final Function<Throwable, ApiError> errors;
  private boolean hasBegun;
  private volatile boolean isAbandoned;
  private volatile @Nullable RunningCall poll;

  TaskEvents(
      TaskCalls calls,
      String id,
      Responder responder,
      HttpHeaders headers,
      ValueMemory memory,
      StatusCodes statusCodes,
      Function<Throwable, ApiError> errors) {
    this.calls = calls;
    this.id = id;
    this.responder = responder;
    this.exchange = responder.exchange();
    this.headers = headers;
    this.memory = memory;
    this.statusCodes = statusCodes;
    this.errors = errors;
  }

  void start() {
    String position = exchange.headers().get(TaskPaths.POSITION_HEADER, "");
    if (position.equals(END)) {
      responder.respond(new Rendered(204, headers, new byte[0]));
      return;
    }
    exchange.onAbandoned(this::abandon);
    request(position.isEmpty() ? Map.of() : Map.of("after", position, "wait", 0L));
  }

  private void abandon() {
    isAbandoned = true;
    RunningCall running = poll;
    if (running != null) {
      running.cancel();
    }
  }

  private void request(Map<String, ?> keywords) {
    ValueMemory.Share values = memory.open(calls.session().realm());
    Payload payload = Payload.of(List.of(id), keywords);
    RunningCall running = calls.session().start(TaskUris.FOLLOW, payload, calls.options(), values);
    poll = running;
    if (isAbandoned) {
      running.cancel();
    }
    CompletableFuture<?> _ =
        running
            .outcome()
            .thenAccept(outcome -> send(outcome, values))
            .whenComplete(
                (_, failure) -> {
                  values.close();
                  if (failure != null) {
                    fail(errors.apply(failure));
                  }
                });
  }

  private void send(CallOutcome outcome, ValueMemory.Share values) {
    poll = null; // It refers to the page, which is charged only until this method returns.
    Map<String, @Nullable Object> page = Untyped.dict(TaskCalls.value(orThrow(outcome)));
    page.put("task", orThrow(calls.view(page.get("task"))).kwargs());
    String position = String.valueOf(page.remove("position"));
    boolean isDone = Boolean.TRUE.equals(page.get("done"));
    String data = Json.write(new Context(Map.of(), values).written(page));
    byte[] event = SentEvents.event(isDone ? END : position, data).getBytes(UTF_8);
    ValueMemory.Share unsent = values.openSibling();
    unsent.accept(event.length);
    CompletableFuture<?> _ =
        write(event)
            .thenAccept(
                isSent -> {
                  unsent.close();
                  if (isSent && !isDone) {
                    request(Map.of("after", position, "wait", WAIT_MILLIS));
                  } else {
                    exchange.end();
                  }
                });
  }

  private CallOutcome orThrow(CallOutcome outcome) {
    if (outcome instanceof CallOutcome.Failure failure) {
      throw Responder.errorOf(failure, statusCodes.of(failure.error().text()));
    }
    return outcome;
  }

  /** Ends a stream with a comment. The client gets the status when it reconnects. */
  private void fail(ApiError error) {
    if (hasBegun || TRANSIENT.contains(error.status())) {
      String comment = ": " + Json.write(error.answer().value()) + "\n\n";
      CompletableFuture<?> _ = write(comment.getBytes(UTF_8)).thenRun(exchange::end);
    } else {
      responder.refuse(error);
    }
  }

  /** Returns whether the bytes were sent. */
  private CompletableFuture<Boolean> write(byte[] bytes) {
    if (!hasBegun) {
      hasBegun = true;
      SentEvents.setHeaders(headers);
      responder.begin(new Rendered(200, headers, new byte[0]));
    }
    return exchange.method().equals(HttpMethod.HEAD)
        ? CompletableFuture.completedFuture(false)
        : exchange.write(Unpooled.wrappedBuffer(bytes));
  }
}
