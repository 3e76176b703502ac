package io.starling.simulator;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.slf4j.event.Level;

/**
 * Runs unchanged product code deterministically: threads, clocks, random numbers and sockets all
 * follow from one seed.
 *
 * <p>{@link SimulatingClassLoader} redirects the code's calls into this package. Every thread
 * becomes a virtual thread, and the thread that calls {@link #run} is their only carrier. It picks
 * a ready thread at random and runs it until it blocks. When no thread is ready, time jumps to the
 * next timer. Threads are never preempted, so data races are out of reach.
 *
 * <p>The JVM needs {@code --add-opens=java.base/java.lang=ALL-UNNAMED}, and {@code
 * -Djdk.trackAllThreads=false} to collect the threads of killed processes. It runs one simulation
 * at a time.
 */
public final class Simulation {

  private static final long STEP_NANOS = 1_000;
  private static final long STEPS_MAX = 5_000_000;

  private static Simulation current;

  /** An action that is due at a virtual time. It runs on the carrier and must not block. */
  static final class Timer implements Comparable<Timer> {
    private final long due;
    private final long number;
    private final SimulatedProcess process;
    private Runnable action;

    private Timer(long due, long number, SimulatedProcess process, Runnable action) {
      this.due = due;
      this.number = number;
      this.process = process;
      this.action = action;
    }

    void cancel() {
      action = null;
    }

    @Override
    public int compareTo(Timer other) {
      return due == other.due ? Long.compare(number, other.number) : Long.compare(due, other.due);
    }
  }

  private record Ready(SimulatedProcess process, Runnable continuation) {}

  private final List<Ready> ready = new ArrayList<>();
  private final PriorityQueue<Timer> timers = new PriorityQueue<>();
  private final List<SimulatedProcess> processes = new ArrayList<>();
  private final CurrentStep currentStep = new CurrentStep();
  private final RandomGenerator random;
  private final Consumer<String> log;

  /** The last identity hash code of each class. */
  final Map<Class<?>, Integer> identityHashes = new HashMap<>();

  final Monitors monitors = new Monitors();
  final SimulatedNetwork network = new SimulatedNetwork(this);

  private final SimulatedProcess test = newProcess("test");

  ConnectionWatcher connectionWatcher = (_, _, _) -> {};
  private volatile Thread carrier;
  private SimulatedProcess running;
  private long now;
  private long serial;
  private long steps;
  private long stepsMax = STEPS_MAX;
  private Level watchedLevel = Level.WARN;
  private Consumer<String> logWatcher = _ -> {};
  private volatile Throwable failure;

  private Simulation(long seed, Consumer<String> log) {
    this.random = new SplittableRandom(seed);
    this.log = log;
  }

  /**
   * Runs a scenario in a process of its own, then kills all processes.
   *
   * @param log takes the lines that the scenario and the product log
   * @throws ExecutionException with what the scenario or any other thread has thrown
   */
  public static <T> T run(long seed, Consumer<String> log, Callable<T> scenario)
      throws ExecutionException, InterruptedException {
    Simulation simulation = begin(seed, log);
    try {
      Future<T> outcome = simulation.complete(scenario);
      simulation.log("ends after " + simulation.steps + " steps");
      return outcome.get();
    } finally {
      simulation.end();
    }
  }

  static synchronized Simulation begin(long seed, Consumer<String> log) {
    if (current != null) {
      throw new IllegalStateException("another simulation is running in this JVM");
    }
    current = new Simulation(seed, log);
    return current;
  }

  /**
   * Runs all threads until a task of the test's process is done. Time stands still between calls.
   *
   * @throws ExecutionException if another thread has failed, or the task never ends
   */
  <T> Future<T> complete(Callable<T> work) throws ExecutionException, InterruptedException {
    carrier = Thread.currentThread();
    FutureTask<T> task = new FutureTask<>(work);
    test.start(task);
    while (!task.isDone()) {
      if (Thread.interrupted()) {
        InterruptedException interrupted =
            new InterruptedException("the simulation was interrupted");
        fail(interrupted);
        throw interrupted;
      }
      step();
    }
    return task;
  }

  /** Returns whether the simulation cannot continue. */
  boolean hasFailed() {
    return failure != null;
  }

  void end() {
    try {
      processes.forEach(SimulatedProcess::kill);
    } finally {
      current = null;
    }
  }

  /** Returns the simulation that the calling code runs in. */
  public static Simulation current() {
    return current;
  }

