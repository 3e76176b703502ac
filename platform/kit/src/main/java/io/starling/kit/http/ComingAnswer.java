package io.starling.kit.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.util.concurrent.Future;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A response whose body is still arriving. The body is buffered, or streamed to a reader.
 *
 * <p>Threads: confined to its loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Failures are reported another way.
final class ComingAnswer {

  /** The most bytes that are buffered if there is a reader. */
  private static final int SHORT = 64 << 10;

  /** How long a body of unknown length is buffered if there is a reader. */
  private static final long SOON_MILLIS = 100;

  private final HttpResponse head;
  private final @Nullable AnswerReader reader;
  private final Channel channel;
  private final Runnable passedOn;
  private final long length;
  private final int gatheredMax;
  private final ByteBuf gathered = Unpooled.buffer();
  private boolean isPassedOn;
  private boolean hasEnded;
  private int waiting;
  private @Nullable Future<?> late;

  /**
   * Starts a response from its headers.
   *
   * @param reader receives the streamed body; null to buffer all of it
   * @param wholeMax the size limit without a reader, in bytes
   * @param passedOn runs when streaming starts
   * @throws TooLongFrameException if the declared length exceeds the limit
   */
  ComingAnswer(
      HttpResponse head,
      @Nullable AnswerReader reader,
      int wholeMax,
      Channel channel,
      Runnable passedOn) {
    this.head = head;
    this.reader = reader;
    this.channel = channel;
    this.passedOn = passedOn;
    this.length = HttpUtil.getContentLength(head, -1L);
    this.gatheredMax = reader == null ? wholeMax : SHORT;
    if (reader != null && AnswerReader.isEvents(head.headers())) {
      passOn(reader);
    } else {
      makeRoom(length);
    }
  }

  HttpResponse head() {
    return head;
  }

  /** Returns whether streaming has started. */
  boolean isPassedOn() {
    return isPassedOn;
  }

  /**
   * Adds a chunk of the body.
   *
   * @throws TooLongFrameException if the buffer limit is exceeded
   */
  void add(ByteBuf piece) {
    makeRoom((long) gathered.readableBytes() + piece.readableBytes());
    if (!isPassedOn || reader == null) {
      gathered.writeBytes(piece);
    } else if (piece.isReadable()) {
      await(reader.receivedBuffer(piece));
    }
  }

  private void makeRoom(long size) {
    if (isPassedOn || size <= gatheredMax) {
      return;
    }
    if (reader == null) {
      throw new TooLongFrameException("longer than " + gatheredMax);
    }
    passOn(reader);
  }

  /** Called at the end of a read. Starts streaming unless the rest of the body arrives soon. */
  void pause() {
    if (reader != null && length < 0 && !isPassedOn && late == null) {
      late = channel.eventLoop().schedule(() -> passOn(reader), SOON_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void passOn(AnswerReader to) {
    if (isPassedOn) { // The size limit was reached before the timer fired.
      return;
    }
    isPassedOn = true;
    passedOn.run();
    to.begun(head.status().code(), head.headers());
    if (gathered.isReadable()) {
      await(to.received(ByteBufUtil.getBytes(gathered)));
    }
    gathered.clear().capacity(0);
  }

  /** Stops reading until the reader has processed a chunk. */
  private void await(CompletableFuture<?> taken) {
    if (taken.isDone()) {
      return;
    }
    waiting++;
    channel.config().setAutoRead(false);
    taken.whenComplete(
        (_, _) -> {
          waiting--;
          if (waiting == 0 && !hasEnded) {
            channel.config().setAutoRead(true);
          }
        });
  }

  /** Ends the response. Returns the buffered body, which is empty if it was streamed. */
  byte[] end() {
    hasEnded = true;
    if (late != null) {
      late.cancel(false);
    }
    channel.config().setAutoRead(true);
    return ByteBufUtil.getBytes(gathered);
  }
}
