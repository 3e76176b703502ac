package io.starling.transport.http;

import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.DateFormatter;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpStatusClass;
import java.time.Instant;
import java.util.Date;

/**
 * Adds a {@code Date} header (RFC 9110, section 6.6.1) to each response that lacks one. A proxied
 * response keeps its own.
 *
 * <p>Threads: safe for all; connections share it.
 */
@Sharable
@SuppressWarnings("FutureReturnValueIgnored") // The writer holds the promise.
final class DateHeader extends ChannelOutboundHandlerAdapter {

  static final DateHeader INSTANCE = new DateHeader();

  /** The formatted date, cached for one second. */
  private record Second(long number, String text) {}

  private volatile Second latest = new Second(0, "");

  private DateHeader() {}

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    if (message instanceof HttpResponse answer
        && answer.status().codeClass() != HttpStatusClass.INFORMATIONAL
        && !answer.headers().contains(HttpHeaderNames.DATE)) {
      answer.headers().set(HttpHeaderNames.DATE, now());
    }
    context.write(message, promise);
  }

  /** Returns the current time as an HTTP date. */
  String now() {
    Instant time = Instant.now();
    Second present = latest;
    if (present.number != time.getEpochSecond()) {
      present = new Second(time.getEpochSecond(), DateFormatter.format(Date.from(time)));
      latest = present;
    }
    return present.text;
  }
}
