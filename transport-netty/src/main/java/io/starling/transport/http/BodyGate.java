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
 * Collects a request body within the memory budget. It uses one buffer, because separate one-byte
 * chunks would cost a thousand times their size.
 *
 * <p>Threads: confined to its loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Failures surface as a closed channel.
final class BodyGate extends ChannelInboundHandlerAdapter {

  /** Callbacks for an incomplete request. */
  interface Events {

    /** A part of the body has arrived, and more will follow. */
    void goesOn();

    /** Responds that the body exceeds the size limit. */
    void tooLong();

    /** Responds that there is no memory for the rest of the body. */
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
        // The client has finished sending, and will read the response.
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

  /** Returns the headers of the incomplete request, or empty headers if there is none. */
  HttpHeaders head() {
    return head;
  }

  /** Returns whether the request was refused before its body was complete. */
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
