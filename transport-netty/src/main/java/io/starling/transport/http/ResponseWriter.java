package io.starling.transport.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufHolder;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.concurrent.Future;
import io.starling.transport.link.HttpLink;
import io.starling.transport.link.NettyLoop;
import io.starling.transport.link.UnreadResponses;
import io.starling.transport.metrics.TransportCounter;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Writes the responses of an {@link HttpConnection}, whole or in pieces.
 *
 * <p>Threads: its state is confined to the connection's loop. Other threads' calls are passed
 * there.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Failures surface as a closed channel.
final class ResponseWriter {

  /** The account for a piece of a response. */
  enum Payer {
    /** {@code limits.outbound-size}. */
    OUTBOUND_LIMIT,
    /** The connection's account, for writers that wait until each piece is sent. */
    CONNECTION,
    /** The queue of a WAMP session, which has charged the piece already. */
    SESSION
  }

  private final HttpConnection connection;
  private final NettyLoop loop;
  private final Channel channel;
  private final UnreadResponses unread;

  /** Runs if the client disconnects before the current response is complete. */
  private @Nullable Runnable abandoned;

  /** Follows the current request's response. */
  private @Nullable ResponseWatcher watcher;

  ResponseWriter(HttpConnection connection, NettyLoop loop, Channel channel) {
    this.connection = connection;
    this.loop = loop;
    this.channel = channel;
    this.unread = new UnreadResponses(loop, channel);
  }

  boolean isOpen() {
    return channel.isActive();
  }

  void setWatcher(ResponseWatcher watcher) {
    this.watcher = watcher;
  }

  private void showToWatcher(HttpResponse head) {
    if (watcher != null) {
      watcher.begins(head);
    }
  }

  private @Nullable ResponseWatcher takeWatcher() {
    ResponseWatcher taken = watcher;
    watcher = null;
    return taken;
  }

  /** Responds to the current request; from any thread. */
  void respond(FullHttpResponse response) {
    respond(response, null);
  }

  /**
   * Responds to the current request; from any thread.
   *
   * @param delivery learns whether the response was handed to the network; may be null
   */
  void respond(FullHttpResponse response, HttpLink.@Nullable Delivery delivery) {
    onLoop(
        () -> {
          FullHttpRequest request = connection.current();
          if (request == null || !channel.isActive()) {
            drop(response, delivery);
          } else {
            respond(request, response, delivery);
          }
        },
        () -> drop(response, delivery));
  }

  private void respond(
      FullHttpRequest request, FullHttpResponse response, HttpLink.@Nullable Delivery delivery) {
    boolean keep =
        HttpUtil.isKeepAlive(request)
            && connection.takesMore()
            && request.decoderResult().isSuccess()
            && !response.headers().contains(HttpHeaderNames.CONNECTION, "close", true);
    boolean isHead = request.method().equals(HttpMethod.HEAD);
    // A HEAD or 304 response keeps the length of the omitted body, if that is known.
    if (response.content().isReadable()
        || !(isHead || response.status().equals(HttpResponseStatus.NOT_MODIFIED))) {
      HttpUtil.setContentLength(response, response.content().readableBytes());
    }
    HttpUtil.setKeepAlive(response.headers(), request.protocolVersion(), keep);
    showToWatcher(response);
    FullHttpResponse sent = response;
    if (isHead) {
      sent = response.replace(Unpooled.EMPTY_BUFFER);
      response.release();
    }
    finish(sent, keep, delivery);
  }

  private void finish(HttpContent last, boolean keep, HttpLink.@Nullable Delivery delivery) {
    abandoned = null;
    ResponseWatcher watching = takeWatcher();
    connection.answered(keep);
    ChannelFuture written = writeLast(last, delivery);
    if (watching != null) {
      written.addListener(sent -> watching.ended(sent.isSuccess()));
    }
    if (keep) {
      connection.awaitNext();
    } else {
      written.addListener(ChannelFutureListener.CLOSE);
    }
  }

  /** A response with a delivery belongs to a WAMP session, whose queue is charged already. */
  private ChannelFuture writeLast(HttpContent last, HttpLink.@Nullable Delivery delivery) {
    if (delivery != null) {
      return channel.writeAndFlush(last, promise(delivery));
    }
    int size = last.content().readableBytes();
    ChannelFuture written = channel.writeAndFlush(last);
    unread.add(written, size);
    return written;
  }

  private ChannelPromise promise(HttpLink.Delivery delivery) {
    ChannelPromise promise = channel.newPromise();
    promise.addListener(
        written -> delivery.ended(written.isSuccess() ? HttpLink.Fate.SENT : HttpLink.Fate.LOST));
    return promise;
  }

