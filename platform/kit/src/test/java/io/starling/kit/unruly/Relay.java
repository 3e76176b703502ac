package io.starling.kit.unruly;

import io.starling.testing.SocketAcceptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ServerSocketFactory;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;

/**
 * Somebody in between: takes connections, makes one of its own to the router for each, and hands on
 * what comes by either, unchanged.
 */
public final class Relay implements AutoCloseable {

  private final SocketFactory toRouter;
  private final SocketAcceptor acceptor;
  private final int routerPort;
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Void> held = new CompletableFuture<>();
  private final CompletableFuture<Void> released = new CompletableFuture<>();
  private final AtomicLong left = new AtomicLong(Long.MAX_VALUE);
  private volatile boolean isCut;

  private Relay(ServerSocketFactory toClients, SocketFactory toRouter, int routerPort)
      throws IOException {
    this.toRouter = toRouter;
    this.routerPort = routerPort;
    ServerSocket server = toClients.createServerSocket(0, 50, InetAddress.getLoopbackAddress());
    acceptor = new SocketAcceptor(server, this::accepted);
  }

  /** One that cannot read TLS. */
  public static Relay ofBytes(int routerPort) throws IOException {
    return new Relay(ServerSocketFactory.getDefault(), SocketFactory.getDefault(), routerPort);
  }

  /**
   * One that is an end of two TLS connections.
   *
   * @param context has the certificate that clients are shown, and trusts the router
   */
  public static Relay ofTls(SSLContext context, int routerPort) throws IOException {
    return new Relay(context.getServerSocketFactory(), context.getSocketFactory(), routerPort);
  }

  /** Where clients connect. */
  public int port() {
    return acceptor.port();
  }

  private void accepted(Socket client) throws IOException {
    if (isCut) {
      client.close();
      return;
    }
    Socket router = toRouter.createSocket(InetAddress.getLoopbackAddress(), routerPort);
    sockets.add(client);
    sockets.add(router);
    Thread.startVirtualThread(() -> pump(client, router, false));
    Thread.startVirtualThread(() -> pump(router, client, true));
  }

  private void pump(Socket from, Socket to, boolean isFromRouter) {
    try (from;
        to) {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      byte[] buffer = new byte[8192];
      for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
        if (isFromRouter && left.addAndGet(-length) < 0) {
          held.complete(null);
          released.join();
        }
        out.write(buffer, 0, length);
        out.flush();
      }
    } catch (IOException _) {
      // One of them is gone; the other goes with it.
    }
  }

  /**
   * Hands on only so many more bytes of the router until it is {@linkplain #release released}.
   *
   * @return completes when there are no more
   */
  public CompletableFuture<Void> holdAfter(long bytes) {
    left.set(bytes);
    return held;
  }

  /** Hands on all again, for good. */
  public void release() {
    left.set(Long.MAX_VALUE);
    released.complete(null);
  }

  /** Breaks the connections that there are. */
  public void drop() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    sockets.clear();
  }

  /** Breaks the connections that there are, and lets no others through until it is mended. */
  public void cut() throws IOException {
    isCut = true;
    drop();
  }

  /** Lets connections through again. */
  public void mend() {
    isCut = false;
  }

  @Override
  public void close() throws IOException {
    release();
    acceptor.close();
    drop();
  }
}
