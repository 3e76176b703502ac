package io.starling.transport.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A response of server-sent events (HTML, section 9.2).
 *
 * <pre>{@code
 * SentEvents events = SentEvents.begin(exchange, headers, 1 << 20);
 * events.send(null, "{\"a\": 1}");
 * events.end();
 * }</pre>
 *
 * <p>Threads: safe for all.
 */
public final class SentEvents {

  public static final String MEDIA_TYPE = "text/event-stream";

  private final HttpExchange exchange;
  private final long waitingMax;
  private final AtomicLong waiting = new AtomicLong();
  private volatile boolean hasEnded;

  private SentEvents(HttpExchange exchange, long waitingMax) {
    this.exchange = exchange;
    this.waitingMax = waitingMax;
  }

  /**
   * Begins the response.
   *
   * @param headers additional headers
   * @param waitingMax the maximum bytes queued for a slow client, which is disconnected above that
   */
  public static SentEvents begin(HttpExchange exchange, HttpHeaders headers, long waitingMax) {
    HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
    head.headers().set(headers);
    setHeaders(head.headers());
    exchange.begin(head);
    return new SentEvents(exchange, waitingMax);
  }

  /** Sets the headers that every event stream needs. */
  public static void setHeaders(HttpHeaders headers) {
    headers.set(HttpHeaderNames.CONTENT_TYPE, MEDIA_TYPE);
    headers.set(HttpHeaderNames.CACHE_CONTROL, "no-store");
    // A buffering proxy would delay the events.
    headers.set("x-accel-buffering", "no");
  }

  /** Returns the text that {@link #send} writes. */
  public static String event(@Nullable String id, String data) {
    return (id == null ? "" : "id: " + id + "\n") + "data: " + data + "\n\n";
  }

  /**
   * Sends an event.
   *
   * @param id the id that the client sends when it reconnects, or null
   * @param data must have no line breaks, which holds for the router's JSON
   */
  public void send(@Nullable String id, String data) {
    write(event(id, data));
  }

  /** Sends an empty comment, so that proxies do not close the connection as idle. */
  public void keepAlive() {
    write(":\n\n");
  }

  private void write(String text) {
    ByteBuf octets = Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.UTF_8));
    int length = octets.readableBytes();
    if (waiting.addAndGet(length) > waitingMax + length) {
      octets.release();
      exchange.cut();
      return;
    }
    exchange.writeCharged(octets, fate -> waiting.addAndGet(-length));
  }

  /** Ends the response. */
  public void end() {
    hasEnded = true;
    exchange.end();
  }

  /** Returns whether {@link #end} was called. */
  public boolean hasEnded() {
    return hasEnded;
  }
}
