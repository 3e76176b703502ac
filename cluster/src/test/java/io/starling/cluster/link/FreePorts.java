package io.starling.cluster.link;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Loopback ports for tests that need an address before anything listens on it.
 *
 * <p>The ports are below the ephemeral range. The system would otherwise give a released port to
 * the next socket of any process.
 */
final class FreePorts {
  private static final int FIRST = 12_000;
  private static final int COUNT = 8_000;

  /** Starts at random, so that concurrent builds use different ports. */
  private static int offset = ThreadLocalRandom.current().nextInt(COUNT);

  private FreePorts() {}

  static int[] next(int count) throws IOException {
    int[] ports = new int[count];
    for (int i = 0; i < count; i++) {
      ports[i] = next();
    }
    return ports;
  }

  static synchronized int next() throws IOException {
    for (int attempt = 0; attempt < COUNT; attempt++) {
      int port = FIRST + offset++ % COUNT;
      try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        return port;
      } catch (BindException _) {
        // Try the next port.
      }
    }
    throw new BindException("no free port from " + FIRST + " to " + (FIRST + COUNT - 1));
  }
}
