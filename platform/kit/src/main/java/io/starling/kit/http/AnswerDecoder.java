package io.starling.kit.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.LastHttpContent;
import java.net.ProtocolException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decodes one response per request, and skips 1xx responses. Any byte that arrives while no request
 * is pending is reported as surplus, because it would be mistaken for the start of another caller's
 * response.
 *
 * <p>Threads: confined to its loop.
 */
final class AnswerDecoder extends HttpResponseDecoder {

  /** The size limit of response headers, in bytes. */
  static final int HEAD_MAX = 64 << 10;

  /** The size limit of a body chunk, in bytes. */
  private static final int PIECE_MAX = 64 << 10;

  /** Allows a 1xx response every few seconds for an hour. */
  private static final int INTERIM_MAX = 1_000;

  private static final int SWITCHING_PROTOCOLS = 101;

  private final Consumer<ByteBuf> onSurplus;

  /** The method of the pending request; null if there is none. */
  private @Nullable HttpMethod method;

  private boolean hasBegun;
  private int interimAnswers;

  /**
   * Creates a decoder.
   *
   * @param onSurplus receives unsolicited bytes
   */
  AnswerDecoder(Consumer<ByteBuf> onSurplus) {
    super(
        new HttpDecoderConfig()
            .setMaxInitialLineLength(HEAD_MAX)
            .setMaxHeaderSize(HEAD_MAX)
            .setMaxChunkSize(PIECE_MAX));
    this.onSurplus = onSurplus;
  }

  /** Expects the response to a request. */
  void await(HttpMethod method) {
    this.method = method;
    hasBegun = false;
    interimAnswers = 0;
  }

  /** Returns whether any byte has arrived since the request. */
  boolean hasBegun() {
    return hasBegun;
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out)
      throws Exception {
    if (method == null) {
      onSurplus.accept(in.readSlice(in.readableBytes()));
      return;
    }
    hasBegun = true;
    super.decode(context, in, out); // Adds parts of at most one response.
    boolean isEnd = !out.isEmpty() && out.getLast() instanceof LastHttpContent;
    if (!out.isEmpty()
        && out.getFirst() instanceof HttpResponse head
        && head.decoderResult().isSuccess()) {
      String fault = fault(head);
      if (fault != null) {
        head.setDecoderResult(DecoderResult.failure(new ProtocolException(fault)));
      } else if (isInterim(head)) {
        out.clear();
        return;
      } else if (isEnd) { // No body, whatever Content-Length says.
        out.clear();
        out.add(withoutBody(head));
      }
    }
    if (isEnd) {
      method = null;
    }
  }

  private @Nullable String fault(HttpResponse head) {
    if (head.status().code() == SWITCHING_PROTOCOLS) {
      return "it switches to a protocol that was not requested";
    }
    if (isInterim(head) && ++interimAnswers > INTERIM_MAX) {
      return "it has too many interim responses";
    }
    List<String> codings = head.headers().getAll(HttpHeaderNames.TRANSFER_ENCODING);
    return codings.stream().allMatch(HttpHeaderValues.CHUNKED::contentEqualsIgnoreCase)
        ? null
        : "it uses a transfer coding that was not requested";
  }

  private static boolean isInterim(HttpResponse head) {
    return head.status().codeClass() == HttpStatusClass.INFORMATIONAL;
  }

  private static HttpResponse withoutBody(HttpResponse head) {
    return new DefaultFullHttpResponse(
        head.protocolVersion(),
        head.status(),
        Unpooled.EMPTY_BUFFER,
        head.headers(),
        EmptyHttpHeaders.INSTANCE);
  }

  @Override
  protected boolean isContentAlwaysEmpty(HttpMessage answer) {
    return HttpMethod.HEAD.equals(method) || super.isContentAlwaysEmpty(answer);
  }
}
