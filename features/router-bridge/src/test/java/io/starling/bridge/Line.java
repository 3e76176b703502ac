package io.starling.bridge;

import io.starling.testing.SocketAcceptor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;

/** A line to a router that can be cut, and that can come back. */
final class Line implements AutoCloseable {

  private final SocketAcceptor acceptor;
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final AtomicLong uplinkBytes = new AtomicLong();
  private final int port;
  private volatile boolean isCut;
  private volatile boolean isUplinkStalled;

  /** Makes a line to an address like {@code 127.0.0.1:80}. */
  Line(String router) throws IOException {
    port = Integer.parseInt(router.substring(router.indexOf(':') + 1));
    acceptor = SocketAcceptor.onLoopback(0, this::accepted);
  }

  String url() {
    return "ws://127.0.0.1:" + acceptor.port() + "/ws";
  }

  /** Ends all connections, and those that come. */
  void cut() {
    isCut = true;
    sockets.forEach(Line::end);
  }

  /** Discards what clients send from now on, while the router's data still arrives. */
  void stallUplink() {
    isUplinkStalled = true;
  }

  void mend() {
    isCut = false;
  }

  /** Returns how many bytes clients have sent. */
  long uplinkBytes() {
    return uplinkBytes.get();
  }

  private boolean passesUplink(int bytes) {
    uplinkBytes.addAndGet(bytes);
    return !isUplinkStalled;
  }

  private void accepted(Socket client) throws IOException {
    sockets.add(client);
    if (isCut) {
      end(client);
    } else {
      Socket router = new Socket(InetAddress.getLoopbackAddress(), port);
      sockets.add(router);
      Thread.startVirtualThread(() -> pump(client, router, this::passesUplink));
      Thread.startVirtualThread(() -> pump(router, client, _ -> true));
    }
  }

  private static void pump(Socket from, Socket to, IntPredicate passes) {
    try (from;
        to) {
      byte[] buffer = new byte[8192];
      for (int length; (length = from.getInputStream().read(buffer)) >= 0; ) {
        if (passes.test(length)) {
          to.getOutputStream().write(buffer, 0, length);
        }
      }
    } catch (IOException cut) {
      // So is the other direction.
    }
  }

  private static void end(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() throws IOException {
    acceptor.close();
    cut();
  }
}
