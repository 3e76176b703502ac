package io.starling.kit.job;

import io.starling.kit.FeatureException;
import io.starling.wamp.retry.Backoff;
import io.starling.wamp.text.FailureText;
import java.time.Duration;
import java.util.Random;

/**
 * The consecutive failures to start the job for one version of a document.
 *
 * @param retryAt a value of {@link System#nanoTime}
 */
record FailedStart(long version, int failures, long retryAt, String problem) {

  private static final Backoff BACKOFF =
      Backoff.doubling(Duration.ofSeconds(1), Duration.ofSeconds(30));

  /** Hides the message of an unexpected exception, because it can quote a secret. */
  static FailedStart of(long version, int failures, RuntimeException cause) {
    String reason =
        cause instanceof FeatureException
            ? FailureText.of(cause)
            : "an internal error has occurred; see the node's log";
    long retryAt = System.nanoTime() + BACKOFF.delay(failures, new Random()).toNanos();
    return new FailedStart(version, failures, retryAt, "cannot start, and is retrying: " + reason);
  }
}
