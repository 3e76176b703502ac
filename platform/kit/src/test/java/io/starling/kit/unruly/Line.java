package io.starling.kit.unruly;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A connection of a client.
 *
 * <p>Threads: one reads; any may send or close.
 */
public final class Line implements AutoCloseable {

  private final Socket socket;
  private final InputStream in;
  private final OutputStream out;
  private final Consumer<Asked> asked;
  private int bodyLeft;

  Line(Socket socket, Consumer<Asked> asked) throws IOException {
    socket.setTcpNoDelay(true);
    this.socket = socket;
    this.in = new BufferedInputStream(socket.getInputStream());
    this.out = socket.getOutputStream();
    this.asked = asked;
  }

  /**
   * Waits for the next request.
   *
   * @return null when the client has closed the connection
   */
  public Asked next() throws IOException {
    Asked head = read();
    if (head == null) {
      return null;
    }
    byte[] body = in.readNBytes(bodyLeft);
    if (body.length < bodyLeft) {
      throw new EOFException("the client has sent a part of its request");
    }
    bodyLeft = 0;
    return told(new Asked(head.method(), head.target(), head.headers(), new String(body, UTF_8)));
  }

  /** Waits for the head of the next request alone. */
  public Asked head() throws IOException {
    Asked head = read();
    return head == null ? null : told(head);
  }

  private Asked told(Asked request) {
    asked.accept(request);
    return request;
  }

  private Asked read() throws IOException {
    in.skipNBytes(bodyLeft); // Of the last request.
    bodyLeft = 0;
    String first = readLine();
    if (first == null) {
      return null;
    }
    String[] words = first.split(" ", -1);
    Map<String, String> headers = new HashMap<>();
    for (String line = readLine(); line != null && !line.isEmpty(); line = readLine()) {
      int colon = line.indexOf(':');
      headers.put(
          line.substring(0, colon).toLowerCase(Locale.ROOT), line.substring(colon + 1).strip());
    }
    Asked head = new Asked(words[0], words[1], headers, "");
    bodyLeft = head.bodyLength();
    return head;
  }

  /** Reads a line; null when there is none. */
  private String readLine() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int octet = in.read(); octet != '\n'; octet = in.read()) {
      if (octet < 0) {
        return null;
      }
      line.append((char) octet);
    }
    return line.toString().stripTrailing();
  }

  /** Sends something, at once and in one piece. */
  public void send(String text) throws IOException {
    out.write(text.getBytes(UTF_8));
  }

  /** Sends something octet by octet. */
  public void drip(String text) throws IOException {
    for (byte octet : text.getBytes(UTF_8)) {
      out.write(octet);
    }
  }

  /** Sends something again and again, until the client closes the connection. */
  public void sendForEver(String text) throws IOException {
    while (true) {
      send(text);
    }
  }

  /** Says nothing until the client closes the connection. */
  public void awaitEnd() throws IOException {
    in.transferTo(OutputStream.nullOutputStream());
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
