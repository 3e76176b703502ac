package io.starling.store.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Times the writes and syncs below one directory. {@link FileDisk} finds the timer by its path, so
 * the code that opens a journal cannot forget it.
 *
 * <p>Threads: safe for all; one thread calls {@link #tick}.
 */
public final class DiskTimer implements AutoCloseable {

  private static final Map<Path, DiskTimer> BY_ROOT = new ConcurrentHashMap<>();
  private static final DiskTimer UNWATCHED = new DiskTimer();

  /** A call that can wait for the disk. */
  interface Operation<T> {
    T run() throws IOException;
  }

  /** An {@link Operation} without a result. */
  interface Change {
    void run() throws IOException;
  }

  private static final class Unfinished {
    private int ticks;
  }

  private final Set<Unfinished> unfinished = ConcurrentHashMap.newKeySet();
  private final LongAdder operations = new LongAdder();
  private final LongAdder nanos = new LongAdder();

  private DiskTimer() {}

  /** Times the files that are opened below a directory from now until {@link #close}. */
  public static DiskTimer watch(Path root) {
    DiskTimer timer = new DiskTimer();
    BY_ROOT.put(root.toAbsolutePath().normalize(), timer);
    return timer;
  }

  static DiskTimer of(Path path) {
    for (Path root = path.toAbsolutePath().normalize(); root != null; root = root.getParent()) {
      DiskTimer timer = BY_ROOT.get(root);
      if (timer != null) {
        return timer;
      }
    }
    return UNWATCHED;
  }

  <T> T call(Operation<T> operation) throws IOException {
    Unfinished current = new Unfinished();
    long start = System.nanoTime();
    unfinished.add(current);
    try {
      return operation.run();
    } finally {
      unfinished.remove(current);
      operations.increment();
      nanos.add(System.nanoTime() - start);
    }
  }

  void run(Change change) throws IOException {
    call(
        () -> {
          change.run();
          return true;
        });
  }

  /**
   * Returns how many earlier ticks the oldest unfinished operation has lasted. It reads no clock,
   * so a pause of the whole process counts as one tick.
   */
  public int tick() {
    int oldest = 0;
    for (Unfinished each : unfinished) {
      oldest = Math.max(oldest, each.ticks++);
    }
    return oldest;
  }

  /** Returns the number of finished operations. */
  public long operations() {
    return operations.sum();
  }

  /** Returns the time that the finished operations took. */
  public Duration totalTime() {
    return Duration.ofNanos(nanos.sum());
  }

  @Override
  public void close() {
    BY_ROOT.values().remove(this);
  }
}
