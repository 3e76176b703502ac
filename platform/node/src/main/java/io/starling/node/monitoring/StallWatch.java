package io.starling.node.monitoring;

import io.starling.kit.Condition;
import io.starling.router.loop.Work.Owner;
import io.starling.router.port.Watchdog;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises the alarm {@code thread_stalled} for event loops and workers that are stuck, and logs
 * their stack traces.
 *
 * <p>It counts the checks during which a thread stays in the same task, and reads no clock. A pause
 * of the whole process, such as a suspended virtual machine, therefore raises no alarm.
 *
 * <p>Threads: safe for all; only the alarms' thread checks the condition.
 */
public final class StallWatch implements Watchdog {

  /** Alarms are checked once per second, so this is also a number of seconds. */
  static final int CHECKS_MAX = 5;

  private static final Logger LOG = LoggerFactory.getLogger(StallWatch.class);

  private final List<Watched> watched = new CopyOnWriteArrayList<>();

  @Override
  public Activity watch(String name) {
    Worker worker = new Worker(name);
    watched.add(worker);
    return worker;
  }

  /**
   * Watches an event loop, which is stalled if it does not run a task that was given to it.
   *
   * @param owner returns whom the loop is working for, or null
   */
  public void watch(String name, Executor loop, Supplier<@Nullable Owner> owner) {
    watched.add(new EventLoop(name, loop, owner));
  }

  public Condition condition() {
    return new Condition("thread_stalled", Condition.Severity.CRITICAL, this::check);
  }

  private Map<String, String> check() {
    Map<String, String> stalled = new TreeMap<>();
    for (Watched each : watched) {
      if (each.isStalled()) {
        stalled.put(each.name, each.describe());
      }
    }
    return stalled;
  }

  private abstract static class Watched {

    final String name;
    volatile @Nullable Thread thread;
    private @Nullable Object lastTask;
    private int checks;

    Watched(String name) {
      this.name = name;
    }

    /** Returns the same object for as long as the thread makes no progress; null if it is idle. */
    abstract @Nullable Object unfinishedTask();

    abstract @Nullable Owner owner();

    @SuppressWarnings("ReferenceEquality") // Two tasks of one session are equal, but not the same.
    final boolean isStalled() {
      Object task = unfinishedTask();
      checks = task != null && task == lastTask ? checks + 1 : 0;
      lastTask = task;
      if (checks == CHECKS_MAX) {
        logStackTrace();
      }
      return checks >= CHECKS_MAX;
    }

    final String describe() {
      Owner owner = owner();
      String whose =
          owner == null
              ? "that belongs to no session"
              : (owner.session() == 0 ? "" : "for session " + owner.session() + " ")
                  + "in realm "
                  + owner.realm();
      return String.format(
          Locale.ROOT,
          "%s has been stuck for %d s in a task %s: the log has its stack trace",
          name,
          checks,
          whose);
    }

    private void logStackTrace() {
      Thread stuck = thread;
      if (stuck != null) {
        Exception trace = new Exception("stack trace of " + stuck.getName());
        trace.setStackTrace(stuck.getStackTrace());
        LOG.atWarn().addKeyValue("name", name).setCause(trace).log("a thread is stalled");
      }
    }
  }

  private final class Worker extends Watched implements Activity {

    private volatile @Nullable Owner task;

    Worker(String name) {
      super(name);
    }

    @Override
    public void begin(Uri realm, long session) {
      thread = Thread.currentThread();
      task = new Owner(realm, session);
    }

    @Override
    public void end() {
      task = null;
    }

    @Override
    public void close() {
      watched.remove(this);
    }

    @Override
    @Nullable Object unfinishedTask() {
      return task;
    }

    @Override
    @Nullable Owner owner() {
      return task;
    }
  }

  private static final class EventLoop extends Watched {

    private final Executor loop;
    private final Supplier<@Nullable Owner> owner;

    /** Identifies the probe that the loop has yet to run. */
    private volatile @Nullable Object probe;

    EventLoop(String name, Executor loop, Supplier<@Nullable Owner> owner) {
      super(name);
      this.loop = loop;
      this.owner = owner;
    }

    @Override
    @Nullable Object unfinishedTask() {
      if (probe == null) {
        probe = new Object();
        try {
          loop.execute(this::runProbe);
        } catch (RejectedExecutionException stopping) {
          probe = null;
        }
      }
      return probe;
    }

    private void runProbe() {
      thread = Thread.currentThread();
      probe = null;
    }

    @Override
    @Nullable Owner owner() {
      return owner.get();
    }
  }
}
