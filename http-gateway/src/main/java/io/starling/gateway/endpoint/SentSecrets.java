package io.starling.gateway.endpoint;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.starling.documents.expression.Expression;
import io.starling.kit.http.Upstreams;
import io.starling.kit.secret.Harmless;
import io.starling.kit.secret.NamedSecrets;
import io.starling.kit.secret.SecretMask;
import io.starling.settings.Secret;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the secrets in a forwarded request from its client. Services often quote a token that they
 * refuse, so such a request's error response is buffered, and the secrets are removed.
 *
 * @param secrets returns the named secrets that the API can use
 * @param template the {@code headers} of the specification's action
 * @param sent the headers of the forwarded request
 */
public record SentSecrets(
    Supplier<NamedSecrets> secrets, @Nullable Expression template, HttpHeaders sent) {

  /** Returns whether a response with this status must be masked. */
  public boolean concern(int status) {
    return Forwarding.isError(status) && exist();
  }

  /** Returns whether the request has any secret. */
  public boolean exist() {
    NamedSecrets named = secrets.get();
    return !literals().isEmpty()
        || sent.entries().stream()
            .anyMatch(it -> !named.redact(it.getValue()).equals(it.getValue()));
  }

  /**
   * Returns the credentials that are written in the specification. Plain words under a harmless
   * name are not among them, because masking costs a compressed response its body.
   */
  private List<Secret> literals() {
    Set<String> constants = new HashSet<>();
    addConstants(template, constants);
    return sent.entries().stream()
        .filter(it -> constants.contains(it.getValue()))
        .filter(it -> !Harmless.isName(it.getKey()) || !Harmless.isWords(it.getValue()))
        .flatMap(it -> Harmless.credentialIn(it.getKey(), it.getValue()).stream())
        .toList();
  }

  /** Adds the strings that are written in an expression. */
  static void addConstants(@Nullable Object part, Set<String> constants) {
    switch (part) {
      case String text -> constants.add(text);
      case Map<?, ?> map -> addConstants(map.values(), constants);
      case Collection<?> parts -> parts.forEach(it -> addConstants(it, constants));
      case Expression.Constant constant -> addConstants(constant.value(), constants);
      case Expression.Members object -> addConstants(object.members(), constants);
      case Expression.Elements list -> addConstants(list.elements(), constants);
      case Expression.Pipe pipe -> {
        addConstants(pipe.source(), constants);
        pipe.steps().forEach(step -> addConstants(step.arguments(), constants));
      }
      case null, default -> {}
    }
  }

  /**
   * Returns the response without the secrets. A compressed body cannot be searched, and is dropped.
   */
  public Upstreams.Response hiddenIn(Upstreams.Response response) {
    if (!concern(response.status())) {
      return response;
    }
    NamedSecrets named = secrets.get();
    SecretMask literals = SecretMask.of(literals());
    UnaryOperator<String> hide = text -> literals.hide(named.redact(text));
    HttpHeaders headers = new DefaultHttpHeaders();
    response.headers().forEach(it -> headers.add(it.getKey(), hide.apply(it.getValue())));
    boolean isCompressed = headers.contains(HttpHeaderNames.CONTENT_ENCODING);
    String body = isCompressed ? "" : hide.apply(new String(response.body(), ISO_8859_1));
    headers.remove(HttpHeaderNames.CONTENT_ENCODING).remove(HttpHeaderNames.CONTENT_LENGTH);
    return new Upstreams.Response(response.status(), headers, body.getBytes(ISO_8859_1));
  }
}
