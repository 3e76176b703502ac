package io.starling.connectors.oauth;

import io.starling.kit.http.CallerText;
import io.starling.kit.http.TokenSource.Token;
import io.starling.wamp.retry.Backoff;
import io.starling.wamp.text.FailureText;
import java.io.IOException;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches one client's access token, and protects its issuer. Concurrent callers share one request.
 * After a failure, callers get that failure until a back-off has passed. Thread-safe.
 */
public final class AccessTokens {

  private static final Backoff BACKOFF =
      Backoff.doubling(Duration.ofSeconds(2), Duration.ofMinutes(1));

  /** A service that rejects every token causes one token request in this time. */
  private static final Duration REJECTION_INTERVAL = Duration.ofSeconds(10);

  private final Supplier<CompletableFuture<Token>> issuer;
  private final LongSupplier nanoTime;
  private final Backoff.Retries retries = BACKOFF.start(new SplittableRandom());

  private CompletableFuture<?> request = CompletableFuture.completedFuture(null);
  private @Nullable Token token;
  private long requestedAt;
  private String failure = "";
  private String callerText = "";
  private long nextRequestAt;
  private long nextRejectionAt;

  /** Creates a cache without a token. */
  public AccessTokens(Supplier<CompletableFuture<Token>> issuer, LongSupplier nanoTime) {
    this.issuer = issuer;
    this.nanoTime = nanoTime;
    this.nextRequestAt = nanoTime.getAsLong();
    this.nextRejectionAt = nextRequestAt;
  }

  /**
   * Returns a valid token, or fails with {@link NoToken}. In the last tenth of its lifetime, a
   * token is still used while the next one is requested.
   */
  public synchronized CompletableFuture<Token> token() {
    long now = nanoTime.getAsLong();
    if (!hasToken(now, 0.9) && request.isDone() && now - nextRequestAt >= 0) {
      request = issuer.get().handle((issued, thrown) -> answered(issued, thrown, now));
    }
    return hasToken(now, 1)
        ? CompletableFuture.completedFuture(token)
        : request.thenApply(issued -> issued instanceof Token fresh ? fresh : refuse());
  }

  private boolean hasToken(long now, double partOfLifetime) {
    return token != null && now - requestedAt < partOfLifetime * token.lifetime().toNanos();
  }

  private synchronized @Nullable Token answered(
      @Nullable Token issued, @Nullable Throwable thrown, long startedAt) {
    if (thrown == null) {
      token = issued;
      requestedAt = startedAt;
      retries.reset();
      return issued;
    }
    Throwable cause =
        thrown instanceof CompletionException && thrown.getCause() != null
            ? thrown.getCause()
            : thrown;
    long asked = cause instanceof NoToken refusal ? refusal.retryAfter().toNanos() : 0;
    failure = FailureText.of(cause);
    boolean isOfNetwork = cause instanceof IOException || cause.getCause() instanceof IOException;
    callerText = isOfNetwork ? CallerText.of(cause) : failure;
    nextRequestAt = nanoTime.getAsLong() + Math.max(asked, retries.next().toNanos());
    return null;
  }

  private synchronized Token refuse() {
    throw new NoToken(
        failure, callerText, Duration.ofNanos(Math.max(0, nextRequestAt - nanoTime.getAsLong())));
  }

  /**
   * Reports that a service has rejected a token.
   *
   * @return whether {@link #token} will return another one
   */
  public synchronized boolean reject(Token rejected) {
    long now = nanoTime.getAsLong();
    if (rejected.equals(token) && now - nextRejectionAt >= 0) {
      token = null;
      nextRejectionAt = now + REJECTION_INTERVAL.toNanos();
    }
    return !rejected.equals(token);
  }
}
