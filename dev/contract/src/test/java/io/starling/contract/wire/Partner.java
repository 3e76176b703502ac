package io.starling.contract.wire;

import io.starling.testing.SocketAcceptor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/** A server on loopback that the node connects to. It stands for a broker, router or service. */
public final class Partner implements AutoCloseable {

  /** Serves one connection. */
  @FunctionalInterface
  public interface Conversation {
    void hold(Wire wire) throws IOException;
  }

  private final SocketAcceptor acceptor;

  public Partner(Conversation conversation) {
    try {
      ServerSocket server = new ServerSocket();
      server.setReceiveBufferSize(Wire.RECEIVE_BUFFER);
      server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1000);
      acceptor = new SocketAcceptor(server, socket -> start(conversation, new Wire(socket)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void start(Conversation conversation, Wire wire) {
    Thread.startVirtualThread(
        () -> {
          try (wire) {
            conversation.hold(wire);
          } catch (IOException _) {
            // The node has closed the connection.
          }
        });
  }

  public int port() {
    return acceptor.port();
  }

  public String address() {
    return "127.0.0.1:" + port();
  }

  @Override
  public void close() {
    try {
      acceptor.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
