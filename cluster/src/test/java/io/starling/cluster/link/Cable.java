package io.starling.cluster.link;

import io.starling.testing.FreePorts;
import io.starling.testing.SocketAcceptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** A way to a port of this host that can be cut, pulled out or made short. */
final class Cable implements AutoCloseable {

  private final SocketAcceptor entrance;
  private final int target;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

  /** The bytes that still get through before all connections are cut. */
  private final AtomicLong left = new AtomicLong(Long.MAX_VALUE);

  private final Semaphore plugged = new Semaphore(1);
  private volatile Duration firstDelay = Duration.ZERO;

  /** The connections that are still taken, and below 0 those that were closed at once. */
  private final AtomicInteger room;

  Cable(int target) throws IOException {
    this(FreePorts.next(), target);
  }

  /** Leads from a port that is free. */
  Cable(int port, int target) throws IOException {
    this(port, target, Integer.MAX_VALUE);
  }

  /** Takes only so many connections, and closes all others at once. */
  Cable(int port, int target, int connectionsMax) throws IOException {
    this.target = target;
    this.room = new AtomicInteger(connectionsMax);
    this.entrance = SocketAcceptor.onLoopback(port, this::accepted);
  }

  int port() {
    return entrance.port();
  }

  private void accepted(Socket near) throws IOException {
    if (room.decrementAndGet() < 0) {
      near.close();
      return;
    }
    sockets.add(near);
    Socket far = new Socket(InetAddress.getLoopbackAddress(), target);
    sockets.add(far);
    near.setTcpNoDelay(true);
    far.setTcpNoDelay(true);
    Thread.startVirtualThread(() -> carry(near, far));
    Thread.startVirtualThread(() -> carry(far, near));
  }

  /** Whether more connections came than are taken. */
  boolean isFull() {
    return room.get() < 0;
  }

  /** Returns how many connections have come since the last cut. */
  int connections() {
    return sockets.size() / 2;
  }

  /** Whether all connections have ended. */
  boolean isUnused() {
    return sockets.stream().allMatch(Socket::isClosed);
  }

  private void carry(Socket from, Socket to) {
    byte[] buffer = new byte[8192];
    try (from;
        to) {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      LockSupport.parkNanos(firstDelay.toNanos());
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        plugged.acquireUninterruptibly();
        plugged.release();
        if (left.addAndGet(-read) < 0) {
          cut();
        }
        out.write(buffer, 0, read);
      }
    } catch (IOException gone) {
      // That ends the other direction, too.
    }
  }

  /** Ends all connections now; new ones can be made. */
  void cut() {
    left.set(Long.MAX_VALUE);
    sockets.forEach(Cable::close);
    sockets.clear();
  }

  /** Ends all connections when so many bytes more have come through. */
  void cutAfter(long bytes) {
    left.set(bytes);
  }

  /** Holds back the first bytes of each new connection, as a busy machine does. */
  void delayNewConnections(Duration delay) {
    firstDelay = delay;
  }

  /** Nothing gets through from now on, and nobody is told. */
  void pull() {
    plugged.acquireUninterruptibly();
  }

  void plugIn() {
    plugged.release();
  }

  private static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  @Override
  public void close() throws IOException {
    entrance.close();
    cut();
  }
}
