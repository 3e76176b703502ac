package io.starling.security.oauth;

import io.starling.router.heap.HeapSize;
import io.starling.security.token.VerifyingKey;
import io.starling.wamp.retry.Backoff;
import io.starling.wamp.text.FailureText;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the public keys at a URL. They are fetched again when they are old or a key is missing.
 * Fetches are rate-limited, whatever clients send, and back off after failures. While fetching
 * fails, the old keys stay in use for a limited time.
 *
 * <p>Threads: safe for all; one fetches while others wait.
 */
final class RemoteKeys {

  private static final Logger LOG = LoggerFactory.getLogger(RemoteKeys.class);

  /** The longest backoff, unless the issuer asks for more, because logins may be waiting. */
  private static final Duration PAUSE_MAX = Duration.ofSeconds(30);

  /** Fetches the text of a key set. */
  interface Source {
    String fetch() throws IOException;
  }

  private final String issuer;
  private final Source source;
  private final OAuthSettings settings;
  private final LongSupplier nanoTime;
  private final ReentrantLock fetching = new ReentrantLock();
  private volatile @Nullable Known known;
  private volatile @Nullable Long triedAt;
  private volatile Duration pause;
  private volatile @Nullable String failure;
  private final Backoff.Retries failures;

  private record Known(List<VerifyingKey> keys, long at, long bytes) {}

  RemoteKeys(String issuer, Source source, OAuthSettings settings, LongSupplier nanoTime) {
    this.issuer = issuer;
    this.source = source;
    this.settings = settings;
    this.nanoTime = nanoTime;
    this.pause = settings.refreshPause();
    this.failures =
        Backoff.doubling(longer(pause, Duration.ofNanos(1)), longer(pause, PAUSE_MAX))
            .start(new Random());
  }

  private static Duration longer(Duration one, Duration other) {
    return one.compareTo(other) > 0 ? one : other;
  }

  /** Returns the memory of what the issuer has sent, in bytes. */
  long bytes() {
    Known present = known;
    return HeapSize.of(issuer) + HeapSize.of(failure) + (present == null ? 0 : present.bytes);
  }

  String issuer() {
    return issuer;
  }

  /** Returns the key of an id for an algorithm, or null; may wait. */
  @Nullable VerifyingKey find(@Nullable String id, String algorithm) {
    if (!isYounger(known, settings.refresh())) {
      fetch();
    }
    VerifyingKey key = among(id, algorithm);
    if (key == null) {
      fetch();
      key = among(id, algorithm);
    }
    return key;
  }

  /** Returns whether {@link #find} returns without blocking, even if with null. */
  boolean isAtHand(@Nullable String id, String algorithm) {
    boolean isKnown = isYounger(known, settings.refresh()) && among(id, algorithm) != null;
    return isKnown || !(mayTry() || fetching.isLocked());
  }

  /**
   * Returns whether there are no usable keys, or they were fetched more than {@code age} ago.
   *
   * @param age null for infinite
   */
  boolean areOlderThan(@Nullable Duration age) {
    Known present = known;
    return !isYounger(present, settings.keep()) || (age != null && !isYounger(present, age));
  }

  /** Returns why the last fetch failed; null if it succeeded or was not recent. */
  @Nullable String failure() {
    Long tried = triedAt;
    boolean isRecent = tried != null && nanoTime.getAsLong() - tried < settings.refresh().toNanos();
    return isRecent ? failure : null;
  }

  private @Nullable VerifyingKey among(@Nullable String id, String algorithm) {
    Known present = known;
    return present == null || !isYounger(present, settings.keep())
        ? null
        : Keys.find(present.keys(), id, algorithm);
  }

  private boolean isYounger(@Nullable Known present, Duration than) {
    return present != null && nanoTime.getAsLong() - present.at() < than.toNanos();
  }

  @SuppressWarnings("ReferenceEquality") // Each fetch creates a new object.
  private void fetch() {
    Known before = known;
    Duration unasked = Duration.ZERO;
    fetching.lock();
    try {
      boolean hasAnotherFetched = before != known;
      if (!hasAnotherFetched && mayTry()) {
        long now = nanoTime.getAsLong();
        Long tried = triedAt;
        unasked = tried == null ? Duration.ZERO : Duration.ofNanos(now - tried).minus(pause);
        triedAt = now;
        List<VerifyingKey> keys = VerifyingKey.readSet(source.fetch());
        known = new Known(keys, nanoTime.getAsLong(), HeapSize.ofGraph(keys, Long.MAX_VALUE));
        pause = settings.refreshPause();
        failure = null;
      }
    } catch (IOException | IllegalArgumentException e) {
      failure = FailureText.of(e);
      Duration wish = e instanceof Fetcher.Busy busy ? busy.pause() : Duration.ZERO;
      boolean isLong = wish.compareTo(settings.refresh()) > 0;
      pause =
          longer(
              settings.refreshPause(),
              longer(failures.next(unasked), isLong ? settings.refresh() : wish));
      LOG.atWarn()
          .addKeyValue("issuer", issuer)
          .addKeyValue("error", FailureText.of(e))
          .log(
              isYounger(known, settings.keep())
                  ? "The keys of an issuer cannot be fetched; the cached keys are used"
                  : "The keys of an issuer cannot be fetched; its tokens cannot be verified yet");
    } finally {
      fetching.unlock();
    }
  }

  private boolean mayTry() {
    Long tried = triedAt;
    return tried == null || nanoTime.getAsLong() - tried >= pause.toNanos();
  }
}
