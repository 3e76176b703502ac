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

/** An answer as a specification says it. */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record Rendered(int status, HttpHeaders headers, byte[] body) {

  private static final Pattern CONTROLS = Pattern.compile("\\p{Cntrl}");
  private static final int OK = 200;
  private static final int CREATED = 201;
  private static final int NO_CONTENT = 204;
  private static final int FIRST_OF_ERRORS = 400;

  /** Whose answers end with their headers (RFC 9110, section 6.4.1). */
  private static final Set<Integer> WITHOUT_BODY = Set.of(NO_CONTENT, 205, 304);

  /** What belongs to the connection and the body, and is set with them. */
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
   * How an answer is made.
   *
   * @param status where the specification says none
   * @param isPost whether something may have been made, which has a path of its own
   * @param mediaType of values, unless the answer says another
   */
  public record Manner(int status, boolean isPost, String mediaType) {}

  /**
   * Makes an answer.
   *
   * @throws ExpressionException when something is missing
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

  /** Returns the status of an answer, which the body of an error may tell, as in Bondy. */
  private static int ofError(@Nullable Object body, int usual) {
    return usual >= FIRST_OF_ERRORS && body instanceof Map<?, ?> told
        ? StatusCodes.orElse(told.get("status_code"), usual)
        : usual;
  }

  /**
   * Returns the status that a specification says, or else the usual one: what was asked for is done
   * already, and a wrong status must not hide the answer.
   */
  private static int status(@Nullable Expression said, Context context, int usual) {
    try {
      return said == null ? usual : StatusCodes.orElse(said.valueIn(context), usual);
    } catch (ExpressionException missing) {
      return usual;
    }
  }

  /**
   * Returns the headers that a specification says.
   *
   * @throws ExpressionException when something is missing, or one cannot have its name
   */
  public static HttpHeaders headers(Expression said, Context context) {
    return headers(said, said.valueIn(context));
  }

  /** Returns the same for an expression that has been evaluated. */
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

  /** A text is a JSON text, unless the answer is of another type. */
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
