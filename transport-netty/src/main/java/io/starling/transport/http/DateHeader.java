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
 * Tells in each answer when it was made (RFC 9110, section 6.6.1), unless the answer says it
 * itself, as that of a service behind the gateway does.
 *
 * <p>Threads: safe for all; connections share it.
 */
@Sharable
@SuppressWarnings("FutureReturnValueIgnored") // Whoever writes has the promise.
final class DateHeader extends ChannelOutboundHandlerAdapter {

  static final DateHeader INSTANCE = new DateHeader();

  /** A second of the clock, whose text all answers in it share. */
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

  /** Returns the time as headers have it. */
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
