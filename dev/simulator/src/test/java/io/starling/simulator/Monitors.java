package io.starling.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Replaces {@code synchronized}. The JVM hands over a contended monitor on a thread of its own, at
 * a moment that no seed controls.
 */
public final class Monitors {

  private static final class Hold {
    final Object monitor;
    final Thread owner = Thread.currentThread();
    final SimulatedProcess process = Simulation.current().process();
    final List<Thread> waiting = new ArrayList<>(0);
    int depth = 1;

    Hold(Object monitor) {
      this.monitor = monitor;
    }
  }

  /** Few monitors are held at a time, so a list is faster than a map. */
  private final List<Hold> holds = new ArrayList<>();

  Monitors() {}

  /** Replaces the instruction {@code monitorenter}. */
  public static void enter(Object monitor) {
    Monitors all = Simulation.current().monitors;
    boolean wasInterrupted = false;
    Hold hold = all.find(monitor);
    while (hold != null && hold.owner != Thread.currentThread()) {
      hold.waiting.add(Thread.currentThread());
      LockSupport.park();
      wasInterrupted |= Thread.interrupted();
      hold = all.find(monitor);
    }
    if (hold == null) {
      all.holds.add(new Hold(monitor));
    } else {
      hold.depth++;
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Replaces the instruction {@code monitorexit}. */
  public static void exit(Object monitor) {
    Monitors all = Simulation.current().monitors;
    Hold hold = all.find(monitor);
    if (--hold.depth == 0) {
      all.release(hold);
    }
  }

  @Replaces(Thread.class)
  public static boolean holdsLock(Object monitor) {
    Hold hold = Simulation.current().monitors.find(monitor);
    return hold != null && hold.owner == Thread.currentThread();
  }

  void releaseAll(SimulatedProcess killed) {
    holds.stream().filter(hold -> hold.process == killed).toList().forEach(this::release);
  }

  private void release(Hold hold) {
    holds.remove(hold);
    hold.waiting.forEach(LockSupport::unpark);
  }

  private Hold find(Object monitor) {
    for (int i = holds.size() - 1; i >= 0; i--) {
      if (holds.get(i).monitor == monitor) {
        return holds.get(i);
      }
    }
    return null;
  }
}
