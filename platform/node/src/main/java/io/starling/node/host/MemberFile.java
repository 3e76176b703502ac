package io.starling.node.host;

import io.starling.cluster.port.MemberMemory;
import io.starling.settings.FileTrouble;
import io.starling.store.disk.SmallFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the cluster's members in a file in the data directory.
 *
 * <p>Threads: safe for all. Each write has its own thread, and the latest list wins.
 */
public final class MemberFile implements MemberMemory {
  private static final Logger LOG = LoggerFactory.getLogger(MemberFile.class);
  static final String NAME = "cluster-members";
  private static final Executor LATER =
      CompletableFuture.delayedExecutor(10, TimeUnit.SECONDS, Thread::startVirtualThread);

  private final Path file;
  private final Object writing = new Object();
  private final AtomicBoolean isLate = new AtomicBoolean();
  private volatile byte[] latest = new byte[0];

  private MemberFile(Path file) {
    this.file = file;
  }

  public static MemberFile in(Path directory) {
    return new MemberFile(directory.resolve(NAME));
  }

  @Override
  public byte[] load() {
    try {
      return Files.readAllBytes(file);
    } catch (NoSuchFileException _) {
      return new byte[0];
    } catch (IOException e) {
      throw new NodeException("the list of members cannot be read: " + FileTrouble.withFile(e), e);
    }
  }

  @Override
  public void save(byte[] members) {
    latest = members;
    Thread.startVirtualThread(this::write);
  }

  private void write() {
    synchronized (writing) {
      try {
        SmallFile.write(file, latest);
      } catch (IOException e) {
        LOG.atWarn()
            .addKeyValue("error", FileTrouble.withFile(e))
            .log("the member list could not be saved; retrying");
        writeLater();
      }
    }
  }

  private void writeLater() {
    if (isLate.compareAndSet(false, true)) {
      LATER.execute(
          () -> {
            isLate.set(false);
            write();
          });
    }
  }
}