  private void step() throws ExecutionException {
    if (ready.isEmpty()) {
      fireNextTimer();
    } else {
      Ready next = ready.remove(random.nextInt(ready.size()));
      now += STEP_NANOS;
      running = next.process;
      if (running.isFrozen()) {
        running.whenThawed(() -> ready.add(next));
      } else if (!currentStep.run(running, next.continuation)) {
        fail(new AssertionError("a thread of " + running + " waits for a monitor of the JDK"));
      }
    }
    if (++steps > stepsMax) {
      fail(new AssertionError("the scenario has not ended after " + stepsMax + " steps"));
    }
    if (failure != null) {
      throw new ExecutionException(failure);
    }
  }

  private void fireNextTimer() {
    Timer timer = timers.poll();
    if (timer == null) {
      fail(new AssertionError("deadlock: all threads wait, and no timer is set"));
    } else if (timer.process.isFrozen()) {
      timer.process.whenThawed(() -> timers.add(timer));
    } else if (timer.action != null && timer.process.isAlive()) {
      now = Math.max(now, timer.due);
      running = timer.process;
      timer.action.run();
    }
  }

  /** Adds a process without threads. */
  public SimulatedProcess newProcess(String name) {
    SimulatedProcess process = new SimulatedProcess(this, name);
    processes.add(process);
    return process;
  }

  /** Holds back all packets between the processes of two names, including later processes. */
  public void cutNetwork(String one, String other) {
    network.cut(one, other);
  }

  /** Ends all cuts. The connections that are still open deliver what was held back. */
  public void healNetwork() {
    network.heal();
  }

  /** Returns the virtual time since the start. */
  public Duration elapsed() {
    return Duration.ofNanos(now);
  }

  /** Starts a new budget of scheduling steps. A long scenario calls it whenever it progresses. */
  public void renewSteps() {
    stepsMax = steps + STEPS_MAX;
  }

  /** Returns the number of timers that are neither due nor canceled, in all processes. */
  public long pendingTimers() {
    return timers.stream().filter(timer -> timer.action != null).count();
  }

  /** Logs a line with the virtual time and the name of the running process. */
  public void log(String line) {
    log.accept(now / 1_000_000 + " ms " + running + ": " + line);
  }

  /** Passes the product's log lines of a level or above to a watcher, on the thread that logs. */
  public void watchLog(Level level, Consumer<String> watcher) {
    watchedLevel = level;
    logWatcher = watcher;
  }

  /** Passes all later connections to a watcher. */
  public void watchConnections(ConnectionWatcher watcher) {
    connectionWatcher = watcher;
  }

  boolean isWatched(Level level) {
    return level.toInt() >= watchedLevel.toInt();
  }

  void productLogged(Level level, String line) {
    if (level.toInt() >= Level.WARN.toInt()) {
      log(line);
    }
    if (isWatched(level)) {
      logWatcher.accept(running + ": " + line);
    }
  }

  long now() {
    return now;
  }

  RandomGenerator random() {
    return random;
  }

  /** Returns a number that has not been returned before. */
  long nextSerial() {
    return ++serial;
  }

  SimulatedProcess process() {
    return running;
  }

  /** Sets a timer of the running process. */
  Timer after(long nanos, Runnable action) {
    return at(now + Math.clamp(nanos, 0, Long.MAX_VALUE / 2), running, action);
  }

  Timer at(long due, SimulatedProcess process, Runnable action) {
    Timer timer = new Timer(due, nextSerial(), process, action);
    timers.add(timer);
    return timer;
  }

  void makeReady(SimulatedProcess process, Runnable continuation) {
    if (currentStep.takes(continuation)) {
      return;
    }
    Thread caller = Thread.currentThread();
    if (caller != carrier && !caller.isVirtual()) {
      fail(
          new AssertionError(
              "the real thread '"
                  + caller.getName()
                  + "' woke a thread of "
                  + process
                  + ": the code waits in a way that has no @Replaces method yet"));
    } else {
      ready.add(new Ready(process, continuation));
    }
  }

  void killed(SimulatedProcess process) {
    ready.removeIf(thread -> thread.process == process);
    monitors.releaseAll(process);
    network.disconnect(process);
  }

  /** Ends the simulation, from a thread whose exceptions would be caught. */
  public void fail(Throwable cause) {
    if (failure == null) {
      failure = cause;
    }
  }
}
