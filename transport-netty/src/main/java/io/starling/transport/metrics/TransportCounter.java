package io.starling.transport.metrics;

import io.netty.channel.unix.Errors.NativeIoException;

/** What the transport counts, per loop; {@code docs/metrics.md} says what each means. */
public enum TransportCounter {
  /** Connections accepted. */
  CONNECTIONS_ACCEPTED,
  /** Connections closed. */
  CONNECTIONS_CLOSED,
  /** Connections refused at the total limit. */
  CONNECTIONS_REFUSED_TOTAL,
  /** Connections refused at the per-address limit. */
  CONNECTIONS_REFUSED_ADDRESS,
  /** Connections without a session or a request that were closed to free their memory. */
  CONNECTIONS_EVICTED_UNUSED,
  /** Other connections that were closed to free their memory. */
  CONNECTIONS_EVICTED_IN_USE,
  /** Times that accepting paused because connections came faster than the accept rate. */
  ACCEPTS_PAUSED,
  /** Bytes of frames read from clients, without TLS overhead. */
  BYTES_IN,
  /** Bytes of frames written to clients, without TLS overhead. */
  BYTES_OUT,
  /** WAMP messages received. */
  FRAMES_IN,
  /** WAMP messages sent. */
  FRAMES_OUT,
  /** Socket writes. Each carries one batch's output for one connection. */
  FLUSHES,
  /** Inflaters created for WebSocket clients that use context takeover. */
  INFLATERS_OPENED,
  /** Inflaters released when their connections closed. */
  INFLATERS_CLOSED,
  /** Compression offers declined for lack of memory. */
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
  /** Connections closed because a partly received message stalled. */
  UNFINISHED_STALLED,
  /** Connections closed after unanswered pings or a TCP timeout. */
  DEAD_PEERS,
  /** Connections closed because a client kept sending requests without reading the replies. */
  UNREAD_REPLIES,
  /** Connections that ended before the node had handled all input that it had read. */
  HELD_INPUT_DISCARDED,
  /** Connections closed by force because the client did not complete the closing handshake. */
  CLOSES_FORCED,
  /** Connections that ended with an I/O error. */
  IO_ERRORS,
  /** Connections closed because the transport failed: bugs. */
  INTERNAL_ERRORS,
  /** HTTP transports opened: long-poll and event streams. */
  HTTP_TRANSPORTS_OPENED,
  /** HTTP transports that have ended. */
  HTTP_TRANSPORTS_CLOSED,
  /** HTTP transports that expired because the client stopped fetching messages. */
  HTTP_TRANSPORTS_EXPIRED,
  /** HTTP transports refused because there are too many from one address. */
  HTTP_TRANSPORTS_REFUSED_ADDRESS,
  /** HTTP transport requests refused: unknown transport, foreign origin or expired events. */
  HTTP_TRANSPORT_REQUESTS_REFUSED,
  /** Requests from a foreign web page that were refused, or whose login was ignored. */
  HTTP_PAGES_REFUSED,
  /** HTTP/2 connections. */
  HTTP2_CONNECTIONS,
  /** WebSockets opened on HTTP/2 streams. */
  HTTP2_WEBSOCKETS_OPENED,
  /** Closed HTTP/2 streams that had requested a WebSocket, successfully or not. */
  HTTP2_WEBSOCKETS_CLOSED,
  /** HTTP requests served. */
  HTTP_REQUESTS;

  /** {@code ETIMEDOUT}. The error's text depends on the locale, so the number is compared. */
  private static final int TIMED_OUT = -110;

  /** Returns the counter for a connection that ended with this error. */
  public static TransportCounter of(Throwable error) {
    return error instanceof NativeIoException known && known.expectedErr() == TIMED_OUT
        ? DEAD_PEERS
        : IO_ERRORS;
  }
}
