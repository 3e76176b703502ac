package io.starling.transport.link;

import java.util.Iterator;
import java.util.Map;

/**
 * The bytes that Netty, the JDK and native libraries keep for the parts of a connection, on the
 * heap and outside it. {@code ConnectionMemoryIT} compares them with a real process.
 */
public final class ConnectionCosts {

  /** A channel with its pipeline and link; or a long-poll or event stream transport. */
  public static final int CONNECTION = 2 << 10;

  /** What a login adds to its connection. */
  public static final int SESSION = 1 << 10;

  /** A TLS engine with its keys. */
  public static final int TLS = 7 << 10;

  /** The further state of a TLS engine until its handshake is complete. */
  public static final int TLS_HANDSHAKE = 6 << 10;

  /** A parsed certificate. */
  public static final int CLIENT_CERTIFICATE = 4 << 10;

  /** The handlers that decode and serve HTTP requests. */
  public static final int HTTP = 2 << 10;

  /** An HTTP/2 codec with its header tables. */
  public static final int HTTP2 = 12 << 10;

  /** A parsed header, without its text. */
  public static final int HEADER = 128;

  /** A write in a queue, with the head of a response but without content. */
  public static final int QUEUED_WRITE = 1 << 10;

  /** A received HTTP/2 frame in a queue, without its content. */
  public static final int QUEUED_FRAME = 128;

  /** The state and the window of zlib. */
  public static final int INFLATER = 40 << 10;

  private ConnectionCosts() {}

  /** Returns the bytes of parsed headers. */
  public static int ofHeaders(
      Iterator<? extends Map.Entry<? extends CharSequence, ? extends CharSequence>> headers) {
    int bytes = 0;
    while (headers.hasNext()) {
      var header = headers.next();
      bytes += HEADER + header.getKey().length() + header.getValue().length();
    }
    return bytes;
  }
}
