package io.starling.gateway.endpoint;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.starling.documents.expression.Context;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.ExpressionException;
import io.starling.documents.expression.ValueText;
import io.starling.documents.json.Json;
import io.starling.gateway.endpoint.Endpoint.Reply;
import io.starling.gateway.http.Bodies;
import io.starling.kit.files.MediaTypes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A response that was built from a specification's expressions. */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record Rendered(int status, HttpHeaders headers, byte[] body) {

  private static final Pattern CONTROLS = Pattern.compile("\\p{Cntrl}");
  private static final int OK = 200;
  private static final int CREATED = 201;
  private static final int NO_CONTENT = 204;
  private static final int FIRST_OF_ERRORS = 400;

  /** The statuses whose responses have no body (RFC 9110, section 6.4.1). */
  private static final Set<Integer> WITHOUT_BODY = Set.of(NO_CONTENT, 205, 304);

  /** Connection and framing headers, which a specification cannot set. */
  private static final Set<String> OF_THE_CONNECTION =
      Set.of(
          "connection",
          "content-length",
          "keep-alive",
          "te",
          "trailer",
          "transfer-encoding",
          "upgrade");

  /**
   * The defaults for building a response.
   *
   * @param status the default status
   * @param isPost whether the request may have created a resource, which gets a {@code Location}
   * @param mediaType the default media type of the body
   */
  public record Manner(int status, boolean isPost, String mediaType) {}

  /**
   * Builds a response.
   *
   * @throws ExpressionException if an expression refers to a missing value
   */
  public static Rendered of(Reply reply, Context context, Manner manner) {
    Object said = reply.body().valueIn(context);
    Expression uri = reply.uri();
    Object location = uri == null || !manner.isPost ? "" : uri.valueIn(context);
    boolean isMade = location instanceof String text && !text.isEmpty();
    boolean isEmpty = "".equals(said);
    int usual = isMade ? CREATED : isEmpty && manner.status == OK ? NO_CONTENT : manner.status;
    int status = status(reply.status(), context, ofError(said, usual));
    Object value = WITHOUT_BODY.contains(status) ? "" : context.written(said);
    HttpHeaders headers = headers(reply.headers(), context);
    if (isMade) {
      headers.set(HttpHeaderNames.LOCATION, UriText.escaped(String.valueOf(location)));
    }
    return new Rendered(status, headers, body(value, headers, manner.mediaType));
  }

  /** As in Bondy, {@code status_code} in an error's body overrides the default status. */
  private static int ofError(@Nullable Object body, int usual) {
    return usual >= FIRST_OF_ERRORS && body instanceof Map<?, ?> told
        ? StatusCodes.orElse(told.get("status_code"), usual)
        : usual;
  }

  /**
   * Evaluates the status, or falls back to the default. The action has already run, so an invalid
   * status must not cost the response.
   */
  private static int status(@Nullable Expression said, Context context, int usual) {
    try {
      return said == null ? usual : StatusCodes.orElse(said.valueIn(context), usual);
    } catch (ExpressionException missing) {
      return usual;
    }
  }

  /**
   * Evaluates a specification's headers.
   *
   * @throws ExpressionException if a value is missing, or a header name is invalid
   */
  public static HttpHeaders headers(Expression said, Context context) {
    return headers(said, said.valueIn(context));
  }

  /** Builds the headers from an expression that is already evaluated. */
  static HttpHeaders headers(Expression said, @Nullable Object values) {
    HttpHeaders headers = new DefaultHttpHeaders();
    if (values instanceof Map<?, ?> map) {
      map.forEach(
          (key, value) -> {
            String name = String.valueOf(key);
            boolean isDecimalLiteral = value instanceof Double && isLiteral(said, name);
            set(headers, name, isDecimalLiteral ? ValueText.ofLiteral(value) : value);
          });
    }
    return headers;
  }

  private static boolean isLiteral(Expression headers, String name) {
    return headers instanceof Expression.Members(Map<String, Expression> members)
        ? members.get(name) instanceof Expression.Constant
        : headers.isConstant();
  }

  private static void set(HttpHeaders headers, String name, @Nullable Object value) {
    if (value == null || OF_THE_CONNECTION.contains(name.toLowerCase(Locale.ROOT))) {
      return;
    }
    String text = CONTROLS.matcher(text(value)).replaceAll(" ").strip();
    try {
      headers.set(name, text);
    } catch (IllegalArgumentException unfit) {
      throw new ExpressionException("'" + name + "' is not a valid header name");
    }
  }

  /** A list or an object has no text of its own, so it is written as JSON. */
  private static String text(Object value) {
    return value instanceof Map || value instanceof List ? Json.write(value) : ValueText.of(value);
  }

  /** Serializes a body. A string is quoted as JSON, unless the response has another media type. */
  private static byte[] body(@Nullable Object value, HttpHeaders headers, String mediaType) {
    if ("".equals(value)) {
      headers.remove(HttpHeaderNames.CONTENT_TYPE);
      return new byte[0];
    }
    String said = headers.get(HttpHeaderNames.CONTENT_TYPE);
    if (said == null) {
      headers.set(HttpHeaderNames.CONTENT_TYPE, mediaType);
    }
    String type = MediaTypes.withoutParameters(said == null ? mediaType : said);
    if (type.equals(Bodies.MESSAGE_PACK)) {
      return Bodies.messagePack(value);
    }
    return switch (value) {
      case String text when !Bodies.isJson(type) -> text.getBytes(StandardCharsets.UTF_8);
      case byte[] octets when !Bodies.isJson(type) -> octets;
      case null, default -> Bodies.json(value);
    };
  }
}
