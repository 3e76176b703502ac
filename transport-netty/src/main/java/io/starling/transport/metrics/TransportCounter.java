package io.starling.transport.metrics;

import io.netty.channel.unix.Errors.NativeIoException;

/** What the transport counts, per loop; {@code docs/metrics.md} says what each means. */
public enum TransportCounter {
  /** Connections accepted. */
  CONNECTIONS_ACCEPTED,
  /** Connections gone. */
  CONNECTIONS_CLOSED,
  /** Connections refused because there are too many in all. */
  CONNECTIONS_REFUSED_TOTAL,
  /** Connections refused because there are too many from one address. */
  CONNECTIONS_REFUSED_ADDRESS,
  /** Connections without a session or a request that were closed to free their memory. */
  CONNECTIONS_EVICTED_UNUSED,
  /** Other connections that were closed to free their memory. */
  CONNECTIONS_EVICTED_IN_USE,
  /** Times that accepting paused because connections came faster than the accept rate. */
  ACCEPTS_PAUSED,
  /** Octets read from clients, before decryption is undone: as frames have them. */
  BYTES_IN,
  /** Octets handed to the network, as frames have them. */
  BYTES_OUT,
  /** WAMP messages received. */
  FRAMES_IN,
  /** WAMP messages sent. */
  FRAMES_OUT,
  /** Writes to the network, each of all that one batch made for one connection. */
  FLUSHES,
  /** Inflaters made for WebSocket clients that carry their window from message to message. */
  INFLATERS_OPENED,
  /** Inflaters of such clients that ended with their connections. */
  INFLATERS_CLOSED,
  /** Offers of compression that were declined for lack of memory. */
  INFLATERS_REFUSED,
  /** Rawsocket handshakes refused. */
  HANDSHAKES_REFUSED_RAWSOCKET,
  /** WebSocket upgrades refused. */
  HANDSHAKES_REFUSED_WEBSOCKET,
  /** HTTP transports whose opening was refused. */
  HANDSHAKES_REFUSED_HTTP_TRANSPORT,
  /** Connections closed because the handshake took too long. */
  HANDSHAKES_TIMED_OUT,
  /** TLS handshakes that failed. */
  HANDSHAKES_FAILED_TLS,
  /** PROXY protocol headers that were missing, malformed or from an untrusted address. */
  HANDSHAKES_FAILED_PROXY,
  /** Connections closed because the client broke the framing. */
  FRAMING_VIOLATIONS,
  /** Connections closed because a message was longer than the limit. */
  MESSAGES_TOO_LONG,
  /** Clients refused because there was no room for the rest of their message. */
  UNFINISHED_REFUSED,
  /** Times that a client waited for room for the rest of its message. */
  UNFINISHED_DELAYED,
  /** Connections closed because a message that had begun did not go on. */
  UNFINISHED_STALLED,
  /** Connections closed because pings stayed unanswered, or the kernel has given the peer up. */
  DEAD_PEERS,
  /** Connections closed because a client kept asking and did not read. */
  UNREAD_REPLIES,
  /** Connections that ended before the node had handled all input that it had read. */
  HELD_INPUT_DISCARDED,
  /** Connections cut because the client did not take part in closing them. */
  CLOSES_FORCED,
  /** Connections that ended with an I/O error. */
  IO_ERRORS,
  /** Connections closed because the transport failed: bugs. */
  INTERNAL_ERRORS,
  /** HTTP transports opened: long-poll and event streams. */
  HTTP_TRANSPORTS_OPENED,
  /** HTTP transports that have ended. */
  HTTP_TRANSPORTS_CLOSED,
  /** HTTP transports that ended because the client did not ask for messages any more. */
  HTTP_TRANSPORTS_EXPIRED,
  /** HTTP transports refused because there are too many from one address. */
  HTTP_TRANSPORTS_REFUSED_ADDRESS,
  /** Requests of HTTP transports refused: unknown ones, foreign origins, events that are gone. */
  HTTP_TRANSPORT_REQUESTS_REFUSED,
  /** Requests refused, or not taken for their user's, because a foreign web page made them. */
  HTTP_PAGES_REFUSED,
  /** Connections that speak HTTP/2. */
  HTTP2_CONNECTIONS,
  /** WebSockets opened on streams of HTTP/2. */
  HTTP2_WEBSOCKETS_OPENED,
  /** Streams of HTTP/2 gone that were, or should have been, WebSockets. */
  HTTP2_WEBSOCKETS_CLOSED,
  /** HTTP requests served. */
  HTTP_REQUESTS;

  /** {@code ETIMEDOUT}: the kernel has given a peer up. The text depends on the locale. */
  private static final int TIMED_OUT = -110;

  /** Returns the one that counts a connection that has ended with an error. */
  public static TransportCounter of(Throwable error) {
    return error instanceof NativeIoException known && known.expectedErr() == TIMED_OUT
        ? DEAD_PEERS
        : IO_ERRORS;
  }
}
