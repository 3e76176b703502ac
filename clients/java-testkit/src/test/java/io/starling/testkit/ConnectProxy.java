package io.starling.testkit;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.testing.SocketAcceptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** An HTTP proxy that knows one user and CONNECT, and that can go silent. */
final class ConnectProxy implements AutoCloseable {

  private static final String LOGIN = "Basic cGxhbnQ6c2VjcmV0OjE="; // plant:secret:1

  private final SocketAcceptor acceptor;
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private volatile boolean isSilent;

  ConnectProxy() throws IOException {
    acceptor = SocketAcceptor.onLoopback(0, this::accepted);
  }

  String url(String login) {
    return "http://" + login + "127.0.0.1:" + acceptor.port();
  }

  /** Returns the first lines of what it was asked. */
  List<String> requests() {
    return requests;
  }

  /** Swallows whatever comes from now on. */
  void fallSilent() {
    isSilent = true;
  }

  private void accepted(Socket client) {
    sockets.add(client);
    Thread.ofVirtual().start(() -> serve(client));
  }

  private void serve(Socket client) {
    try (client) {
      StringBuilder request = new StringBuilder();
      while (request.indexOf("\r\n\r\n") < 0) {
        request.append((char) client.getInputStream().read());
      }
      List<String> lines = request.toString().lines().toList();
      requests.add(lines.getFirst());
      if (!lines.contains("proxy-authorization: " + LOGIN)) {
        answer(client, "407 Proxy Authentication Required");
        return;
      }
      int port = Integer.parseInt(lines.getFirst().replaceAll(".*:(\\d+) .*", "$1"));
      try (Socket router = new Socket(InetAddress.getLoopbackAddress(), port)) {
        sockets.add(router);
        answer(client, "200 Connection established");
        Thread.ofVirtual().start(() -> pump(router, client));
        pump(client, router);
      }
    } catch (IOException e) {
      // One end has gone.
    }
  }

  private static void answer(Socket client, String status) throws IOException {
    client
        .getOutputStream()
        .write(("HTTP/1.1 " + status + "\r\nVia: test\r\n\r\n").getBytes(US_ASCII));
  }

  private void pump(Socket from, Socket to) {
    byte[] bytes = new byte[4096];
    try {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      for (int read = in.read(bytes); read > 0; read = in.read(bytes)) {
        if (!isSilent) {
          out.write(bytes, 0, read);
        }
      }
      to.close();
    } catch (IOException e) {
      // One end has gone.
    }
  }

  @Override
  public void close() throws IOException {
    acceptor.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
