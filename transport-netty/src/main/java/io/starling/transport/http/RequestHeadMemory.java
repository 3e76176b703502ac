package io.starling.transport.http;

import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpHeadersFactory;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.LastHttpContent;
import io.starling.transport.link.ConnectionAccount;
import io.starling.transport.link.ConnectionCosts;
import org.jspecify.annotations.Nullable;

/**
 * Charges the handlers of an {@link HttpConnection}, and the heads of its requests while they
 * arrive and while they are served. Parsed headers can take 30 times the size of their text. {@link
 * BodyGate} charges the bodies.
 *
 * <p>Threads: confined to its loop.
 */
final class RequestHeadMemory {

  /** Up to this size, heads are a fixed cost, so an idle long-poll holds nothing reclaimable. */
  private static final int ORDINARY = 16 << 10;

  private static final int TEXT_MAX = HttpPipeline.LINE_MAX + HttpPipeline.HEADERS_MAX;

  private final ConnectionAccount account;
  private final ConnectionAccount.Charge variable;
  private long fixed;
  private boolean isReleased;

  /** The headers or trailers that the HTTP/1.1 decoder is filling. */
  private @Nullable HttpHeaders parsing;

  private boolean hasDecoded;
  private int keptInput;
  private int unfinished;

  /** The decoder's line buffer grows with the longest line, and never shrinks. */
  private int lineBuffer;

  private int awaitingBody;
  private int served;
  private boolean servesSession;

  RequestHeadMemory(ConnectionAccount account) {
    this.account = account;
    this.variable = account.newCharge();
    update();
  }

  /** Returns the bytes of a request without its body. */
  static int of(HttpRequest request) {
    int trailers =
        request instanceof FullHttpRequest full
            ? ConnectionCosts.ofHeaders(full.trailingHeaders().iteratorCharSequence())
            : 0;
    return ConnectionCosts.HEADER
        + request.uri().length()
        + ConnectionCosts.ofHeaders(request.headers().iteratorCharSequence())
        + trailers;
  }

  /** Wraps a factory of the decoder, which has no other way to show an unfinished head. */
  HttpHeadersFactory watching(HttpHeadersFactory factory) {
    return new HttpHeadersFactory() {
      @Override
      public HttpHeaders newHeaders() {
        parsing = factory.newHeaders();
        return parsing;
      }

      @Override
      public HttpHeaders newEmptyHeaders() {
        return factory.newEmptyHeaders();
      }
    };
  }

  /** Called with each part of a request that the decoder produces. */
  void decoded(Object part) {
    parsing = null;
    hasDecoded = true;
    if (part instanceof LastHttpContent) {
      awaitingBody = 0;
    } else if (part instanceof HttpRequest request) {
      awaitingBody = of(request);
      lineBuffer =
          Math.max(lineBuffer, awaitingBody - request.headers().size() * ConnectionCosts.HEADER);
      update();
    }
  }

  /**
   * Called when the HTTP/1.1 decoder has handled a read.
   *
   * @param keptBuffer the size of the read buffer if the decoder has kept it, and otherwise zero
   */
  void afterRead(int keptBuffer) {
    keptInput = hasDecoded ? keptBuffer : Math.max(keptInput, keptBuffer);
    if (parsing != null) {
      unfinished = TEXT_MAX + parsing.size() * ConnectionCosts.HEADER;
    } else {
      unfinished = hasDecoded ? 0 : TEXT_MAX;
    }
    hasDecoded = false;
    update();
  }

  void serve(FullHttpRequest request) {
    served = of(request);
    account.addRequests(1);
    update();
  }

  /** Notes that the current request belongs to a session of an HTTP transport. */
  void serveSession() {
    servesSession = true;
    account.addSessions(1);
  }

  void answered() {
    if (servesSession) {
      servesSession = false;
      account.addSessions(-1);
    }
    if (served > 0) {
      served = 0;
      update();
      account.addRequests(-1);
    }
  }

  /** Called when the connection has become a WebSocket, or has closed. */
  void release() {
    isReleased = true;
    answered();
    update();
  }

  private void update() {
    long all =
        isReleased
            ? 0
            : ConnectionCosts.HTTP + lineBuffer + keptInput + unfinished + awaitingBody + served;
    long moreFixed = Math.min(all, ORDINARY) - fixed;
    fixed += moreFixed;
    account.addFixed(moreFixed);
    variable.set(all - fixed);
  }
}
