package io.starling.client.typed;

import io.starling.client.CallRequest;
import io.starling.client.CallResult;
import io.starling.client.Invocation;
import io.starling.client.RegisterRequest;
import io.starling.client.Registration;
import io.starling.client.Task;
import io.starling.client.TaskRequest;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.client.mapping.Mapper;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.WampUris;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A procedure with static types, for its callers and its callees. It is immutable.
 *
 * {@snippet :
 * Shop.ordersPlace().register(service, (arguments, call) -> orders.add(arguments)).join();
 * Order order = Shop.ordersPlace().call(client, arguments).join();
 * }
 *
 * @param <A> the object that holds all arguments
 * @param <R> the result
 * @param <P> a progressive result
 */
public final class TypedProcedure<A, R extends @Nullable Object, P extends @Nullable Object> {

  /** Answers a call. It can block, and throws {@link WampException} to answer with an error. */
  @FunctionalInterface
  public interface Handler<A, R extends @Nullable Object, P extends @Nullable Object> {
    /** Returns the result. */
    R handle(A arguments, Call<P> call) throws Exception;
  }

  /**
   * The running call, as its handler sees it.
   *
   * @param invocation the caller, the cancellation and the other details
   */
  public record Call<P extends @Nullable Object>(Invocation invocation) {
    /** Sends a progressive result, and returns false where {@link Invocation#progress} does. */
    public boolean progress(P value) {
      return invocation.progress(payloadOf(value));
    }

    /** Sends a progressive result as {@link Invocation#progressWithCheckpoint} does. */
    public boolean progressWithCheckpoint(P value, Object checkpoint) {
      return invocation.progressWithCheckpoint(value, checkpoint);
    }
  }

  private final String uri;
  private final ValueType<A> arguments;
  private final List<String> positional;
  private final ValueType<R> result;
  private final ValueType<P> progress;
  private final boolean takesRawArguments;
  private final boolean isIdempotent;

  /**
   * Defines a procedure.
   *
   * @param arguments an object type, or {@link RawArguments}
   * @param positional the arguments that are sent by position, in order
   */
  public TypedProcedure(
      String uri,
      ValueType<A> arguments,
      List<String> positional,
      ValueType<R> result,
      ValueType<P> progress) {
    this(uri, arguments, positional, result, progress, false);
  }

  private TypedProcedure(
      String uri,
      ValueType<A> arguments,
      List<String> positional,
      ValueType<R> result,
      ValueType<P> progress,
      boolean isIdempotent) {
    this.isIdempotent = isIdempotent;
    this.uri = uri;
    this.arguments = arguments;
    this.positional = List.copyOf(positional);
    this.result = result;
    this.progress = progress;
    this.takesRawArguments = arguments.is(RawArguments.class);
  }

  /** Returns this procedure with {@link CallRequest#withIdempotent} on every call. */
  public TypedProcedure<A, R, P> idempotent() {
    return new TypedProcedure<>(uri, arguments, positional, result, progress, true);
  }

  /** Returns the procedure's URI. */
  public String uri() {
    return uri;
  }

  /** Calls the procedure. A result that does not fit its type fails the future. */
  public CompletableFuture<R> call(WampClient client, A values) {
    return call(client, values, UnaryOperator.identity());
  }

  /** Calls the procedure with options, such as {@code call -> call.withTimeout(limit)}. */
  public CompletableFuture<R> call(
      WampClient client, A values, UnaryOperator<CallRequest> options) {
    CallRequest request = isIdempotent ? request(values).withIdempotent() : request(values);
    return map(client.call(options.apply(request)), this::resultOf);
  }

  /** Starts the procedure as a task. */
  public CompletableFuture<Task<R, P>> start(WampClient client, A values) {
    return start(client, values, UnaryOperator.identity());
  }

