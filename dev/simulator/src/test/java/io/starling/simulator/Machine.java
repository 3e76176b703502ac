package io.starling.simulator;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.security.Security;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces what a process learns about its machine, and its log. Files are real, but a sync only
 * takes virtual time: a killed process loses nothing that it has written.
 */
public final class Machine {

  private static final long SYNC_NANOS_MAX = 3_000_000;
  private static final long DELAY_STEP_NANOS = 250_000_000;
  private static final long HEAP_BYTES = 1L << 30;
  static final long DISK_BYTES = 1L << 40;
  private static final Logger LOG = new SimulationLogger();

  private static FileStore anyFileStore;

  static {
    // Each TLS context of a cluster node encrypts its key in memory, with 10,000 rounds by default.
    Security.setProperty("keystore.pkcs12.keyPbeIterationCount", "1");
  }

  private Machine() {}

  @Replaces(FileChannel.class)
  public static FileChannel open(Path file, OpenOption... options) throws IOException {
    return Simulation.current().process().own(FileChannel.open(file, options));
  }

  @Replaces(FileChannel.class)
  public static void force(FileChannel file, boolean withMetadata) {
    TimedWaits.pause(Simulation.current().random().nextLong(SYNC_NANOS_MAX));
    SimulatedProcess process = Simulation.current().process();
    if (!process.survivesSync()) {
      halt(Runtime.getRuntime(), 1);
    }
    for (long waited = 0; waited < process.syncDelay().toNanos(); waited += DELAY_STEP_NANOS) {
      TimedWaits.pause(DELAY_STEP_NANOS);
    }
  }

  @Replaces(Runtime.class)
  public static void halt(Runtime runtime, int status) {
    Simulation.current().process().kill();
    new Semaphore(0).acquireUninterruptibly();
  }

  @Replaces(FileChannel.class)
  public static int write(FileChannel file, ByteBuffer bytes, long position) throws IOException {
    if (freeBytes() == 0 && position + bytes.remaining() > file.size()) {
      throw new IOException("No space left on device");
    }
    return file.write(bytes, position);
  }

  private static long freeBytes() {
    return Simulation.current().process().freeBytes();
  }

  /** The real lookup parses the mount table, which is too slow for every virtual second. */
  @Replaces(Files.class)
  public static FileStore getFileStore(Path path) throws IOException {
    if (anyFileStore == null) {
      anyFileStore = Files.getFileStore(path.toAbsolutePath().getRoot());
    }
    return anyFileStore;
  }

  @Replaces(FileStore.class)
  public static long getUsableSpace(FileStore store) {
    return freeBytes();
  }

  @Replaces(FileStore.class)
  public static long getTotalSpace(FileStore store) {
    return DISK_BYTES;
  }

  @Replaces(File.class)
  public static long getUsableSpace(File folder) {
    return freeBytes();
  }

  @Replaces(File.class)
  public static long getTotalSpace(File folder) {
    return DISK_BYTES;
  }

  /** The simulated network has no name server. */
  @Replaces(InetAddress.class)
  public static InetAddress[] getAllByName(String host) throws UnknownHostException {
    try {
      return new InetAddress[] {
        host.equals("localhost") ? InetAddress.getLoopbackAddress() : InetAddress.ofLiteral(host)
      };
    } catch (IllegalArgumentException _) {
      throw new UnknownHostException(host);
    }
  }

  @Replaces(Runtime.class)
  public static int availableProcessors(Runtime runtime) {
    return 1;
  }

  @Replaces(Runtime.class)
  public static long maxMemory(Runtime runtime) {
    return HEAP_BYTES;
  }

  @Replaces(Runtime.class)
  public static long totalMemory(Runtime runtime) {
    return HEAP_BYTES;
  }

  @Replaces(Runtime.class)
  public static long freeMemory(Runtime runtime) {
    return HEAP_BYTES;
  }

  @Replaces(ManagementFactory.class)
  public static List<MemoryPoolMXBean> getMemoryPoolMXBeans() {
    return List.of();
  }

  @Replaces(LoggerFactory.class)
  public static Logger getLogger(Class<?> type) {
    return LOG;
  }
}
