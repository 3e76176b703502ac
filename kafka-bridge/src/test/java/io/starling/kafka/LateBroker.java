package io.starling.kafka;

import io.starling.testing.FreePorts;
import io.starling.testing.SocketAcceptor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;

/**
 * An address at which nobody answers until a test says so, and the shared broker then. Clients ask
 * there first, and so see a broker that starts.
 */
final class LateBroker implements AutoCloseable {

  private final int port;
  private SocketAcceptor acceptor;

  LateBroker() throws IOException {
    port = FreePorts.next();
  }

  String address() {
    return "127.0.0.1:" + port;
  }

  void start() {
    String broker = TestBroker.shared().address();
    int brokerPort = Integer.parseInt(broker.substring(broker.indexOf(':') + 1));
    try {
      acceptor = SocketAcceptor.onLoopback(port, client -> connect(client, brokerPort));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void connect(Socket client, int brokerPort) throws IOException {
    Socket broker = new Socket(InetAddress.getLoopbackAddress(), brokerPort);
    Thread.startVirtualThread(() -> pass(client, broker));
    Thread.startVirtualThread(() -> pass(broker, client));
  }

  private static void pass(Socket from, Socket to) {
    try (from;
        to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException _) {
      // One of them is gone; the other goes with it.
    }
  }

  @Override
  public void close() throws IOException {
    if (acceptor != null) {
      acceptor.close();
    }
  }
}
