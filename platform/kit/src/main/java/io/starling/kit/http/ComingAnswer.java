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
 * An answer whose body is coming. It is gathered, or goes on to its reader piece by piece.
 *
 * <p>Threads: confined to its loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Whoever waits hears of it otherwise.
final class ComingAnswer {

  /** The longest answer that is gathered though it has a reader. */
  private static final int SHORT = 64 << 10;

  /** How long one of unknown length is gathered that has a reader. */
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
   * Makes one of which only the head has come.
   *
   * @param reader takes it as it comes; null when it is wanted whole
   * @param wholeMax how long it may be when it is gathered
   * @param passedOn is run when its reader gets the beginning
   * @throws TooLongFrameException when it is longer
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

  /** Returns whether its reader has it, be it in part. */
  boolean isPassedOn() {
    return isPassedOn;
  }

  /**
   * Adds a piece of the body.
   *
   * @throws TooLongFrameException when that is too much to be gathered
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

  /** Nothing more is there for now: the reader gets what has come, unless the rest comes soon. */
  void pause() {
    if (reader != null && length < 0 && !isPassedOn && late == null) {
      late = channel.eventLoop().schedule(() -> passOn(reader), SOON_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void passOn(AnswerReader to) {
    if (isPassedOn) { // It has become long before it was late.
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

  /** Reads on when the reader is done with a piece. */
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

  /** Nothing more comes. Returns what its reader has not got: all of it, or nothing. */
  byte[] end() {
    hasEnded = true;
    if (late != null) {
      late.cancel(false);
    }
    channel.config().setAutoRead(true);
    return ByteBufUtil.getBytes(gathered);
  }
}
