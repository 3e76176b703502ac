package io.starling.bridge.document;

import io.starling.client.HttpProxy;
import io.starling.kit.http.ClientTls;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A document that says what crosses a bridge.
 *
 * @param document as it was loaded
 * @param isEnabled false if loading it pauses the bridge
 * @param urls where the other side is
 * @param messageSize the largest message to send, unless the other side announces a lower limit
 * @param isCompressed whether the connection offers WebSocket compression
 */
public record BridgeDocument(
    String name,
    Map<String, @Nullable Object> document,
    boolean isEnabled,
    List<String> urls,
    Optional<HttpProxy> proxy,
    ClientTls tls,
    int messageSize,
    boolean isCompressed,
    List<SpanDocument> realms) {

  /** Returns this bridge without {@code enabled: false}. */
  public BridgeDocument enabled() {
    if (isEnabled) {
      return this;
    }
    Map<String, @Nullable Object> changed = new LinkedHashMap<>(document);
    changed.put("enabled", true);
    return new BridgeDocument(
        name, changed, true, urls, proxy, tls, messageSize, isCompressed, realms);
  }

  /** Returns a copy in which a test decides for the topics without the key {@code durable}. */
  public BridgeDocument withDefaults(BiPredicate<SpanDocument, Share> isDurable) {
    List<SpanDocument> decided =
        realms.stream().map(it -> it.withDefaults(share -> isDurable.test(it, share))).toList();
    return new BridgeDocument(
        name, document, isEnabled, urls, proxy, tls, messageSize, isCompressed, decided);
  }
}
