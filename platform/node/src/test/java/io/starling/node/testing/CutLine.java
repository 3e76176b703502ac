package io.starling.node.testing;

import io.starling.testing.SocketAcceptor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** A way to a port of this machine that can be cut. */
public final class CutLine implements AutoCloseable {

  private final SocketAcceptor acceptor;
  private final Queue<Socket> ends = new ConcurrentLinkedQueue<>();
  private final int port;

  public CutLine(int port) throws IOException {
    this.port = port;
    acceptor = SocketAcceptor.onLoopback(0, this::accepted);
  }

  public int port() {
    return acceptor.port();
  }

  private void accepted(Socket client) throws IOException {
    ends.add(client);
    Socket router = new Socket(InetAddress.getLoopbackAddress(), port);
    ends.add(router);
    Thread.startVirtualThread(() -> copy(client, router));
    Thread.startVirtualThread(() -> copy(router, client));
  }

  private static void copy(Socket from, Socket to) {
    try (from;
        to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException cut) {
      // The other end learns of it.
    }
  }

  @Override
  public void close() {
    cut();
  }

  /** Cuts all connections, and takes no more. */
  public void cut() {
    try {
      acceptor.close();
      for (Socket end : ends) {
        end.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
