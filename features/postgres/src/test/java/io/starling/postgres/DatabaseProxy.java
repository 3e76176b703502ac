package io.starling.postgres;

import io.starling.testing.SocketAcceptor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** The network between a node and a database, on loopback. */
final class DatabaseProxy implements AutoCloseable {

  private final SocketAcceptor acceptor;
  private final AtomicLong received = new AtomicLong();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private volatile long receivedMax = Long.MAX_VALUE;
  private volatile int target;

  DatabaseProxy(int target) throws IOException {
    this.target = target;
    acceptor = SocketAcceptor.onLoopback(0, this::accepted);
  }

  String address() {
    return "127.0.0.1:" + acceptor.port();
  }

  String url(String user) {
    return "postgresql://" + user + "@" + address() + "/postgres";
  }

  /** Like a DNS change, this affects only new connections. */
  void moveTo(int port) {
    target = port;
  }

  /** Returns the number of bytes that the database has sent. */
  long received() {
    return received.get();
  }

  /** Stops reading from the database after more bytes, as a frozen process does. */
  void freezeAfter(long bytes) {
    receivedMax = received() + bytes;
  }

  boolean isFrozen() {
    return received() > receivedMax;
  }

  private void accepted(Socket node) throws IOException {
    Socket database = new Socket(InetAddress.getLoopbackAddress(), target);
    Thread.startVirtualThread(() -> copy(node, database, new AtomicLong()));
    Thread.startVirtualThread(() -> copy(database, node, received));
  }

  private void copy(Socket from, Socket to, AtomicLong total) {
    byte[] buffer = new byte[8192];
    try (from;
        to) {
      to.setTcpNoDelay(true);
      for (int count; !isFrozen() && (count = from.getInputStream().read(buffer)) > 0; ) {
        total.addAndGet(count);
        to.getOutputStream().write(buffer, 0, count);
      }
      if (isFrozen()) {
        closed.join();
      }
    } catch (IOException _) {
      // One side has disconnected.
    }
  }

  @Override
  public void close() throws IOException {
    closed.complete(null);
    acceptor.close();
  }
}
