package io.starling.connectors.request;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.starling.documents.expression.BoundedWriter;
import io.starling.documents.expression.Context;
import io.starling.documents.expression.Expression;
import io.starling.documents.json.Json;
import io.starling.kit.files.MediaTypes;
import java.util.List;
import java.util.Map;

/**
 * A request body.
 *
 * @param contentTypes the default, and any others that a caller can choose. The type selects the
 *     encoding: JSON, a form, multipart, or the value as it is
 * @param isOptional whether an empty object means that there is no body
 * @param styles of a form's fields, by name
 * @param files the fields of a multipart form that are files, by name
 */
public record BodyTemplate(
    Expression value,
    List<String> contentTypes,
    boolean isOptional,
    Map<String, FieldStyle> styles,
    Map<String, FilePart> files) {

  /** The media type of forms. */
  public static final String FORM = "application/x-www-form-urlencoded";

  /** The media type of forms with files. */
  public static final String MULTIPART = "multipart/form-data";

  /** The keyword argument with which a caller chooses among several content types. */
  public static final String CHOICE = "content_type";

  private static final Expression CHOSEN = new Expression.Path(List.of("call", "kwargs", CHOICE));
  private static final FieldStyle USUAL = new FieldStyle(Style.PLAIN, true);

  /** How one field of a form is written. */
  public record FieldStyle(Style style, boolean explode) {}

  /** The name and the content type of an uploaded file. Each has a default if it is absent. */
  public record FilePart(Expression filename, Expression contentType) {}

  /** Returns whether a content type is JSON. */
  public static boolean isJson(String contentType) {
    String type = MediaTypes.withoutParameters(contentType);
    return type.endsWith("/json") || type.endsWith("+json");
  }

  /** Returns whether lists and objects are sent as JSON, which is valid YAML too. */
  public static boolean takesJson(String contentType) {
    return isJson(contentType) || MediaTypes.withoutParameters(contentType).endsWith("yaml");
  }

  private String contentType(Context context) {
    Object chosen = contentTypes.size() == 1 ? null : OptionalValues.ofParameter(CHOSEN, context);
    if (chosen != null && !contentTypes.contains(chosen)) {
      throw new IllegalArgumentException(
          CHOICE + ": expected one of " + String.join(", ", contentTypes));
    }
    return chosen == null ? contentTypes.getFirst() : chosen.toString();
  }

  /** Returns the body, which is empty if the call has no value for it, and sets its type. */
  byte[] encode(Context context, HttpHeaders headers) {
    Object given = OptionalValues.ofBody(value, context);
    if (given == null || (isOptional && given.equals(Map.of()))) {
      return new byte[0];
    }
    String contentType = contentType(context);
    headers.set(HttpHeaderNames.CONTENT_TYPE, contentType);
    if (isJson(contentType) || (takesJson(contentType) && Style.isComposite(given))) {
      return Json.writePlain(given, context.memory());
    }
    BoundedWriter out = new BoundedWriter(context.memory());
    switch (given) {
      case Map<?, ?> fields when MediaTypes.withoutParameters(contentType).equals(FORM) ->
          writeForm(context.written(fields), new Pairs(out, "", "&"), context);
      case Map<?, ?> fields when MediaTypes.withoutParameters(contentType).equals(MULTIPART) ->
          headers.set(
              HttpHeaderNames.CONTENT_TYPE, new Multipart(out, files, context).write(fields));
      case byte[] bytes -> {
        context.memory().accept(bytes.length);
        return bytes;
      }
      case String text -> out.text(text);
      default ->
          throw new IllegalArgumentException("body: this value cannot be sent as " + contentType);
    }
    return out.toByteArray();
  }

  private void writeForm(Map<?, ?> fields, Pairs pairs, Context context) {
    fields.forEach(
        (key, field) -> {
          if (field != null) {
            String name = String.valueOf(key);
            FieldStyle how = styles.getOrDefault(name, USUAL);
            how.style.refuseOverrides(name, field, how.explode, fields.keySet());
            how.style.write(
                name, how.style.prepared(field, how.explode, context.memory()), how.explode, pairs);
          }
        });
  }
}
