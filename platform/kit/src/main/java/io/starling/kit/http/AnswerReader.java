package io.starling.kit.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Receives a streamed response. An event stream is passed on immediately, and any other response
 * only if it is large or slow. A short response is buffered, so that the caller never sees a
 * truncated one.
 *
 * <p>Threads: called on the request's loop.
 */
public interface AnswerReader {

  /** Returns whether a response may be streamed; by default, only event streams. */
  default boolean takes(int status, HttpHeaders headers) {
    return isEvents(headers);
  }

  /** Called when streaming starts. The request is no longer retried. */
  void begun(int status, HttpHeaders headers);

  /**
   * Receives a chunk of the body.
   *
   * @return completes, on the same loop, when the reader can take the next chunk
   */
  CompletableFuture<?> received(byte[] piece);

  /** Like {@link #received}, for a chunk in a borrowed buffer. The default copies it. */
  default CompletableFuture<?> receivedBuffer(ByteBuf piece) {
    return received(ByteBufUtil.getBytes(piece));
  }

  /** Returns how much longer to wait when the request's timeout expires. */
  default Duration moreTime() {
    return Duration.ZERO;
  }

  /** Returns whether a response is a server-sent event stream. */
  static boolean isEvents(HttpHeaders headers) {
    String type = headers.get(HttpHeaderNames.CONTENT_TYPE, "").strip();
    String events = HttpHeaderValues.TEXT_EVENT_STREAM.toString();
    return type.regionMatches(true, 0, events, 0, events.length());
  }
}
