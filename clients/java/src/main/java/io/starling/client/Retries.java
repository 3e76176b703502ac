package io.starling.client;

import io.starling.wamp.message.WampUris;
import io.starling.wamp.text.FailureText;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats a request while the router cannot decide on it, for example because its authorizer is
 * restarting. Thread-safe.
 */
final class Retries {

  private static final Logger LOG = LoggerFactory.getLogger(Retries.class);

  private static final Set<String> TEMPORARY_ERRORS =
      Set.of(WampUris.AUTHORIZATION_FAILED.text(), WampUris.UNAVAILABLE.text());

  private final ClientCore core;
  private final HomeLoop loop;
  private final IntFunction<Optional<Duration>> delays;
  private final Set<Attempts<?>> delayed = ConcurrentHashMap.newKeySet();
  private volatile boolean isClosed;

  Retries(ClientCore core, HomeLoop loop, IntFunction<Optional<Duration>> delays) {
    this.core = core;
    this.loop = loop;
    this.delays = delays;
  }

  /** Repeats a recovering client's first request for a subscription, registration or room. */
  <T extends @Nullable Object> CompletableFuture<T> untilDecided(
      String uri, Supplier<CompletableFuture<T>> request) {
    if (!core.config().recovering()) {
      return request.get();
    }
    return whileTemporary(
        uri,
        failure -> failure instanceof WampException it && TEMPORARY_ERRORS.contains(it.uri()),
        request);
  }

  /** Returns the outcome of the first attempt that does not end with a temporary error. */
  <T extends @Nullable Object> CompletableFuture<T> whileTemporary(
      String uri, Predicate<Throwable> isTemporary, Supplier<CompletableFuture<T>> request) {
    Attempts<T> attempts = new Attempts<>(uri, isTemporary, request);
    attempts.next();
    return attempts.outcome;
  }

  /** Removes the wrapper that a dependent future adds to a failure. */
  static Throwable causeOf(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }

  /** Fails the requests that wait for their next attempt. */
  void close() {
    isClosed = true;
    for (Attempts<?> each : delayed) {
      core.dispatcher().fail(each.outcome, new ConnectionException("the client is closed"));
    }
  }

  private final class Attempts<T extends @Nullable Object> {
    private final CompletableFuture<T> outcome = new CompletableFuture<>();
    private final String uri;
    private final Predicate<Throwable> isTemporary;
    private final Supplier<CompletableFuture<T>> request;
    private volatile @Nullable CompletableFuture<T> latest;
    private int refusals;

    Attempts(String uri, Predicate<Throwable> isTemporary, Supplier<CompletableFuture<T>> request) {
      this.uri = uri;
      this.isTemporary = isTemporary;
      this.request = request;
      CompletableFuture<?> ignored = outcome.whenComplete((value, failure) -> giveUp());
    }

    /** Keeps a queued attempt from being sent after the application has cancelled it. */
    private void giveUp() {
      CompletableFuture<T> attempt = latest;
      if (attempt != null) {
        attempt.cancel(false);
      }
    }

    void next() {
      delayed.remove(this);
      if (outcome.isDone()) {
        return;
      }
      CompletableFuture<T> attempt = request.get();
      latest = attempt;
      CompletableFuture<?> ignored =
          attempt.whenComplete(
              (value, failure) -> {
                if (failure == null) {
                  outcome.complete(value);
                } else {
                  failed(causeOf(failure));
                }
              });
    }

    private void failed(Throwable failure) {
      if (isTemporary.test(failure)) {
        delayed.add(this);
        if (!isClosed && loop.execute(() -> schedule(failure))) {
          return;
        }
      }
      outcome.completeExceptionally(refusals == 0 ? failure : afterEarlierAttempt(failure));
    }

    /** Corrects a failure that claims the request had no effect, as an earlier attempt may have. */
    private static Throwable afterEarlierAttempt(Throwable failure) {
      return switch (failure) {
        case WampException refusal -> refusal.afterLostAttempt();
        case ConnectionException lost when lost.isUnsent() ->
            new ConnectionException(FailureText.of(lost));
        default -> failure;
      };
    }

    private void schedule(Throwable refusal) {
      Optional<Duration> delay = delays.apply(++refusals);
      if (delay.isEmpty()) {
        delayed.remove(this);
        core.dispatcher().fail(outcome, afterEarlierAttempt(refusal));
        return;
      }
      if (refusals == 1) {
        LOG.atWarn()
            .addKeyValue("uri", uri)
            .addKeyValue("error", FailureText.of(refusal))
            .log("a request failed for now, and the client will try again");
      }
      loop.after(delay.get(), () -> core.dispatcher().run(this::next));
    }
  }
}
