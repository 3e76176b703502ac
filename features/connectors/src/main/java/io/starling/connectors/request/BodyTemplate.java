package io.starling.connectors.request;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.starling.documents.expression.Context;
import io.starling.documents.expression.Expression;
import io.starling.documents.json.Json;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/**
 * A request body.
 *
 * @param contentType selects the encoding: JSON, a form, multipart, or the value as it is
 * @param isOptional whether an empty object means that there is no body
 * @param styles of a form's fields, by name
 */
public record BodyTemplate(
    Expression value, String contentType, boolean isOptional, Map<String, FieldStyle> styles) {

  /** The media type of forms. */
  public static final String FORM = "application/x-www-form-urlencoded";

  /** The media type of forms with files. */
  public static final String MULTIPART = "multipart/form-data";

  private static final FieldStyle USUAL = new FieldStyle(Style.PLAIN, true);

  /** How one field of a form is written. */
  public record FieldStyle(Style style, boolean explode) {}

  /** Returns a content type without its parameters, in lower case. */
  public static String mediaType(String contentType) {
    int end = contentType.indexOf(';');
    return (end < 0 ? contentType : contentType.substring(0, end)).strip().toLowerCase(Locale.ROOT);
  }

  /** Returns whether a content type is JSON. */
  public static boolean isJson(String contentType) {
    String type = mediaType(contentType);
    return type.endsWith("/json") || type.endsWith("+json");
  }

  /** Returns the body, which is empty if the call has no value for it, and sets its type. */
  byte[] encode(Context context, HttpHeaders headers) {
    Object given = Parameter.valueOrNull(value, context);
    if (given == null || (isOptional && given.equals(Map.of()))) {
      return new byte[0];
    }
    headers.set(HttpHeaderNames.CONTENT_TYPE, contentType);
    if (isJson(contentType)) {
      return Json.write(given).getBytes(UTF_8);
    }
    return switch (given) {
      case Map<?, ?> fields when mediaType(contentType).equals(FORM) -> form(fields);
      case Map<?, ?> fields when mediaType(contentType).equals(MULTIPART) ->
          multipart(fields, headers);
      case byte[] bytes -> bytes;
      case String text -> text.getBytes(UTF_8);
      default ->
          throw new IllegalArgumentException("body: this value cannot be sent as " + contentType);
    };
  }

  private byte[] form(Map<?, ?> fields) {
    List<String> pairs = new ArrayList<>();
    fields.forEach(
        (name, field) -> {
          FieldStyle how = styles.getOrDefault(name, USUAL);
          if (field != null) {
            how.style.refuseOverrides(String.valueOf(name), field, how.explode, fields.keySet());
            pairs.addAll(how.style.pairs(String.valueOf(name), field, how.explode));
          }
        });
    return String.join("&", pairs).getBytes(UTF_8);
  }

  /**
   * RFC 7578. A list becomes one part per item, bytes become a file, and an object becomes JSON.
   */
  private static byte[] multipart(Map<?, ?> fields, HttpHeaders headers) {
    String boundary = UUID.randomUUID().toString();
    headers.set(HttpHeaderNames.CONTENT_TYPE, MULTIPART + "; boundary=" + boundary);
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    fields.forEach(
        (key, field) -> {
          String name =
              String.valueOf(key).replace("\"", "%22").replace("\r", "%0D").replace("\n", "%0A");
          for (Object item : field instanceof List<?> list ? list : Collections.singleton(field)) {
            if (item != null) {
              addPart(
                  body,
                  "--" + boundary + "\r\nContent-Disposition: form-data; name=\"" + name + "\"",
                  name,
                  item);
            }
          }
        });
    body.writeBytes(("--" + boundary + "--\r\n").getBytes(UTF_8));
    return body.toByteArray();
  }

  private static void addPart(ByteArrayOutputStream body, String head, String name, Object item) {
    if (item instanceof byte[] file) {
      String type = "; filename=\"" + name + "\"\r\nContent-Type: application/octet-stream";
      body.writeBytes((head + type + "\r\n\r\n").getBytes(UTF_8));
      body.writeBytes(file);
    } else if (Style.isComposite(item)) {
      body.writeBytes(
          (head + "\r\nContent-Type: application/json\r\n\r\n" + Json.write(item)).getBytes(UTF_8));
    } else {
      body.writeBytes((head + "\r\n\r\n" + item).getBytes(UTF_8));
    }
    body.writeBytes("\r\n".getBytes(UTF_8));
  }
}
