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
 * What a request is answered with.
 *
 * @param status of HTTP; with 204 there is no value
 * @param value is told as JSON
 * @param headers besides those that all answers have
 */
public record Answer(int status, @Nullable Object value, Map<String, List<String>> headers) {

  private static final int NO_CONTENT = 204;

  /** Returns nothing to tell. */
  public static Answer done() {
    return new Answer(NO_CONTENT, null, Map.of());
  }

  /** Returns the same with one more header. */
  public Answer with(String name, String header) {
    return with(name, List.of(header));
  }

  /** Returns the same with a header for each value. */
  public Answer with(String name, List<String> values) {
    Map<String, List<String>> more = new LinkedHashMap<>(headers);
    more.put(name, values);
    return new Answer(status, value, more);
  }

  /** Returns an object with its members in this order. */
  public static Map<String, @Nullable Object> object(Object... namesAndValues) {
    Map<String, @Nullable Object> object = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      object.put(String.valueOf(namesAndValues[i]), namesAndValues[i + 1]);
    }
    return object;
  }

  /** Returns the response. */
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
