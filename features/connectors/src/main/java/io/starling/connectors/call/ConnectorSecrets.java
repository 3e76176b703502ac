package io.starling.connectors.call;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.starling.connectors.document.Connector;
import io.starling.connectors.document.Login;
import io.starling.connectors.document.Procedure;
import io.starling.connectors.request.Parameter;
import io.starling.documents.expression.Expression;
import io.starling.kit.http.Upstreams.Response;
import io.starling.kit.secret.Harmless;
import io.starling.kit.secret.SecretMask;
import io.starling.settings.Secret;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Hides a connector's secrets in its service's responses. Thread-safe. */
final class ConnectorSecrets {

  /** A call that is in flight during a renewal still uses the previous token. */
  private static final int TOKENS_KEPT = 3;

  private record Masks(
      List<Secret> tokens, SecretMask ofErrors, SecretMask ofResults, SecretMask ofEchoes) {}

  private final Set<Secret> configured;

  /** The literal headers and cookies. Each may be a credential, or an id that results contain. */
  private final Set<Secret> literals = new HashSet<>();

  private final Set<String> literalNames = new HashSet<>();

  private final List<Secret> earlierTokens;

  /** Built on first use, because documents are started on the store's thread. */
  private volatile @Nullable Masks masks;

  /** The tokens of the connector's earlier versions can still be valid, so they stay hidden. */
  ConnectorSecrets(Connector connector, List<Secret> earlierTokens) {
    this.earlierTokens = earlierTokens;
    this.configured = new HashSet<>(connector.secrets());
    if (connector.login() instanceof Login.Header header) {
      configured.add(header.value());
    }
    for (Procedure procedure : connector.procedures()) {
      procedure.request().headers().forEach(this::addLiteral);
      procedure.request().cookies().forEach(this::addLiteral);
    }
  }

  private void addLiteral(Parameter parameter) {
    if (parameter.value() instanceof Expression.Constant(String value)) {
      Harmless.credentialIn(parameter.name(), value)
          .filter(secret -> !configured.contains(secret))
          .ifPresent(
              secret -> {
                if (Harmless.isName(parameter.name())) {
                  literals.add(secret);
                  literalNames.add(normalized(parameter.name()));
                } else {
                  configured.add(secret);
                }
              });
    }
  }

  /** Frameworks show the header {@code X-Shop} as {@code x-shop} or {@code HTTP_X_SHOP}. */
  private static String normalized(String text) {
    return text.toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Adds an OAuth token before it is sent. */
  void add(Secret token) {
    if (!masks().tokens().contains(token)) {
      addNew(token);
    }
  }

  private synchronized void addNew(Secret token) {
    masks =
        build(
            Stream.concat(Stream.of(token), masks().tokens().stream())
                .distinct()
                .limit(TOKENS_KEPT)
                .toList());
  }

  /** Returns the hidden tokens, the newest first. */
  List<Secret> tokens() {
    Masks current = masks;
    return current == null ? earlierTokens : current.tokens();
  }

  SecretMask ofErrors() {
    return masks().ofErrors();
  }

  /** Returns the {@code Location} of a redirect, without secrets; null for any other response. */
  @Nullable String redirectTarget(Response response) {
    String location = response.headers().get(HttpHeaderNames.LOCATION);
    return location == null || response.status() / 100 != 3 ? null : ofErrors().hide(location);
  }

  /** Returns the mask for a result. It hides literals only if the response names one of them. */
  SecretMask ofResults(Response response) {
    return namesLiteral(response) ? masks().ofEchoes() : masks().ofResults();
  }

  private boolean namesLiteral(Response response) {
    if (literalNames.isEmpty()) {
      return false;
    }
    String body = normalized(new String(response.body(), ISO_8859_1));
    return literalNames.stream()
        .anyMatch(name -> response.headers().contains(name) || body.contains(name));
  }

  private Masks masks() {
    Masks current = masks;
    return current == null ? first() : current;
  }

  private synchronized Masks first() {
    Masks current = Objects.requireNonNullElseGet(masks, () -> build(earlierTokens));
    masks = current;
    return current;
  }

  private Masks build(List<Secret> tokens) {
    List<Secret> all = Stream.concat(configured.stream(), tokens.stream()).distinct().toList();
    List<Secret> withLiterals = Stream.concat(all.stream(), literals.stream()).toList();
    SecretMask ofResults = SecretMask.forData(all);
    return new Masks(
        tokens,
        SecretMask.of(withLiterals),
        ofResults,
        literals.isEmpty() ? ofResults : SecretMask.forData(withLiterals));
  }
}
