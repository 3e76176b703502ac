package io.starling.node.openapi;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.starling.kit.endpoint.ApiError;
import io.starling.transport.http.HttpExchange;
import io.starling.transport.http.HttpRoutes;
import java.lang.ref.SoftReference;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;

/**
 * Serves {@code /openapi.json}. It needs no login, because it shows nothing that is stored or
 * configured. The first request builds the description, and all responses share its bytes.
 *
 * <p>Threads: safe for all.
 */
public final class DescriptionRoute {

  private final Supplier<String> description;
  private SoftReference<byte[]> built = new SoftReference<>(null);

  /** Creates the route, without calling the supplier. */
  public DescriptionRoute(Supplier<String> description) {
    this.description = description;
  }

  /** Adds the route to a listener. */
  public void addTo(HttpRoutes routes) {
    routes.add(
        HttpMethod.GET,
        "/openapi.json",
        exchange -> Thread.startVirtualThread(() -> respond(exchange)));
  }

  private void respond(HttpExchange exchange) {
    byte[] json;
    try {
      json = json();
    } catch (RuntimeException bug) {
      exchange.respond(
          new ApiError(500, "internal_error", "the description could not be built")
              .answer()
              .response());
      throw bug;
    }
    FullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1, HttpResponseStatus.OK, Unpooled.wrappedBuffer(json));
    response.headers().set(HttpHeaderNames.CONTENT_TYPE, "application/json");
    exchange.respond(response);
  }

  private synchronized byte[] json() {
    byte[] json = built.get();
    if (json == null) {
      json = description.get().getBytes(StandardCharsets.UTF_8);
      built = new SoftReference<>(json);
    }
    return json;
  }
}
