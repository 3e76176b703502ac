package io.starling.connectors.request;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.starling.documents.expression.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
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

  /** A request without its login. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  public record Filled(String target, HttpHeaders headers, byte[] body) {}

  /**
   * Fills in the values of a call.
   *
   * @throws IllegalArgumentException if a value is missing or cannot be sent
   * @throws io.starling.documents.expression.ExpressionException if an expression fails
   */
  public Filled fill(Context context) {
    StringJoiner search = new StringJoiner("&", "?", "").setEmptyValue("");
    List<String> names = new ArrayList<>(namesOf(query));
    if (!fixedQuery.isEmpty()) {
      names.addAll(new QueryStringDecoder(fixedQuery, false).parameters().keySet());
      search.add(fixedQuery);
    }
    query.forEach(parameter -> parameter.pairs(context, names).forEach(search::add));
    HttpHeaders sent = headers(context);
    return new Filled(
        path(context) + search, sent, body == null ? new byte[0] : body.encode(context, sent));
  }

  private static List<String> namesOf(List<Parameter> parameters) {
    return parameters.stream().map(Parameter::name).toList();
  }

  private String path(Context context) {
    StringBuilder path = new StringBuilder(literals.getFirst());
    for (int i = 0; i < pathValues.size(); i++) {
      Parameter parameter = pathValues.get(i);
      String text = parameter.text(context, Percent::encode);
      if (text == null || text.isEmpty()) {
        throw new IllegalArgumentException(parameter.name() + ": the path needs a value");
      }
      path.append(text).append(literals.get(i + 1));
    }
    String segments = path + "/";
    if (segments.contains("/./") || segments.contains("/../")) {
      throw new IllegalArgumentException("a value in the path cannot be . or ..");
    }
    return path.toString();
  }

  private HttpHeaders headers(Context context) {
    HttpHeaders sent = new DefaultHttpHeaders();
    for (Parameter header : headers) {
      String text = header.text(context, UnaryOperator.identity());
      if (text != null) {
        if (!isHeaderValue(text)) {
          throw new IllegalArgumentException(
              header.name() + ": a header can contain only printable ASCII");
        }
        sent.set(header.name(), text.strip());
      }
    }
    List<String> pairs = new ArrayList<>();
    cookies.forEach(cookie -> pairs.addAll(cookie.pairs(context, namesOf(cookies))));
    return pairs.isEmpty() ? sent : sent.set(HttpHeaderNames.COOKIE, String.join("; ", pairs));
  }

  /** Returns whether the string is a valid header value. */
  public static boolean isHeaderValue(String text) {
    return text.chars().allMatch(c -> c >= ' ' && c <= '~');
  }
}
