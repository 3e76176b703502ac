package io.starling.connectors.call;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.starling.connectors.request.BodyTemplate;
import io.starling.documents.expression.Sizes;
import io.starling.documents.json.Json;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.endpoint.ContentCodings;
import io.starling.kit.files.MediaTypes;
import io.starling.kit.http.Upstreams.Response;
import io.starling.router.port.MemoryRefusal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Decompresses and decodes the body of a response. */
final class ResponseBody {

  private ResponseBody() {}

  static boolean isCompressed(Response response) {
    return response.body().length > 0
        && response.headers().contains(HttpHeaderNames.CONTENT_ENCODING);
  }

  /** Some services compress responses although the request has no {@code Accept-Encoding}. */
  static Response decompressed(Response response, int limit, LongConsumer memory) {
    if (!isCompressed(response)) {
      return response;
    }
    String coding = String.join(",", response.headers().getAll(HttpHeaderNames.CONTENT_ENCODING));
    try {
      // The buffer doubles, and is copied at the end.
      byte[] body =
          ContentCodings.unpacked(
              response.body(), coding, limit, bytes -> memory.accept(3 * bytes));
      return new Response(response.status(), response.headers(), body);
    } catch (ApiError unusable) {
      if (response.status() / 100 != 2) {
        return new Response(
            response.status(), response.headers(), new byte[0]); // The status matters more.
      }
      if (unusable.status() == HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE.code()) {
        throw new TooLongFrameException();
      }
      throw new Failure(
          Failure.BAD_GATEWAY,
          "the response is unusable: " + unusable.getMessage(),
          Failure.Dispatched.YES);
    }
  }

  static boolean isJson(Response response) {
    return BodyTemplate.isJson(contentType(response));
  }

  /** Returns parsed JSON, a string or bytes, as the content type says. An empty body is null. */
  static @Nullable Object decode(Response response, LongConsumer memory) {
    byte[] body = response.body();
    if (body.length == 0) {
      return null;
    }
    if (isJson(response)) {
      return json(response, memory);
    }
    String type = MediaTypes.withoutParameters(contentType(response));
    boolean isText =
        type.startsWith("text/")
            || type.endsWith("xml")
            || type.endsWith("yaml")
            || type.equals(BodyTemplate.FORM);
    return isText ? textOrBytes(response, memory) : body;
  }

  /** JSON must be UTF-8, and often is despite its label, so a declared charset comes second. */
  private static @Nullable Object json(Response response, LongConsumer memory) {
    try {
      return parse(() -> Json.read(response.body(), memory));
    } catch (Failure malformed) {
      if (HttpUtil.getCharset(contentType(response), UTF_8).equals(UTF_8)
          || !(textOrBytes(response, memory) instanceof String text)) {
        throw malformed;
      }
      return parse(() -> Json.read(text, memory));
    }
  }

  private static @Nullable Object parse(Supplier<@Nullable Object> reading) {
    try {
      return reading.get();
    } catch (MemoryRefusal full) {
      throw full;
    } catch (IllegalArgumentException malformed) {
      throw new Failure(
          Failure.BAD_GATEWAY, "the response is not valid JSON", Failure.Dispatched.YES);
    }
  }

  /** Replacing invalid characters would lose data that the caller may be able to decode. */
  private static Object textOrBytes(Response response, LongConsumer memory) {
    memory.accept(Sizes.text(response.body().length));
    try {
      return HttpUtil.getCharset(contentType(response), UTF_8)
          .newDecoder()
          .decode(ByteBuffer.wrap(response.body()))
          .toString();
    } catch (CharacterCodingException invalid) {
      return response.body();
    }
  }

  private static String contentType(Response response) {
    return response.headers().get(HttpHeaderNames.CONTENT_TYPE, "");
  }
}