  private static void drop(ByteBufHolder response, HttpLink.@Nullable Delivery delivery) {
    response.release();
    if (delivery != null) {
      delivery.ended(HttpLink.Fate.UNSENT);
    }
  }

  // Streamed responses. Each call names its request, which may no longer be the current one.

  /** Begins a response; from any thread. */
  void begin(FullHttpRequest request, HttpResponse head) {
    onLoop(
        () -> {
          if (isServed(request)) {
            if (!HttpUtil.isContentLengthSet(head)) {
              boolean chunked = request.protocolVersion().equals(HttpVersion.HTTP_1_1);
              HttpUtil.setTransferEncodingChunked(head, chunked);
            }
            HttpUtil.setKeepAlive(head.headers(), request.protocolVersion(), isKept(request));
            showToWatcher(head);
            channel.writeAndFlush(head, channel.voidPromise());
            connection.watchPeer();
          }
        },
        () -> {});
  }

  /**
   * Writes a piece of a response; from any thread.
   *
   * @param payer where the piece is charged until it is sent
   */
  void write(FullHttpRequest request, ByteBuf octets, HttpLink.Delivery delivery, Payer payer) {
    HttpContent piece = new DefaultHttpContent(octets);
    onLoop(
        () -> {
          if (!isServed(request)) {
            drop(piece, delivery);
            return;
          }
          ChannelPromise written = promise(delivery);
          int size = octets.readableBytes();
          channel.writeAndFlush(piece, written);
          switch (payer) {
            case OUTBOUND_LIMIT -> unread.add(written, size);
            case CONNECTION -> unread.addToConnection(written, size);
            case SESSION -> {}
          }
        },
        () -> drop(piece, delivery));
  }

  /** Closes the connection if a written piece is not sent in time; from any thread. */
  void closeIfStalled(CompletableFuture<Boolean> sent) {
    onLoop(() -> watch(sent), () -> {});
  }

  private void watch(CompletableFuture<Boolean> sent) {
    if (!sent.isDone()) {
      long patience = loop.unfinishedTimeout().toNanos();
      Future<?> late =
          loop.eventLoop().schedule(() -> closeStalled(sent), patience, TimeUnit.NANOSECONDS);
      sent.whenComplete((_, _) -> late.cancel(false));
    }
  }

  private void closeStalled(CompletableFuture<Boolean> sent) {
    if (loop.vanishedPeers().hasTaken(channel, loop.unfinishedTimeout())) {
      watch(sent); // The kernel accepts more only after a third of its buffer (1 MB) drains.
    } else {
      loop.counters().add(TransportCounter.UNFINISHED_STALLED);
      channel.close();
    }
  }

  /** Ends a response; from any thread. */
  void end(FullHttpRequest request) {
    onLoop(
        () -> {
          if (isServed(request)) {
            finish(LastHttpContent.EMPTY_LAST_CONTENT, isKept(request), null);
          }
        },
        () -> {});
  }

  /** Closes the connection if it is still serving this request; from any thread. */
  void cut(FullHttpRequest request) {
    onLoop(
        () -> {
          if (isServed(request)) {
            channel.close();
          }
        },
        () -> {});
  }

  @SuppressWarnings("ReferenceEquality") // Identity is intended.
  private boolean isServed(FullHttpRequest request) {
    return connection.current() == request && channel.isActive();
  }

  /** HTTP/1.0 has no chunked encoding, so closing the connection marks the end of the body. */
  private boolean isKept(FullHttpRequest request) {
    return request.protocolVersion().equals(HttpVersion.HTTP_1_1)
        && HttpUtil.isKeepAlive(request)
        && connection.takesMore();
  }

  /** Runs {@code work} on the loop, or {@code otherwise} if the loop has stopped. */
  private void onLoop(Runnable work, Runnable otherwise) {
    if (loop.eventLoop().inEventLoop()) {
      work.run();
      return;
    }
    try {
      loop.eventLoop().execute(work);
    } catch (RejectedExecutionException stopped) {
      otherwise.run();
    }
  }

  /**
   * Runs an action if the client disconnects before the response is complete; from any thread. It
   * runs at once if the request is no longer being served.
   */
  void onAbandoned(FullHttpRequest request, Runnable action) {
    onLoop(
        () -> {
          if (isServed(request)) {
            Runnable before = abandoned;
            abandoned =
                before == null
                    ? action
                    : () -> {
                      before.run();
                      action.run();
                    };
          } else {
            action.run();
          }
        },
        action);
  }

  /** Abandons the current response; on the loop. */
  void closed() {
    ResponseWatcher watching = takeWatcher();
    if (watching != null) {
      watching.ended(false);
    }
    Runnable present = abandoned;
    if (present != null) {
      abandoned = null;
      present.run();
    }
  }
}
