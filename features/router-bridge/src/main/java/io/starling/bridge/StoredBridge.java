package io.starling.bridge;

import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;

/**
 * A bridge as the store holds it.
 *
 * @param starts where durable entries start until they have saved a position, by realm and {@link
 *     DurableEntry#key}. They are stored with the document, so no event falls between a load and
 *     the first connection
 */
record StoredBridge(BridgeDocument bridge, Map<String, Map<String, String>> starts) {

  List<Uri> realms() {
    return bridge.realms().stream().map(SpanDocument::realm).toList();
  }

  SpanId id(SpanDocument shared) {
    return new SpanId(bridge.name(), shared.realm().text());
  }
}
