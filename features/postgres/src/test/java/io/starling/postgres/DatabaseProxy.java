package io.starling.postgres;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** The network between a node and a database, on loopback. */
final class DatabaseProxy implements AutoCloseable {

  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final AtomicLong received = new AtomicLong();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private volatile long receivedMax = Long.MAX_VALUE;
  private volatile int target;

  DatabaseProxy(int target) throws IOException {
    this.target = target;
    Thread.startVirtualThread(this::accept);
  }

  String address() {
    return "127.0.0.1:" + listener.getLocalPort();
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

  private void accept() {
    while (!listener.isClosed()) {
      try {
        Socket node = listener.accept();
        Socket database = new Socket(InetAddress.getLoopbackAddress(), target);
        Thread.startVirtualThread(() -> copy(node, database, new AtomicLong()));
        Thread.startVirtualThread(() -> copy(database, node, received));
      } catch (IOException _) {
        // The listener is closed, or the database has stopped.
      }
    }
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
    listener.close();
  }
}
