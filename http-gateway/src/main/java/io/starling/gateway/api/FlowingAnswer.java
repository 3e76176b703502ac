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
 * The answer of a service that goes to the client as it comes, and as fast as the client takes it.
 *
 * <p>Threads: confined to the loop of the request.
 */
final class FlowingAnswer implements AnswerReader {

  private static final byte[] NOTHING = {};

  /** For streams of events, which may be silent: TCP finds out when the service is gone. */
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

  /** When the service had its last turn: the time of a slow client is not its own. */
  private long heard;

  private @Nullable CompletableFuture<Boolean> latest;

  /**
   * Makes one that has not begun.
   *
   * @param silenceMax how long the service may say nothing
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

  /** Returns whether the client has the head of the answer. */
  boolean hasBegun() {
    return hasBegun;
  }

  /** Returns what is done when the client has all that they have asked for: the head may do. */
  CompletableFuture<Void> enough() {
    return enough;
  }

  /** Takes what asks nothing of the body. */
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
      head = null; // It is told when the answer is whole.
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
   * Ends it.
   *
   * @param isWhole whether the service has said all
   */
  void end(boolean isWhole) {
    if (isWhole) {
      responder.exchange().end();
    } else {
      responder.exchange().cut();
    }
  }
}
