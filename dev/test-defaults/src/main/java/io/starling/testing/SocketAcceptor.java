package io.starling.testing;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/**
 * Accepts the connections of a test's proxy or mock server, and refuses them once it is closed.
 *
 * <p>{@link ServerSocket#close} alone does not guarantee that. The port stays open until the thread
 * in {@code accept} wakes up, and that thread can still accept one connection.
 */
public final class SocketAcceptor implements Closeable {

  /** Takes over a connection. It runs on the accepting thread, so it must not wait for a peer. */
  @FunctionalInterface
  public interface Handler {

    /** If this method fails, the connection is closed, and later ones are still accepted. */
    void accepted(Socket connection) throws IOException;
  }

  private static final int BACKLOG = 1000;

  private final ServerSocket server;
  private final Thread thread;

  /** Accepts connections on a bound socket, and owns it from now on. */
  public SocketAcceptor(ServerSocket server, Handler handler) {
    this.server = server;
    this.thread = Thread.startVirtualThread(() -> acceptAll(server, handler));
  }

  /** Listens on a loopback port. The port 0 selects any free one. */
  public static SocketAcceptor onLoopback(int port, Handler handler) throws IOException {
    return new SocketAcceptor(
        new ServerSocket(port, BACKLOG, InetAddress.getLoopbackAddress()), handler);
  }

  private static void acceptAll(ServerSocket server, Handler handler) {
    try {
      while (true) {
        Socket connection = server.accept();
        try {
          handler.accepted(connection);
        } catch (IOException _) {
          connection.close();
        }
      }
    } catch (IOException _) {
      // The server socket is closed.
    }
  }

  public int port() {
    return server.getLocalPort();
  }

  public boolean isClosed() {
    return server.isClosed();
  }

  /** Returns when the port is free and the handler has finished. Connections stay open. */
  @Override
  public void close() throws IOException {
    server.close();
    try {
      thread.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while closing port " + port());
    }
  }
}
