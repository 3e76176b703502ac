package io.starling.agents.rpc;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.starling.documents.json.Json;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.endpoint.Cors;
import io.starling.transport.http.HttpExchange;
import io.starling.transport.http.SentEvents;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The way to answer a request: with one JSON text, or with events when something is to be told
 * before the answer.
 *
 * <p>Threads: safe for all.
 */
public final class Reply {

  /** How many octets wait at most for a client that does not read. */
  private static final long WAITING_MAX = 4 << 20;

  private static final String EXPOSED = "mcp-session-id, www-authenticate";

  private final HttpExchange exchange;
  private final HttpHeaders headers = new DefaultHttpHeaders();
  private final boolean takesEvents;
  private @Nullable SentEvents events;

  /** Makes it, while the exchange is being handled. */
  public Reply(HttpExchange exchange) {
    this.exchange = exchange;
    String accepted = exchange.headers().get(HttpHeaderNames.ACCEPT, "");
    this.takesEvents = accepted.contains("text/event-stream");
    headers.set(HttpHeaderNames.ACCESS_CONTROL_EXPOSE_HEADERS, EXPOSED);
    Cors.addTo(headers, exchange.headers());
  }

  /** Adds a header to the answer. */
  public void header(String name, String value) {
    headers.set(name, value);
  }

  /** Returns whether the client reads events. */
  public boolean takesEvents() {
    return takesEvents;
  }

  /** Begins to answer with events. */
  public synchronized SentEvents events() {
    SentEvents present = events;
    if (present == null) {
      present = SentEvents.begin(exchange, headers, WAITING_MAX);
      events = present;
    }
    return present;
  }

  /** Tells something before the answer, to a client that reads events. */
  public synchronized void tell(Map<String, ?> message) {
    if (takesEvents) {
      events().send(null, Json.write(message));
    }
  }

  /** Answers. */
  public synchronized void finish(int status, Map<String, ?> message) {
    SentEvents present = events;
    if (present == null) {
      respond(status, bytes(message));
    } else {
      present.send(null, Json.write(message));
      present.end();
    }
  }

  /**
   * Answers with an error. A stream that belongs to no request just ends, because the official
   * client does not reopen a stream on which it has received a response.
   */
  public synchronized void refuse(@Nullable Object id, RpcException error) {
    SentEvents present = events;
    if (id == null && present != null) {
      present.end();
    } else {
      finish(error.status(), RpcMessage.error(id, error));
    }
  }

  /** Answers to who is not let in. */
  public void refuse(ApiError error) {
    error.answer().headers().forEach((name, values) -> headers.set(name, values));
    respond(error.status(), bytes(error.answer().value()));
  }

  /** Answers that all is well, and nothing is to be said. */
  public void accept(HttpResponseStatus status) {
    respond(status.code(), new byte[0]);
  }

  /** The request has been charged for the values already. */
  private static byte[] bytes(@Nullable Object value) {
    return Json.write(value, _ -> {});
  }

  private void respond(int status, byte[] json) {
    FullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status), Unpooled.wrappedBuffer(json));
    response.headers().set(headers);
    response.headers().set(HttpHeaderNames.CACHE_CONTROL, "no-store");
    if (json.length > 0) {
      response.headers().set(HttpHeaderNames.CONTENT_TYPE, "application/json");
      response.headers().set("X-Content-Type-Options", "nosniff");
    }
    exchange.respond(response);
  }
}
