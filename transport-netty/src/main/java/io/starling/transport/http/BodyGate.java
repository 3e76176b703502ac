package io.starling.transport.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import io.starling.transport.link.NettyLoop;
import org.jspecify.annotations.Nullable;

/**
 * Gathers the body of a request while there is room for it, in one piece of memory: pieces of an
 * octet each would otherwise cost a thousand times what was sent.
 *
 * <p>Threads: confined to its loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // What fails closes the channel, and that is seen.
final class BodyGate extends ChannelInboundHandlerAdapter {

  /** Is told of a request that is not whole yet. */
  interface Events {

    /** More of the body has come, and more is to come. */
    void goesOn();

    /** Answers that the body is longer than it may be. */
    void tooLong();

    /** Answers that there is no room for the rest of the body. */
    void noRoom();
  }

  private final NettyLoop loop;
  private final HttpService service;
  private final RequestHeadMemory heads;
  private final Events events;
  private HttpHeaders head = EmptyHttpHeaders.INSTANCE;
  private @Nullable ByteBuf body;
  private int most;
  private boolean isRefused;

  BodyGate(NettyLoop loop, HttpService service, RequestHeadMemory heads, Events events) {
    this.loop = loop;
    this.service = service;
    this.heads = heads;
    this.events = events;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    heads.decoded(message);
    if (isRefused) {
      ReferenceCountUtil.release(message);
      if (message instanceof LastHttpContent) {
        // The client has sent all it wanted, and will read the answer.
        context.close();
      }
    } else if (message instanceof HttpRequest request) {
      RequestTarget.toOriginForm(request);
      head = request.headers();
      most = service.bodyMax(loop, request.uri());
      context.fireChannelRead(message);
    } else if (message instanceof HttpContent piece) {
      take(context, piece);
    } else {
      context.fireChannelRead(message);
    }
    if (message instanceof LastHttpContent) {
      head = EmptyHttpHeaders.INSTANCE; // Connections without a request hold no memory for one.
    }
  }

  private void take(ChannelHandlerContext context, HttpContent piece) {
    int size = piece.content().readableBytes();
    ByteBuf begun = body;
    if (size > most) {
      piece.release();
      refuse(true);
    } else if (begun == null && piece instanceof LastHttpContent) {
      context.fireChannelRead(piece);
    } else {
      most -= size;
      try {
        add(piece.content());
      } finally {
        piece.release();
      }
      if (piece instanceof LastHttpContent last) {
        context.fireChannelRead(whole(last));
      } else if (!loop.hasRoom(taken())) {
        refuse(false);
      } else {
        events.goesOn();
      }
    }
  }

  private void add(ByteBuf piece) {
    ByteBuf begun = body;
    if (begun == null) {
      begun = loop.newBuffer(piece.readableBytes());
      body = begun;
      loop.takeRoom(begun.capacity());
    }
    int before = begun.capacity();
    begun.writeBytes(piece, piece.readerIndex(), piece.readableBytes());
    loop.takeRoom(begun.capacity() - before);
  }

  private int taken() {
    ByteBuf begun = body;
    return begun == null ? 0 : begun.capacity();
  }

  /** Returns the end of the request, with all of its body. */
  private LastHttpContent whole(LastHttpContent last) {
    ByteBuf gathered = body;
    if (gathered == null) {
      throw new IllegalStateException("no body was begun");
    }
    body = null;
    loop.takeRoom(-gathered.capacity());
    DefaultLastHttpContent whole = new DefaultLastHttpContent(gathered, last.trailingHeaders());
    whole.setDecoderResult(last.decoderResult());
    return whole;
  }

  private void refuse(boolean tooLong) {
    isRefused = true;
    release();
    if (tooLong) {
      events.tooLong();
    } else {
      events.noRoom();
    }
  }

  /**
   * Returns the headers of the request that is not whole yet; none when there is no such request.
   */
  HttpHeaders head() {
    return head;
  }

  /** Returns whether the request was answered before it was whole. */
  boolean isRefused() {
    return isRefused;
  }

  private void release() {
    ByteBuf begun = body;
    if (begun != null) {
      body = null;
      loop.takeRoom(-begun.capacity());
      begun.release();
    }
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    release();
  }
}
