package io.starling.testing;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails a test during which a thread has used a loop that it does not own, even if the assertion's
 * error was swallowed. The transport's {@code ThreadViolation} records the stack trace.
 */
public final class ThreadCheck implements AfterEachCallback, AfterAllCallback {

  /** Throws if a violation was recorded since the last call. */
  public static void verify() {
    String trace = System.clearProperty("starling.thread-violation");
    if (trace != null) {
      throw new AssertionError(trace);
    }
  }

  @Override
  public void afterEach(ExtensionContext context) {
    verify();
  }

  @Override
  public void afterAll(ExtensionContext context) {
    verify();
  }
}
