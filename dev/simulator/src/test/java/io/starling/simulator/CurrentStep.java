package io.starling.simulator;

import java.lang.reflect.Field;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Runs a simulated thread until it waits for something simulated.
 *
 * <p>The JDK's own monitors are not simulated, and a real thread such as the cleaner can hold one.
 * A simulated thread that meets it leaves the carrier. The step then waits for the JVM's wake-up
 * and continues, so that the order of the threads still follows from the seed.
 */
final class CurrentStep {

  private static final String UNBLOCKER = "VirtualThread-unblocker";
  private static final long PATIENCE_SECONDS = 60;

  /** The JDK's continuation is a lambda that has captured only its thread. */
  private static final ClassValue<Field> THREAD =
      new ClassValue<>() {
        @Override
        protected Field computeValue(Class<?> continuation) {
          Field thread = continuation.getDeclaredFields()[0];
          thread.setAccessible(true);
          return thread;
        }
      };

  private final Semaphore unblocked = new Semaphore(0);
  private volatile Runnable continuation;
  private volatile boolean isScheduledAgain;

  /** Returns false if a monitor was not released, which means that a simulated thread holds it. */
  boolean run(SimulatedProcess process, Runnable next) {
    continuation = next;
    isScheduledAgain = false;
    try {
      next.run();
      while (process.isAlive() && hasMetMonitor(next)) {
        if (!unblocked.tryAcquire(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
          return false;
        }
        next.run();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      continuation = null;
    }
    return true;
  }

  /** A thread is runnable again just before the JVM's wake-up arrives. */
  private boolean hasMetMonitor(Runnable next) {
    try {
      Thread.State state = ((Thread) THREAD.get(next.getClass()).get(next)).getState();
      return !isScheduledAgain && (state == Thread.State.BLOCKED || state == Thread.State.RUNNABLE);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Notes any thread's wake-up, and returns whether this step continues with it. */
  boolean takes(Runnable woken) {
    if (woken != continuation) {
      return false;
    }
    if (!Thread.currentThread().getName().equals(UNBLOCKER)) {
      isScheduledAgain = true;
      return false;
    }
    unblocked.release();
    return true;
  }
}
