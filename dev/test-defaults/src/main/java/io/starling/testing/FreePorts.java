package io.starling.testing;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.jspecify.annotations.Nullable;

/**
 * Loopback ports that no other test uses, even after they are released.
 *
 * <p>A new process opens its ports seconds after a test has chosen them. Nodes also keep dialling a
 * stopped member, and would join the cluster of another test that got its port. The ports are
 * therefore below the ephemeral range, and each process takes them from a block of its own. A
 * process reserves a block by listening on the block's first port until it exits.
 */
public final class FreePorts {

  private static final int FIRST = 22_000;
  private static final int END = 32_000;
  private static final int BLOCK_SIZE = 500;

  private static @Nullable ServerSocket reservation;
  private static int offset;

  private FreePorts() {}

  public static int[] next(int count) throws IOException {
    int[] ports = new int[count];
    for (int i = 0; i < count; i++) {
      ports[i] = next();
    }
    return ports;
  }

  public static synchronized int next() throws IOException {
    if (reservation == null) {
      reservation = reserveBlock();
    }
    int first = reservation.getLocalPort() + 1;
    for (int attempt = 1; attempt < BLOCK_SIZE; attempt++) {
      try (ServerSocket probe = listen(first + offset++ % (BLOCK_SIZE - 1))) {
        return probe.getLocalPort();
      } catch (BindException _) {
        // Try the next port.
      }
    }
    throw new BindException("no free port in the block at " + (first - 1));
  }

  private static ServerSocket reserveBlock() throws IOException {
    for (int port = FIRST; port < END; port += BLOCK_SIZE) {
      try {
        return listen(port);
      } catch (BindException _) {
        // Another process has this block.
      }
    }
    throw new BindException("no free block of ports from " + FIRST + " to " + (END - 1));
  }

  private static ServerSocket listen(int port) throws IOException {
    return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
  }
}
