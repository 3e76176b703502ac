package io.starling.node.features;

import io.starling.store.disk.DiskFile;
import io.starling.store.disk.FileDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Tests a disk with a real write. An idle node has no other evidence that its disk works.
 *
 * <p>Threads: safe for all. Concurrent callers share one write.
 */
final class DiskProbe {

  private final Path file;
  private CompletableFuture<Boolean> latest = CompletableFuture.completedFuture(false);

  DiskProbe(Path directory) {
    this.file = directory.resolve("disk-probe");
  }

  /** Returns whether a write reaches the disk within a second. */
  boolean succeeds() {
    return current().copy().completeOnTimeout(false, 1, TimeUnit.SECONDS).join();
  }

  private synchronized CompletableFuture<Boolean> current() {
    if (latest.isDone()) {
      latest = CompletableFuture.supplyAsync(this::write, Thread::startVirtualThread);
    }
    return latest;
  }

  private boolean write() {
    try (DiskFile probe =
        FileDisk.openFile(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      probe.write(0, ByteBuffer.allocate(1));
      probe.sync();
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
