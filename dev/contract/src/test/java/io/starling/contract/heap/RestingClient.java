package io.starling.contract.heap;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.security.GeneralSecurityException;
import java.util.zip.Deflater;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** A client that can stop anywhere in a protocol. Each character of its strings is one byte. */
final class RestingClient implements AutoCloseable {

  static final int DATA = 0;
  static final int HEADERS = 1;
  static final int END_STREAM = 1;
  static final int END_HEADERS = 4;
  private static final int SETTINGS = 4;

  private final SocketChannel channel;
  private final boolean hasTls;
  private InputStream in;
  private OutputStream out;

  RestingClient(SocketAddress address, boolean hasTls) throws IOException {
    this.hasTls = hasTls;
    this.channel = SocketChannel.open(address);
    if (address instanceof InetSocketAddress) {
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
    }
  }

  /** Completes the TLS handshake, if the listener has TLS. */
  RestingClient open(String... applicationProtocols) throws IOException {
    if (hasTls) {
      SSLSocket socket =
          (SSLSocket) tls().getSocketFactory().createSocket(channel.socket(), null, 0, false);
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setApplicationProtocols(applicationProtocols);
      parameters.setNamedGroups(new String[] {"x25519"});
      socket.setSSLParameters(parameters);
      socket.startHandshake();
      in = socket.getInputStream();
      out = socket.getOutputStream();
    } else {
      in = new BufferedInputStream(Channels.newInputStream(channel), 512);
      out = Channels.newOutputStream(channel);
    }
    return this;
  }

  /** Sends a ClientHello, and waits for the first byte of the reply. */
  void sendClientHello() throws IOException {
    SSLEngine engine = tls().createSSLEngine();
    engine.setUseClientMode(true);
    ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
    engine.wrap(ByteBuffer.allocate(0), hello);
    channel.write(hello.flip());
    channel.read(ByteBuffer.allocate(1));
  }

  /** Sends bytes without encrypting them. */
  void sendRaw(String bytes) throws IOException {
    channel.write(ISO_8859_1.encode(bytes));
  }

  RestingClient send(String bytes) throws IOException {
    out.write(bytes.getBytes(ISO_8859_1));
    return this;
  }

  /** Returns the input before a marker, and consumes the marker. */
  String readUntil(String marker) throws IOException {
    StringBuilder read = new StringBuilder();
    while (read.indexOf(marker, read.length() - marker.length()) < 0) {
      int next = in.read();
      if (next < 0) {
        throw new EOFException("expected " + marker + " after " + read);
      }
      read.append((char) next);
    }
    return read.substring(0, read.length() - marker.length());
  }

  RestingClient expect(String marker) throws IOException {
    readUntil(marker);
    return this;
  }

  RestingClient openRawSocket() throws IOException {
    return open().send(number(0x7FF10000, 4)).expect("\0\0");
  }

  RestingClient openWebSocket(String path, String protocol, String moreHeaders) throws IOException {
    String upgrade =
        """
        GET %s HTTP/1.1\r
        Host: localhost\r
        Connection: Upgrade\r
        Upgrade: websocket\r
        Sec-WebSocket-Version: 13\r
        Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r
        Sec-WebSocket-Protocol: %s\r
        %s\r
        """;
    return open()
        .send(upgrade.formatted(path, protocol, moreHeaders))
        .expect(" 101 ")
        .expect("\r\n\r\n");
  }

  /** Starts HTTP/2, and lets the node send so many bytes on each stream. */
  RestingClient openHttp2(int window) throws IOException {
    return open("h2")
        .send(
            "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
                + http2Frame(SETTINGS, 0, 0, "\0\4" + number(window, 4))
                + http2Frame(SETTINGS, 1, 0, ""))
        .expect(http2Frame(SETTINGS, 1, 0, ""));
  }

  RestingClient request(String method, String path, String body) throws IOException {
    return send(
        "%s %s HTTP/1.1\r\nHost: localhost\r\nContent-Length: %d\r\n\r\n%s"
            .formatted(method, path, body.length(), body));
  }

  static String number(int value, int bytes) {
    return new String(ByteBuffer.allocate(4).putInt(value).array(), 4 - bytes, bytes, ISO_8859_1);
  }

  static String http2Frame(int type, int flags, int stream, String payload) {
    return number(payload.length(), 3) + (char) type + (char) flags + number(stream, 4) + payload;
  }

  /** Encodes short headers, each given as a name, a space and a value. */
  static String http2Headers(String... headers) {
    StringBuilder block = new StringBuilder();
    for (String header : headers) {
      block.append('\0');
      for (String part : header.split(" ", 2)) {
        block.append((char) part.length()).append(part);
      }
    }
    return block.toString();
  }

  static String webSocketFrame(int firstByte, String payload) {
    int length = payload.length();
    String size = length < 126 ? number(0x80 | length, 1) : number(0xFE0000 | length, 3);
    return (char) firstByte + size + "\0\0\0\0" + payload;
  }

  static String compressedFrame(String text) {
    try (Deflater deflater = new Deflater(1, true)) {
      deflater.setInput(text.getBytes(ISO_8859_1));
      byte[] bytes = new byte[text.length() + 64];
      int length = deflater.deflate(bytes, 0, bytes.length, Deflater.SYNC_FLUSH);
      return webSocketFrame(0xC1, new String(bytes, 0, length - 4, ISO_8859_1));
    }
  }

  private static SSLContext tls() throws IOException {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          new KeyManager[0], InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
