package io.starling.gateway.api;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.starling.documents.expression.Context;
import io.starling.documents.expression.ExpressionException;
import io.starling.gateway.endpoint.Endpoint.Operation;
import io.starling.gateway.endpoint.Endpoint.Reply;
import io.starling.gateway.endpoint.Forwarding;
import io.starling.gateway.endpoint.Relocation;
import io.starling.gateway.endpoint.Rendered;
import io.starling.gateway.endpoint.SentSecrets;
import io.starling.gateway.http.Bodies;
import io.starling.kit.http.AnswerReader;
import io.starling.kit.http.Upstreams;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Streams an upstream response to the client, with back-pressure.
 *
 * <p>Threads: confined to the request's loop.
 */
final class FlowingAnswer implements AnswerReader {

  private static final byte[] NOTHING = {};

  /** The timeout for event streams, which can be idle. TCP detects a dead service. */
  private static final Duration LONG = Duration.ofDays(1);

  private final Responder responder;
  private final Operation operation;
  private final Relocation relocation;
  private final Duration silenceMax;
  private final SentSecrets secrets;
  private final CompletableFuture<Void> enough = new CompletableFuture<>();
  private @Nullable Rendered head;
  private boolean hasBegun;
  private boolean isEvents;

  /** When the last write completed, so that a slow client does not cause an upstream timeout. */
  private long heard;

  private @Nullable CompletableFuture<Boolean> latest;

  /**
   * Creates a relay that has not begun.
   *
   * @param silenceMax the upstream's idle timeout
   */
  FlowingAnswer(
      Responder responder,
      Operation operation,
      Relocation relocation,
      Duration silenceMax,
      SentSecrets secrets) {
    this.secrets = secrets;
    this.responder = responder;
    this.operation = operation;
    this.relocation = relocation;
    this.silenceMax = silenceMax;
  }

  /** Returns whether the response's head has been sent to the client. */
  boolean hasBegun() {
    return hasBegun;
  }

  /** Completes when the client needs no more of the response, which happens for HEAD. */
  CompletableFuture<Void> enough() {
    return enough;
  }

  /** Accepts a response for streaming if the specification does not need its body. */
  @Override
  public boolean takes(int status, HttpHeaders headers) {
    if (secrets.concern(status)) {
      return false;
    }
    Reply reply = Forwarding.reply(operation, status);
    try {
      head =
          reply == null || Forwarding.isAsItComes(reply)
              ? Forwarding.answer(
                  reply,
                  Context.of(Map.of()),
                  Forwarding.filtered(
                      operation, relocation, new Upstreams.Response(status, headers, NOTHING)),
                  Bodies.JSON)
              : null;
    } catch (ExpressionException | IllegalArgumentException unfit) {
      head = null; // The error is reported when the buffered response is complete.
    }
    return head != null;
  }

  @Override
  public void begun(int status, HttpHeaders headers) {
    if (head != null) {
      hasBegun = true;
      isEvents = AnswerReader.isEvents(headers);
      heard = System.nanoTime();
      responder.begin(head);
      if (responder.exchange().method().equals(HttpMethod.HEAD)) {
        responder.exchange().end();
        enough.complete(null);
      }
    }
  }

  @Override
  public CompletableFuture<?> received(byte[] piece) {
    return write(Unpooled.wrappedBuffer(piece));
  }

  @Override
  public CompletableFuture<?> receivedBuffer(ByteBuf piece) {
    return write(piece.retainedSlice());
  }

  private CompletableFuture<?> write(ByteBuf piece) {
    latest = responder.exchange().write(piece);
    return latest.thenRun(() -> heard = System.nanoTime());
  }

  @Override
  public Duration moreTime() {
    if (!hasBegun) {
      return Duration.ZERO;
    }
    boolean isClientSlow = latest != null && !latest.isDone();
    return isEvents
        ? LONG
        : isClientSlow ? silenceMax : silenceMax.minusNanos(System.nanoTime() - heard);
  }

  /**
   * Ends the response.
   *
   * @param isWhole whether the upstream response was complete; otherwise the connection is aborted
   */
  void end(boolean isWhole) {
    if (isWhole) {
      responder.exchange().end();
    } else {
      responder.exchange().cut();
    }
  }
}
