package io.starling.node.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** A way to a port of this machine that can be cut. */
public final class CutLine implements AutoCloseable {

  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final Queue<Socket> ends = new ConcurrentLinkedQueue<>();
  private final int port;

  public CutLine(int port) throws IOException {
    this.port = port;
    Thread.startVirtualThread(this::accept);
  }

  public int port() {
    return server.getLocalPort();
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        Socket client = server.accept();
        ends.add(client);
        Socket router = new Socket(InetAddress.getLoopbackAddress(), port);
        ends.add(router);
        Thread.startVirtualThread(() -> copy(client, router));
        Thread.startVirtualThread(() -> copy(router, client));
      } catch (IOException cut) {
        return;
      }
    }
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
      server.close();
      for (Socket end : ends) {
        end.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
