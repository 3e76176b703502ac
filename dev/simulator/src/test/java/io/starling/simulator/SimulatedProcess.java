package io.starling.simulator;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InaccessibleObjectException;
import java.nio.channels.FileChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/** The threads, open files, sockets and wall clock of one simulated program. */
public final class SimulatedProcess {

  private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");
  private static final Constructor<?> BUILDER = builderWithScheduler();

  private final Simulation simulation;
  private final String name;
  private final List<FileChannel> files = new ArrayList<>();
  private final List<Runnable> postponed = new ArrayList<>();
  private Duration clockSkew = Duration.ZERO;
  private boolean isAlive = true;
  private boolean isFrozen;
  private long freeBytes = Machine.DISK_BYTES;
  private Duration syncDelay = Duration.ZERO;
  private long packets;
  private long syncsLeft = Long.MAX_VALUE;

  SimulatedProcess(Simulation simulation, String name) {
    this.simulation = simulation;
    this.name = name;
  }

  /** The JDK supports a custom scheduler for virtual threads, but has no public API for it. */
  private static Constructor<?> builderWithScheduler() {
    try {
      Constructor<?> constructor =
          Class.forName("java.lang.ThreadBuilders$VirtualThreadBuilder")
              .getDeclaredConstructor(Executor.class);
      constructor.setAccessible(true);
      return constructor;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this JDK has no scheduler for virtual threads", e);
    } catch (InaccessibleObjectException e) {
      throw new IllegalStateException(
          "add ${starling.test.simulator-flags} to the argLine in the module's pom", e);
    }
  }

  /** Starts a thread in this process. */
  public void start(Runnable task) {
    threads().start(task);
  }

  /** Sets the wall clock ahead of the true time, or back if the skew is negative. */
  public void skewClock(Duration skew) {
    clockSkew = skew;
  }

  /** Pauses all threads, as SIGSTOP does. Clocks advance, and sockets stay open. */
  public void freeze() {
    isFrozen = true;
  }

  /** Resumes the threads, as SIGCONT does. */
  public void thaw() {
    isFrozen = false;
    postponed.forEach(Runnable::run);
    postponed.clear();
  }

  /** Returns whether the threads are paused. */
  public boolean isFrozen() {
    return isFrozen;
  }

  void whenThawed(Runnable action) {
    postponed.add(action);
  }

  /** Sets whether the disk reports no free space, and refuses the writes that extend a file. */
  public void setDiskFull(boolean isFull) {
    setFreeBytes(isFull ? 0 : Machine.DISK_BYTES);
  }

  /** Sets the free space that the disk reports. Writes do not reduce it. */
  public void setFreeBytes(long bytes) {
    freeBytes = bytes;
  }

  long freeBytes() {
    return freeBytes;
  }

  /** Sets how much longer each sync takes. It also applies to those that have begun. */
  public void setSyncDelay(Duration delay) {
    syncDelay = delay;
  }

  /** Returns what {@link #setSyncDelay} has set. */
  public Duration syncDelay() {
    return syncDelay;
  }

  /** Kills the process when it begins a sync, after this many others. */
  public void killAfterSyncs(long syncs) {
    syncsLeft = syncs;
  }

  boolean survivesSync() {
    return syncsLeft-- > 0;
  }

  String name() {
    return name;
  }

  /** Stops all threads where they are and closes files and sockets, as SIGKILL does. */
  public void kill() {
    if (!isAlive) {
      return;
    }
    isAlive = false;
    thaw();
    simulation.killed(this);
    try {
      for (FileChannel file : files) {
        file.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns how many packets the process has sent and received. A packet is one socket write. */
  public long packets() {
    return packets;
  }

  void countPacket() {
    packets++;
  }

  /** Returns the number of open files. */
  public long openFiles() {
    files.removeIf(each -> !each.isOpen());
    return files.size();
  }

  /** Returns false once the process was killed or has halted. */
  public boolean isAlive() {
    return isAlive;
  }

  Instant wallClock() {
    return START.plusNanos(simulation.now()).plus(clockSkew);
  }

  FileChannel own(FileChannel file) {
    files.removeIf(each -> !each.isOpen());
    files.add(file);
    return file;
  }

  Thread.Builder.OfVirtual threads() {
    Executor scheduler =
        continuation -> {
          if (isAlive) {
            simulation.makeReady(this, continuation);
          }
        };
    try {
      return ((Thread.Builder.OfVirtual) BUILDER.newInstance(scheduler))
          .uncaughtExceptionHandler((_, thrown) -> simulation.fail(thrown));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
