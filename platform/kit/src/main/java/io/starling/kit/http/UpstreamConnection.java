package io.starling.kit.http;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.PrematureChannelClosureException;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequestEncoder;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.IOException;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a service, with one request at a time. It returns to the pool only if the request
 * was fully written, the response is complete, and no bytes followed it.
 *
 * <p>Threads: confined to its loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failure closes the channel.
final class UpstreamConnection extends SimpleChannelInboundHandler<HttpObject> {

  /** Receives exactly one outcome per request, which {@link #passedOn} may precede. */
  interface Outcome {

    /** Called when streaming starts. The request is no longer retried. */
    void passedOn();

    /** Called when the response is complete. */
    void answered(Upstreams.Response response);

    /**
     * Called when the request fails before streaming.
     *
     * @param hasBegun whether part of a response has arrived
     */
    void failed(Throwable cause, boolean hasBegun);

    /** Called when a streamed response is cut off. */
    void brokenOff(Throwable cause);
  }

  private static final String CLOSED = "the service has closed the connection";

  private static final byte[] NOTHING = {};

  /** Some services announce with 408 that they close an idle connection. */
  private static final Pattern ANOTHER_RESPONSE = Pattern.compile("HTTP/1\\.[01] (?!408)");

  private static final int STATUS_LENGTH = "HTTP/1.1 200".length();

  private final Channel channel;
  private final IdleConnections idle;
  private final int bodyMax;
  private final AnswerDecoder decoder = new AnswerDecoder(this::surplus);
  private @Nullable Outcome waiting;
  private @Nullable AnswerReader reader;
  private @Nullable ChannelFuture written;

  /** The response whose body is arriving. */
  private @Nullable ComingAnswer coming;

  /** Whether a response has completed during the current read. */
  private boolean isAnswered;

  /** Whether the request has {@code Connection: close}. */
  private boolean isLastRequest;

  /** The channel can stay open a little longer, for the TLS close_notify. */
  private boolean isClosed;

  /**
   * Adds the HTTP handlers to a channel.
   *
   * @param idle the pool to which the connection returns
   * @param bodyMax the size limit of a buffered body, in bytes
   */
  UpstreamConnection(Channel channel, IdleConnections idle, int bodyMax) {
    this.channel = channel;
    this.idle = idle;
    this.bodyMax = bodyMax;
    channel.config().setAutoClose(false); // A response can precede the end of the write.
    channel.pipeline().addLast(new HttpRequestEncoder(), decoder, this);
  }

  /** Returns whether the next request can be sent on it. */
  boolean isUsable() {
    return !isClosed && channel.isActive();
  }

  /** Returns whether the allow-list, proxy or certificates may have changed since it was opened. */
  boolean isOutdated() {
    return Dialer.isOutdated(channel);
  }

  void send(FullHttpRequest request, @Nullable AnswerReader reader, Outcome outcome) {
    waiting = outcome;
    this.reader = reader;
    isLastRequest = !HttpUtil.isKeepAlive(request);
    decoder.await(request.method());
    written = channel.writeAndFlush(request);
    written.addListener(
        sent -> {
          if (!sent.isSuccess() && !isOfSocket(sent.cause())) {
            broken(sent.cause());
          }
        });
  }

  /** Closes the connection, unless this request has ended and another may be using it. */
  void giveUp(Outcome outcome) {
    if (outcome.equals(waiting)) {
      waiting = null;
      close();
    }
  }

  private void surplus(ByteBuf bytes) {
    String start = bytes.toString(0, Math.min(bytes.readableBytes(), STATUS_LENGTH), US_ASCII);
    // The rest of a response that has failed is not a second response.
    if (!isClosed && ANOTHER_RESPONSE.matcher(start).lookingAt()) {
      idle.distrust();
    }
    close();
  }

  void close() {
    isClosed = true;
    channel.close();
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, HttpObject message) {
    if (message.decoderResult().isFailure()) {
      fail(malformed(message.decoderResult().cause()));
      close();
      return;
    }
    ComingAnswer begun = coming;
    switch (message) {
      case FullHttpResponse withoutBody -> answer(withoutBody, NOTHING);
      case HttpResponse head ->
          coming = new ComingAnswer(head, readerOf(head), bodyMax, channel, this::passedOn);
      case HttpContent piece when begun != null -> {
        begun.add(piece.content());
        if (piece instanceof LastHttpContent) {
          coming = null;
          answer(begun.head(), begun.end());
        }
      }
      default -> close(); // The rest of a malformed response.
    }
  }

  private void passedOn() {
    Outcome present = waiting;
    if (present != null) {
      present.passedOn();
    }
  }

  private @Nullable AnswerReader readerOf(HttpResponse head) {
    AnswerReader present = reader;
    return present != null && present.takes(head.status().code(), head.headers()) ? present : null;
  }

  private static NoAnswer malformed(Throwable cause) {
    return switch (cause) {
      case TooLongFrameException _ ->
          new NoAnswer(
              "the service's response headers are longer than " + AnswerDecoder.HEAD_MAX + " bytes",
              cause);
      case PrematureChannelClosureException _ -> new NoAnswer(CLOSED, cause);
      default -> new NoAnswer("the service's response is malformed", cause);
    };
  }

  private void answer(HttpResponse response, byte[] body) {
    Outcome present = waiting;
    waiting = null;
    if (isLastRequest
        || !HttpUtil.isKeepAlive(response)
        || written == null
        || !written.isSuccess()) {
      close();
    }
    isAnswered = true;
    if (present != null) {
      present.answered(new Upstreams.Response(response.status().code(), response.headers(), body));
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    if (isAnswered) {
      isAnswered = false;
      idle.keep(this);
    } else if (coming != null) {
      coming.pause();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    fail(new NoAnswer(CLOSED, null));
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    broken(cause);
  }

  private void broken(Throwable cause) {
    fail(isOfSocket(cause) ? new NoAnswer(CLOSED, cause) : cause);
    close();
  }

  /** Returns whether the service has disconnected. Its earlier bytes can still be read. */
  private static boolean isOfSocket(Throwable cause) {
    return cause instanceof IOException && !(cause instanceof SSLException);
  }

  private void fail(Throwable cause) {
    Outcome present = waiting;
    ComingAnswer begun = coming;
    waiting = null;
    coming = null;
    if (begun != null) {
      begun.end();
    }
    if (present != null && begun != null && begun.isPassedOn()) {
      present.brokenOff(cause);
    } else if (present != null) {
      present.failed(cause, decoder.hasBegun());
    }
  }
}
