package io.starling.kit.endpoint;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.starling.documents.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP response with a JSON body.
 *
 * @param status the HTTP status; 204 has no body
 * @param value the body, before JSON encoding
 * @param headers added to the standard headers
 */
public record Answer(int status, @Nullable Object value, Map<String, List<String>> headers) {

  private static final int NO_CONTENT = 204;

  /** Returns a 204 response. */
  public static Answer done() {
    return new Answer(NO_CONTENT, null, Map.of());
  }

  /** Returns a copy with a header set. */
  public Answer with(String name, String header) {
    return with(name, List.of(header));
  }

  /** Returns a copy with a multi-valued header set. */
  public Answer with(String name, List<String> values) {
    Map<String, List<String>> more = new LinkedHashMap<>(headers);
    more.put(name, values);
    return new Answer(status, value, more);
  }

  /** Builds a JSON object, keeping the key order. */
  public static Map<String, @Nullable Object> object(Object... namesAndValues) {
    Map<String, @Nullable Object> object = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      object.put(String.valueOf(namesAndValues[i]), namesAndValues[i + 1]);
    }
    return object;
  }

  public FullHttpResponse response() {
    boolean isEmpty = status == NO_CONTENT;
    FullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            HttpResponseStatus.valueOf(status),
            isEmpty
                ? Unpooled.EMPTY_BUFFER
                : Unpooled.wrappedBuffer(
                    (Json.write(value) + "\n").getBytes(StandardCharsets.UTF_8)));
    if (!isEmpty) {
      response.headers().set(HttpHeaderNames.CONTENT_TYPE, "application/json");
      response.headers().set("X-Content-Type-Options", "nosniff");
    }
    response.headers().set(HttpHeaderNames.CACHE_CONTROL, "no-store");
    headers.forEach((name, values) -> response.headers().set(name, values));
    return response;
  }
}
