package io.starling.contract.partner;

import io.starling.contract.wire.Wire;
import io.starling.testing.FreePorts;
import io.starling.testing.SocketAcceptor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;

/** A TCP proxy in front of a partner. It adds TLS, and causes the failures of the network. */
final class Route implements AutoCloseable {

  /** What a protocol exchanges before the TLS handshake. */
  @FunctionalInterface
  interface Preamble {
    void exchange(Socket client) throws IOException;
  }

  private final Cell cell;
  private final int partnerPort;
  private final Preamble preamble;
  private final int port = FreePorts.next();
  private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
  private SocketAcceptor acceptor;
  private volatile Failure current = Failure.NONE;

  Route(Cell cell, int partnerPort) throws IOException {
    this(cell, partnerPort, _ -> {});
  }

  Route(Cell cell, int partnerPort, Preamble preamble) throws IOException {
    this.cell = cell;
    this.partnerPort = partnerPort;
    this.preamble = preamble;
    listen();
  }

  String address() {
    return "127.0.0.1:" + port;
  }

  /** Returns a URL whose scheme gets the suffix {@code s} if the cell uses TLS. */
  String url(String scheme) {
    return scheme + (cell.usesTls() ? "s://" : "://") + address();
  }

  Failure current() {
    return current;
  }

  /** Starts or ends a failure. Like a real server, it disconnects a user whose login is revoked. */
  void set(Failure failure) throws IOException {
    boolean hasLostBytes = current == Failure.SILENT;
    current = failure;
    if (failure == Failure.UNREACHABLE) {
      close();
    } else if (acceptor.isClosed()) {
      listen();
    } else if (hasLostBytes || failure == Failure.LOGIN_REVOKED) {
      disconnect();
    }
  }

  private void listen() throws IOException {
    acceptor =
        SocketAcceptor.onLoopback(
            port,
            client -> {
              clients.add(client);
              inBackground(() -> serve(client));
            });
  }

  private void serve(Socket plain) throws IOException {
    try (plain;
        Socket client = cell.usesTls() ? secure(plain) : plain;
        Socket partner = new Socket(InetAddress.getLoopbackAddress(), partnerPort)) {
      inBackground(() -> copy(partner, client));
      copy(client, partner);
    } finally {
      clients.remove(plain);
    }
  }

  private Socket secure(Socket client) throws IOException {
    preamble.exchange(client);
    Certificates all = cell.certificates();
    SSLContext tls = current == Failure.CERTIFICATE_NOT_TRUSTED ? all.untrusted() : all.trusted();
    return tls.getSocketFactory().createSocket(client, null, true);
  }

  private void copy(Socket from, Socket to) throws IOException {
    byte[] buffer = new byte[8192];
    for (int length; (length = from.getInputStream().read(buffer)) >= 0; ) {
      if (current != Failure.SILENT) {
        to.getOutputStream().write(buffer, 0, length);
      }
    }
    if (current != Failure.SILENT) {
      to.close();
    }
  }

  private static void inBackground(Wire.Step step) {
    Thread.startVirtualThread(
        () -> {
          try {
            step.run();
          } catch (IOException _) {
            // The socket is closed.
          }
        });
  }

  private void disconnect() throws IOException {
    for (Socket client : clients) {
      client.close();
    }
  }

  @Override
  public void close() throws IOException {
    acceptor.close();
    disconnect();
  }
}
