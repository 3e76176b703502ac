package io.starling.graphql.execution;

import io.starling.documents.expression.Context;
import io.starling.documents.expression.Expression;
import io.starling.graphql.engine.Binding;
import io.starling.graphql.engine.Failure;
import io.starling.graphql.engine.Operation;
import io.starling.kit.work.RealmWorkers;
import io.starling.kit.work.WorkRefusal;
import io.starling.router.port.MemoryRefusal;
import io.starling.router.port.Span;
import io.starling.wamp.message.TraceContext;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One execution of a query, a mutation, or a subscription's event.
 *
 * <p>It proceeds in steps. The first resolves the top-level fields, and each later one continues
 * with the outcome of a call. Steps run one at a time. While there is little data they run on the
 * thread that submits them, usually an event loop, and otherwise on a worker thread.
 */
public final class Execution implements Operation.Resolver {

  /** The most data that an event loop processes for one execution, with the query's fan-out. */
  static final long LOOP_BYTES_MAX = 256 << 10;

  /** The bytes that graphql-java allocates for a value, and for a field that waits for a call. */
  private static final int VALUE_BYTES = 200;

  private static final int WAITING_FIELD_BYTES = 1500;

  private static final String MISMATCH = "a variable or a result does not match the schema";

  /** Each error is large, and graphql-java copies all earlier errors to add one. */
  private static final int ERRORS_MAX = 1000;

  /**
   * The event that a subscription's field resolves to.
   *
   * @param position null if the topic is not durable
   */
  public record Event(@Nullable Object value, @Nullable String position) {}

  private final Endpoint endpoint;
  private final Operation operation;
  private final Memory memory;
  private final Calls calls;
  private final CompletableFuture<Map<String, Object>> response = new CompletableFuture<>();
  private final Queue<Runnable> steps = new ArrayDeque<>(2);
  private boolean isRunning;
  private Event event = new Event(null, null);
  private Runnable beforeUserAction = () -> {};
  private @Nullable TraceContext trace;

  /** Creates an execution. The caller closes the memory when it has sent the response. */
  public Execution(Endpoint endpoint, Operation operation, Caller caller, Memory memory) {
    this.endpoint = endpoint;
    this.operation = operation;
    this.memory = memory;
    this.calls = new Calls(endpoint, caller, memory, this::submit);
  }

  /** Returns a field's value: the first positional argument, or else the keyword arguments. */
  public static @Nullable Object valueOf(List<?> args, Map<String, ?> kwargs) {
    return !args.isEmpty() ? args.getFirst() : kwargs.isEmpty() ? null : kwargs;
  }

  /** Evaluates a topic's expression, in which no argument is optional. */
  public static Uri topic(Expression topic, Context context) {
    if (topic instanceof Expression.Text(List<Expression> parts)) {
      for (Expression part : parts) {
        if (part instanceof Expression.Path && part.valueIn(context) == null) {
          throw Failure.of(WampUris.INVALID_ARGUMENT, "the topic needs a value for " + part);
        }
      }
    }
    return Uri.of(String.valueOf(topic.valueIn(context)));
  }

  /** Sets the event of a subscription. */
  public Execution of(Event current) {
    event = current;
    return this;
  }

  /** Sets what runs before each call or publication. Only these make a response personal. */
  public Execution beforeUserAction(Runnable listener) {
    beforeUserAction = listener;
    return this;
  }

  /**
   * Starts the execution. Closing the memory cancels it.
   *
   * @return the response; fails with a {@link Failure} if the execution exceeds a limit
   */
  public CompletableFuture<Map<String, Object>> start(
      Map<String, @Nullable Object> variables, @Nullable TraceContext parent) {
    String type = operation.type().label();
    Span span = endpoint.gateway().messaging().tracer().begin(Span.Kind.SERVER, type, parent);
    trace = span.with("graphql.operation.type", type).next(parent);
    submit(
        () -> {
          var _ = operation.execute(variables, this).whenComplete(this::finish);
        });
    return response.whenComplete(
        (result, thrown) -> {
          boolean hasErrors = result != null && result.containsKey("errors");
          if (hasErrors) {
            endpoint.counts().failed(Objects.requireNonNullElse(calls.lastFailure(), MISMATCH));
          }
          span.end(thrown != null || hasErrors ? "graphql.error" : null);
        });
  }

  @Override
  public @Nullable Object resolve(
      Binding binding, @Nullable Object parent, Map<String, ?> arguments) {
    try {
      return switch (binding) {
        case Binding.Events _ -> event.value();
        case Binding.Position _ -> event.position();
        case Binding.Call call ->
            await(
                call, call.procedure(), call.arguments().payload(parent, arguments, calls::charge));
        case Binding.Publish publish ->
            await(
                publish,
                topic(publish.topic(), publish.arguments().context(parent, arguments, memory)),
                publish.arguments().payload(parent, arguments, calls::charge));
      };
    } catch (RuntimeException thrown) {
      throw Failures.of(thrown);
    }
  }

  private Object await(Binding binding, Uri uri, ValuePayload payload) {
    beforeUserAction.run();
    memory.accept(WAITING_FIELD_BYTES);
    Object value = calls.add(binding, uri, payload);
    if (value == null) {
      throw abort(endpoint.gateway().limits().tooManyCalls());
    }
    return value;
  }

  @Override
  public void beforeValue(int errorsSoFar) {
    if (response.isDone()) {
      throw Failure.of(WampUris.CANCELED, "the execution has ended");
    }
    if (errorsSoFar > ERRORS_MAX) {
      String message =
          "the result has more than " + ERRORS_MAX + " errors; request fewer items to see them";
      throw abort(Failure.of(WampUris.LIMIT_EXCEEDED, message).atLimit("errors"));
    }
    try {
      RealmWorkers.checkTime();
      memory.accept(VALUE_BYTES);
    } catch (MemoryRefusal | WorkRefusal refused) {
      throw abort(Failures.of(refused));
    }
  }

  private void finish(@Nullable Map<String, Object> result, @Nullable Throwable thrown) {
    Failure refusal = memory.refusal();
    if (refusal != null) {
      abort(refusal);
    } else if (thrown != null && !response.isDone()) {
      abort(Failures.of(thrown));
    } else {
      response.complete(result);
    }
  }

  private Failure abort(Failure failure) {
    response.completeExceptionally(failure);
    return failure;
  }

  private void submit(Runnable step) {
    synchronized (steps) {
      steps.add(step);
      if (isRunning) {
        return;
      }
      isRunning = true;
    }
    while (memory.used() <= LOOP_BYTES_MAX / operation.fanOut()) {
      if (!runStep()) {
        return;
      }
    }
    var _ =
        endpoint
            .onWorker(memory, this::runAllSteps)
            .exceptionally(busy -> abort(Failures.of(busy)));
  }

  private Object runAllSteps() {
    while (runStep()) {}
    return this;
  }

  /** Runs the next step, and returns whether there is another. */
  private boolean runStep() {
    Runnable step;
    synchronized (steps) {
      step = steps.remove();
    }
    try {
      if (isAlive()) {
        step.run();
      }
      if (isAlive()) {
        calls.send(trace);
      }
    } catch (RuntimeException | StackOverflowError thrown) {
      abort(Failures.of(thrown));
    }
    synchronized (steps) {
      isRunning = !steps.isEmpty();
      return isRunning;
    }
  }

  private boolean isAlive() {
    Failure refusal = memory.refusal();
    if (refusal != null) {
      abort(refusal);
    }
    return !response.isDone();
  }
}
