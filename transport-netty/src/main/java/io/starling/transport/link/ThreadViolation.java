package io.starling.transport.link;

import java.io.PrintWriter;
import java.io.StringWriter;

/**
 * Reports that a thread has used a loop that it does not own. Futures and event loops swallow
 * errors, so the first stack trace also goes to a system property, which the tests check. A static
 * field would not reach them from a simulated node, which has its own class loader.
 *
 * <p>Threads: safe for all.
 */
final class ThreadViolation {

  private static final String PROPERTY = "starling.thread-violation";

  private ThreadViolation() {}

  /** Records a violation by the current thread, and returns the error to throw. */
  static AssertionError report() {
    var error =
        new AssertionError(
            "thread '" + Thread.currentThread().getName() + "' used a loop that it does not own");
    var trace = new StringWriter();
    error.printStackTrace(new PrintWriter(trace));
    System.getProperties().putIfAbsent(PROPERTY, trace.toString());
    return error;
  }
}
