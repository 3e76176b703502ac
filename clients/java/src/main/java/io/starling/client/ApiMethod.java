package io.starling.client;

import io.starling.client.mapping.Mapper;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** One annotated method of a proxy. */
final class ApiMethod {

  private final String uri;
  private final boolean isTopic;
  private final boolean isAsynchronous;
  private final Type resultType;

  /** The keyword of each parameter; null for a positional one. */
  private final List<@Nullable String> keywords = new ArrayList<>();

  /**
   * Reads a method's annotations.
   *
   * @throws IllegalArgumentException if they are missing or contradict each other
   */
  ApiMethod(Method method) {
    Procedure procedure = method.getAnnotation(Procedure.class);
    Topic topic = method.getAnnotation(Topic.class);
    if (procedure != null && topic == null) {
      this.uri = procedure.value();
    } else if (topic != null && procedure == null) {
      this.uri = topic.value();
    } else {
      throw invalid(method, "needs either @Procedure or @Topic");
    }
    this.isTopic = topic != null;
    Class<?> returned = method.getReturnType();
    this.isAsynchronous = returned == CompletableFuture.class || returned == CompletionStage.class;
    this.resultType = isAsynchronous ? valueTypeOf(method) : method.getGenericReturnType();
    if (isTopic && !isVoid()) {
      throw invalid(method, "publishes, so it must return void or CompletableFuture<Void>");
    }
    for (Parameter parameter : method.getParameters()) {
      Keyword keyword = parameter.getAnnotation(Keyword.class);
      if (keyword != null && keywords.contains(keyword.value())) {
        throw invalid(method, "has two parameters with @Keyword(\"" + keyword.value() + "\")");
      }
      keywords.add(keyword == null ? null : keyword.value());
    }
  }

  private static Type valueTypeOf(Method method) {
    return method.getGenericReturnType() instanceof ParameterizedType future
        ? future.getActualTypeArguments()[0]
        : Object.class;
  }

  private static IllegalArgumentException invalid(Method method, String problem) {
    return new IllegalArgumentException(
        method.getDeclaringClass().getSimpleName() + "." + method.getName() + " " + problem);
  }

  String uri() {
    return uri;
  }

  boolean isTopic() {
    return isTopic;
  }

  boolean isAsynchronous() {
    return isAsynchronous;
  }

  /** Returns whether the result is one value whose type the signature states. */
  boolean hasTypedResult() {
    return !isVoid() && resultType != CallResult.class;
  }

  private boolean isVoid() {
    return resultType == void.class || resultType == Void.class;
  }

  @Nullable Object invoke(WampClient client, Object[] values, UnaryOperator<CallRequest> options) {
    List<Object> args = new ArrayList<>();
    Map<String, Object> kwargs = new LinkedHashMap<>();
    for (int i = 0; i < values.length; i++) {
      String keyword = keywords.get(i);
      if (keyword == null) {
        args.add(values[i]);
      } else {
        kwargs.put(keyword, values[i]);
      }
    }
    if (isTopic) {
      PublishRequest event = PublishRequest.to(uri).withArgs(args).withKwargs(kwargs);
      // A copy, because a publication is sent even if its caller stops waiting.
      return outcomeOf(client.publish(event).copy(), publication -> null);
    }
    CallRequest call = CallRequest.to(uri).withArgs(args).withKwargs(kwargs);
    return outcomeOf(client.call(options.apply(call)), this::map);
  }

  private <T> @Nullable Object outcomeOf(
      CompletableFuture<T> request, Function<T, @Nullable Object> mapping) {
    CompletableFuture<@Nullable Object> mapped = request.thenApply(mapping);
    CompletableFuture<@Nullable Object> outcome = isAsynchronous ? traced(mapped) : mapped;
    CompletableFuture<?> ignored =
        outcome.whenComplete(
            (value, failure) -> {
              if (outcome.isCancelled()) {
                request.cancel(false);
              }
            });
    return isAsynchronous ? outcome : await(outcome);
  }

  /** Records the stack in advance, because the caller has moved on when the future fails. */
  private static CompletableFuture<@Nullable Object> traced(
      CompletableFuture<@Nullable Object> outcome) {
    Throwable caller = new Throwable();
    return outcome.exceptionally(
        failure -> {
          throw withStackOf(caller, Retries.causeOf(failure));
        });
  }

  /** Copies the client's own exceptions, which take no stack trace and can be shared. */
  private static RuntimeException withStackOf(Throwable caller, Throwable failure) {
    RuntimeException own =
        switch (failure) {
          case AbortException abort -> new AbortException(abort);
          case WampException error -> new WampException(error);
          case ConnectionException lost -> new ConnectionException(lost);
          case RuntimeException other -> other;
          default -> new CompletionException(failure);
        };
    own.setStackTrace(caller.getStackTrace());
    return own;
  }

  private @Nullable Object map(CallResult result) {
    if (resultType == CallResult.class) {
      return result;
    }
    return isVoid() ? null : Mapper.read(result.args(), result.kwargs(), 0, resultType);
  }

  /** Throws the failure itself, so that callers can catch {@link WampException}. */
  private @Nullable Object await(CompletableFuture<@Nullable Object> outcome) {
    try {
      return outcome.get();
    } catch (ExecutionException e) {
      throw withStackOf(e, Objects.requireNonNullElse(e.getCause(), e));
    } catch (InterruptedException e) {
      outcome.cancel(false);
      Thread.currentThread().interrupt();
      throw new CancellationException("interrupted while waiting for " + uri);
    }
  }
}
