package io.starling.testing;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Makes Awaitility check a condition at once, and wait long enough for a busy machine. JUnit loads
 * this extension in every module that has tests.
 */
public final class AwaitilityDefaults implements BeforeAllCallback {

  private static final Duration FIRST_PAUSE = Duration.ofMillis(5);
  private static final Duration LONGEST_PAUSE = Duration.ofMillis(100);

  @Override
  public void beforeAll(ExtensionContext context) {
    Awaitility.setDefaultTimeout(Duration.ofSeconds(60));
    Awaitility.setDefaultPollDelay(Duration.ZERO);
    Awaitility.setDefaultPollInterval((polls, _) -> pauseAfter(polls));
  }

  /** The pauses grow, because some conditions run a whole command each time. */
  private static Duration pauseAfter(int polls) {
    Duration pause = FIRST_PAUSE.multipliedBy(polls);
    return pause.compareTo(LONGEST_PAUSE) < 0 ? pause : LONGEST_PAUSE;
  }
}
