package io.starling.simulator;

import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

/** Writes the product's warnings and errors to the log of the running simulation. */
@SuppressWarnings("serial")
final class SimulationLogger extends LegacyAbstractLogger {

  @Override
  protected void handleNormalizedLoggingCall(
      Level level, Marker marker, String pattern, Object[] arguments, Throwable cause) {
    String message = level + " " + MessageFormatter.basicArrayFormat(pattern, arguments);
    Simulation.current()
        .productLogged(level, cause == null ? message : message + ": " + describe(cause));
    if (cause instanceof AssertionError) { // The product has caught it, and continues.
      Simulation.current().fail(cause);
    }
  }

  private static boolean isWatched(Level level) {
    return Simulation.current() != null && Simulation.current().isWatched(level);
  }

  private static String describe(Throwable cause) {
    StackTraceElement[] frames = cause.getStackTrace();
    return frames.length == 0 ? cause.toString() : cause + " at " + frames[0];
  }

  @Override
  protected String getFullyQualifiedCallerName() {
    return null;
  }

  @Override
  public boolean isTraceEnabled() {
    return isWatched(Level.TRACE);
  }

  @Override
  public boolean isDebugEnabled() {
    return isWatched(Level.DEBUG);
  }

  @Override
  public boolean isInfoEnabled() {
    return isWatched(Level.INFO);
  }

  @Override
  public boolean isWarnEnabled() {
    return true;
  }

  @Override
  public boolean isErrorEnabled() {
    return true;
  }
}
