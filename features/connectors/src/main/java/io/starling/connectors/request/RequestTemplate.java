package io.starling.connectors.request;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.starling.documents.expression.BoundedWriter;
import io.starling.documents.expression.Context;
import io.starling.kit.http.PathReadings;
import io.starling.transport.http.UrlEncoded;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP request of one procedure. A caller supplies values only: it cannot add a path segment, a
 * header, or a query parameter other than the members of an exploded object.
 *
 * @param literals the text of the path before, between and after {@code pathValues}
 * @param fixedQuery already escaped; empty for none
 */
public record RequestTemplate(
    HttpMethod method,
    List<String> literals,
    List<Parameter> pathValues,
    String fixedQuery,
    List<Parameter> query,
    List<Parameter> headers,
    List<Parameter> cookies,
    @Nullable BodyTemplate body) {

  /** Far above what services accept, so it only stops a value that expands without measure. */
  private static final int HEAD_PART_MAX = 1 << 20;

  /** A request without its login. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  public record Filled(String target, HttpHeaders headers, byte[] body) {}

  /**
   * Fills in the values of a call, and charges the request to the context's memory.
   *
   * @throws IllegalArgumentException if a value is missing or cannot be sent
   * @throws io.starling.documents.expression.ExpressionException if an expression fails
   */
  public Filled fill(Context context) {
    String target = target(context);
    HttpHeaders sent = headers(context);
    return new Filled(target, sent, body == null ? new byte[0] : body.encode(context, sent));
  }

  private String target(Context context) {
    BoundedWriter out = new BoundedWriter(context.memory(), HEAD_PART_MAX, "the URL");
    writePath(context, out);
    List<String> names = new ArrayList<>(namesOf(query));
    if (!fixedQuery.isEmpty()) {
      names.addAll(UrlEncoded.names(fixedQuery));
      out.text("?").text(fixedQuery);
    }
    Pairs pairs = new Pairs(out, fixedQuery.isEmpty() ? "?" : "&", "&");
    query.forEach(parameter -> parameter.write(context, pairs, names));
    return out.toText();
  }

  private static List<String> namesOf(List<Parameter> parameters) {
    return parameters.stream().map(Parameter::name).toList();
  }

  private void writePath(Context context, BoundedWriter out) {
    out.text(literals.getFirst());
    for (int i = 0; i < pathValues.size(); i++) {
      Parameter parameter = pathValues.get(i);
      int start = out.size();
      if (!parameter.write(context, out, out::percentEncoded) || out.size() == start) {
        throw new IllegalArgumentException(parameter.name() + ": the path needs a value");
      }
      out.text(literals.get(i + 1));
    }
    if (PathReadings.hasDotSegment(out.toText())) {
      throw new IllegalArgumentException("a value in the path cannot have . or .. as a segment");
    }
  }

  private HttpHeaders headers(Context context) {
    HttpHeaders sent = new DefaultHttpHeaders();
    for (Parameter header : headers) {
      BoundedWriter out = new BoundedWriter(context.memory(), HEAD_PART_MAX, "the header");
      if (header.write(context, out, out::text)) {
        String text = out.toText();
        if (!isHeaderValue(text)) {
          throw new IllegalArgumentException(
              header.name() + ": a header can contain only printable ASCII");
        }
        sent.set(header.name(), text.strip());
      }
    }
    BoundedWriter out = new BoundedWriter(context.memory(), HEAD_PART_MAX, "the cookies");
    Pairs pairs = new Pairs(out, "", "; ");
    List<String> names = namesOf(cookies);
    cookies.forEach(cookie -> cookie.write(context, pairs, names));
    return out.size() == 0 ? sent : sent.set(HttpHeaderNames.COOKIE, out.toText());
  }

  /** Returns whether the string is a valid header value. */
  public static boolean isHeaderValue(String text) {
    return text.chars().allMatch(c -> c >= ' ' && c <= '~');
  }
}
