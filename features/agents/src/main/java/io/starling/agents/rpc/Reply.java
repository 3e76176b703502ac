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
 * The HTTP response to a request: one JSON body, or server-sent events if notifications precede the
 * result.
 *
 * <p>Threads: safe for all.
 */
public final class Reply {

  /** The maximum bytes queued for a client that does not read. */
  private static final long WAITING_MAX = 4 << 20;

  private static final String EXPOSED = "mcp-session-id, www-authenticate";

  private final HttpExchange exchange;
  private final HttpHeaders headers = new DefaultHttpHeaders();
  private final boolean takesEvents;
  private @Nullable SentEvents events;

  /** Must be called while the exchange's handler is running. */
  public Reply(HttpExchange exchange) {
    this.exchange = exchange;
    String accepted = exchange.headers().get(HttpHeaderNames.ACCEPT, "");
    this.takesEvents = accepted.contains("text/event-stream");
    headers.set(HttpHeaderNames.ACCESS_CONTROL_EXPOSE_HEADERS, EXPOSED);
    Cors.addTo(headers, exchange.headers());
  }

  public void header(String name, String value) {
    headers.set(name, value);
  }

  /** Returns whether the client accepts {@code text/event-stream}. */
  public boolean takesEvents() {
    return takesEvents;
  }

  /** Returns the event stream, which the first call starts. */
  public synchronized SentEvents events() {
    SentEvents present = events;
    if (present == null) {
      present = SentEvents.begin(exchange, headers, WAITING_MAX);
      events = present;
    }
    return present;
  }

  /** Sends a message before the response. It is dropped if the client accepts no events. */
  public synchronized void tell(Map<String, ?> message) {
    if (takesEvents) {
      events().send(null, Json.write(message));
    }
  }

  /** Sends the final message. The status is ignored if the event stream has started. */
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

  /** Rejects the request with an HTTP error instead of a JSON-RPC error. */
  public void refuse(ApiError error) {
    error.answer().headers().forEach((name, values) -> headers.set(name, values));
    respond(error.status(), bytes(error.answer().value()));
  }

  /** Responds with a success status and no body. */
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