  /** Starts the procedure as a task with options, such as {@code task -> task.withKey(key)}. */
  public CompletableFuture<Task<R, P>> start(
      WampClient client, A values, UnaryOperator<TaskRequest> options) {
    CallRequest call = request(values);
    TaskRequest request = TaskRequest.to(uri).withArgs(call.args()).withKwargs(call.kwargs());
    return map(client.tasks().start(options.apply(request)), task -> attach(client, task.id()));
  }

  /** Returns the handle of an existing task of this procedure. */
  public Task<R, P> attach(WampClient client, String id) {
    return client.tasks().attach(id).readWith(this::resultOf, this::progressOf);
  }

  private R resultOf(CallResult done) {
    return result.read(done.args(), done.kwargs());
  }

  private P progressOf(CallResult step) {
    return progress.read(step.args(), step.kwargs());
  }

  /** Unlike {@code thenApply}, passes a cancellation on to the source. */
  private static <S, T extends @Nullable Object> CompletableFuture<T> map(
      CompletableFuture<S> source, Function<S, T> mapping) {
    CompletableFuture<T> mapped = source.thenApply(mapping);
    CompletableFuture<?> ignored =
        mapped.whenComplete(
            (value, failure) -> {
              if (mapped.isCancelled()) {
                source.cancel(false);
              }
            });
    return mapped;
  }

  /** Returns the option of {@link #call} that receives the progressive results. */
  public UnaryOperator<CallRequest> onProgress(Consumer<? super P> listener) {
    return call -> call.withProgress(step -> listener.accept(progressOf(step)));
  }

  /** Serves the procedure. Arguments that do not fit their type never reach the handler. */
  public CompletableFuture<Registration> register(WampClient client, Handler<A, R, P> handler) {
    return register(client, handler, UnaryOperator.identity());
  }

  /** Serves the procedure with options, such as an invocation policy. */
  public CompletableFuture<Registration> register(
      WampClient client, Handler<A, R, P> handler, UnaryOperator<RegisterRequest> options) {
    return client.register(
        options.apply(RegisterRequest.of(uri)),
        invocation -> payloadOf(handler.handle(argumentsOf(invocation), new Call<>(invocation))));
  }

  private static Payload payloadOf(@Nullable Object value) {
    return Payload.of(Collections.singletonList(value), Map.of());
  }

  /** After a missing positional argument, the later ones are sent by keyword. */
  private CallRequest request(A values) {
    if (values instanceof RawArguments raw) {
      return CallRequest.to(uri).withArgs(raw.args()).withKwargs(raw.kwargs());
    }
    Map<String, Object> kwargs = Mapper.propertiesOf(values);
    List<@Nullable Object> args = new ArrayList<>();
    for (String name : positional) {
      if (!kwargs.containsKey(name)) {
        break;
      }
      args.add(kwargs.remove(name));
    }
    return CallRequest.to(uri).withArgs(args).withKwargs(kwargs);
  }

  private A argumentsOf(Invocation invocation) {
    List<Object> args = invocation.args();
    try {
      return arguments.convert(
          args,
          takesRawArguments
              ? new RawArguments(args, invocation.kwargs())
              : named(args, invocation.kwargs()));
    } catch (IllegalArgumentException e) {
      throw new WampException(WampUris.INVALID_ARGUMENT.text(), String.valueOf(e.getMessage()));
    }
  }

  private Map<String, Object> named(List<Object> args, Map<String, Object> kwargs) {
    if (args.size() > positional.size()) {
      throw new IllegalArgumentException(
          "expected at most " + positional.size() + " positional arguments, found " + args.size());
    }
    Map<String, Object> named = new LinkedHashMap<>(kwargs);
    for (int index = 0; index < args.size(); index++) {
      String name = positional.get(index);
      if (kwargs.containsKey(name)) {
        throw new IllegalArgumentException("/" + name + ": given both by position and by keyword");
      }
      named.put(name, args.get(index));
    }
    return named;
  }
}
