package io.starling.kit.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Takes an answer as it comes: a stream of events at once, any other when it is long or slow. A
 * short one comes whole, so that nobody is told the beginning of what has no end.
 *
 * <p>Threads: it is called on the loop of the request.
 */
public interface AnswerReader {

  /** Returns whether it takes an answer as it comes; all streams of events by default. */
  default boolean takes(int status, HttpHeaders headers) {
    return isEvents(headers);
  }

  /** Called when an answer begins that it takes. The request is not repeated any more. */
  void begun(int status, HttpHeaders headers);

  /**
   * Takes a piece of the body.
   *
   * @return is done, on the same loop, when the next piece may come
   */
  CompletableFuture<?> received(byte[] piece);

  /** Like {@link #received}, for a piece in a borrowed buffer. By default it is copied. */
  default CompletableFuture<?> receivedBuffer(ByteBuf piece) {
    return received(ByteBufUtil.getBytes(piece));
  }

  /** Returns how much longer to wait for the end when the time of the request is over. */
  default Duration moreTime() {
    return Duration.ZERO;
  }

  /** Returns whether an answer is a stream of events. */
  static boolean isEvents(HttpHeaders headers) {
    String type = headers.get(HttpHeaderNames.CONTENT_TYPE, "").strip();
    String events = HttpHeaderValues.TEXT_EVENT_STREAM.toString();
    return type.regionMatches(true, 0, events, 0, events.length());
  }
}
