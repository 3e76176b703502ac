package io.starling.bridge;

import io.starling.client.ClientCertificate;
import io.starling.client.HttpProxy;
import io.starling.client.TlsTrust;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A document that says what crosses a bridge.
 *
 * @param document as it was loaded
 * @param isEnabled false if loading it pauses the bridge
 * @param urls where the other side is
 * @param messageSize the largest message to send, unless the other side announces a lower limit
 */
record BridgeDocument(
    String name,
    Map<String, @Nullable Object> document,
    boolean isEnabled,
    List<String> urls,
    Optional<HttpProxy> proxy,
    TlsTrust trust,
    Optional<ClientCertificate> certificate,
    int messageSize,
    List<SpanDocument> realms) {

  /** What is shown in place of a secret. */
  static final String HIDDEN = "(hidden)";

  private static final Set<String> SECRETS = Set.of("password", "ticket", "privkey", "proxy");

  /** Returns the document without its secrets. */
  Map<String, @Nullable Object> shown() {
    return shown(document);
  }

  private static Map<String, @Nullable Object> shown(Map<?, ?> object) {
    Map<String, @Nullable Object> shown = new LinkedHashMap<>();
    object.forEach(
        (name, value) ->
            shown.put(String.valueOf(name), SECRETS.contains(name) ? HIDDEN : shown(value)));
    return shown;
  }

  private static @Nullable Object shown(@Nullable Object value) {
    return switch (value) {
      case Map<?, ?> object -> shown(object);
      case List<?> list -> list.stream().map(BridgeDocument::shown).toList();
      case String text when text.contains("://") -> Urls.redact(text);
      case null, default -> value;
    };
  }

  /** Returns a message without the secrets of any URL that it quotes. */
  String redact(String message) {
    String redacted = message;
    for (String url : urls) {
      redacted = redacted.replace(url, Urls.redact(url));
    }
    return redacted;
  }

  /** Returns this bridge without {@code enabled: false}. */
  BridgeDocument enabled() {
    if (isEnabled) {
      return this;
    }
    Map<String, @Nullable Object> changed = new LinkedHashMap<>(document);
    changed.put("enabled", true);
    return new BridgeDocument(
        name, changed, true, urls, proxy, trust, certificate, messageSize, realms);
  }
}
