package io.starling.graphql.socket;

import io.starling.documents.expression.BoundedWriter;
import io.starling.documents.json.Json;
import io.starling.graphql.engine.Failure;
import io.starling.graphql.engine.Operation;
import io.starling.graphql.execution.Endpoint;
import io.starling.graphql.execution.Execution;
import io.starling.graphql.execution.Failures;
import io.starling.graphql.execution.Memory;
import io.starling.graphql.execution.Request;
import io.starling.kit.endpoint.Answer;
import io.starling.wamp.message.TraceContext;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One operation on a WebSocket, from the client's {@code subscribe} until {@code complete} or
 * {@code error}. It can also be a query or a mutation.
 *
 * <p>Threads: confined to the socket's loop.
 */
final class OpenOperation {

  private static final byte[] MESSAGE_END = {'}'};

  private final String id;
  private final byte[] nextStart;
  private final Request request;
  private final Memory memory;
  private final long requestSize;
  private final Transport transport;
  private final Endpoint endpoint;
  private @Nullable Subscription subscription;
  private boolean isClosed;

  /** Creates an operation that takes over the memory of its request. */
  OpenOperation(String id, Request request, Memory memory, Transport transport) {
    this.id = id;
    this.nextStart =
        new BoundedWriter(_ -> {})
            .text("{\"id\":")
            .bytes(Json.writePlain(id, _ -> {}))
            .text(",\"type\":\"next\",\"payload\":")
            .toByteArray();
    this.request = request;
    this.memory = memory;
    this.requestSize = memory.used();
    this.transport = transport;
    this.endpoint = transport.endpoint();
  }

  void start() {
    var _ =
        endpoint
            .prepare(request, memory)
            .thenCompose(it -> it.type() == Operation.Type.SUBSCRIPTION ? subscribe(it) : run(it))
            .thenAcceptAsync(
                rest -> {
                  if (!isClosed) {
                    rest.run();
                  }
                },
                transport.link()::execute)
            .exceptionallyAsync(
                thrown -> {
                  fail(Failures.of(thrown));
                  return null;
                },
                transport.link()::execute);
  }

  /** Returns the step to run on the loop, as does {@link #run}. */
  private CompletableFuture<Runnable> subscribe(Operation operation) {
    Source source = Source.of(endpoint, operation, request, memory);
    return CompletableFuture.completedFuture(
        () -> subscription = new Subscription(this, operation, source, transport));
  }

  private CompletableFuture<Runnable> run(Operation operation) {
    return new Execution(endpoint, operation, transport.caller(), memory)
        .start(request.variables(), TraceContext.of(request.extensions()::get))
        .thenApply(
            response -> {
              boolean isValid = response.containsKey("data");
              byte[] message =
                  memory.json(
                      isValid
                          ? message("next", response)
                          : message("error", response.get("errors")));
              return () -> {
                transport.link().sendText(message);
                if (isValid) {
                  transport.send(Map.of("id", id, "type", "complete"));
                }
                close();
              };
            });
  }

  /** Sends a {@code next} message whose payload is already JSON. */
  void sendNext(byte[] payload) {
    transport.link().sendText(nextStart, payload, MESSAGE_END);
  }

  Request request() {
    return request;
  }

  Map<String, @Nullable Object> variables() {
    return request.variables();
  }

  long requestSize() {
    return requestSize;
  }

  Object message(String type, @Nullable Object payload) {
    return message(id, type, payload);
  }

  static Object message(String id, String type, @Nullable Object payload) {
    return Answer.object("id", id, "type", type, "payload", Objects.requireNonNull(payload));
  }

  void fail(Failure failure) {
    if (!isClosed) {
      transport.refuse(id, failure);
      close();
    }
  }

  /** The client has read most of what was sent. */
  void writable() {
    if (subscription != null) {
      subscription.proceed();
    }
  }

  void disconnected() {
    if (subscription != null) {
      subscription.disconnected();
    }
    close();
  }

  void close() {
    if (!isClosed) {
      isClosed = true;
      memory.close();
      if (subscription != null) {
        subscription.close();
      }
      transport.closed(id);
    }
  }
}
