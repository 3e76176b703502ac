package io.starling.bridge.document;

import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A bridge as the store holds it.
 *
 * @param starts where durable entries start until they have saved a position, by realm and {@link
 *     DurableEntry#key}. They are stored with the document, so no event falls between a load and
 *     the first connection
 */
public record StoredBridge(BridgeDocument bridge, Map<String, Map<String, String>> starts) {

  /** Returns a document whose topics are durable by default if they have a start. */
  public static StoredBridge of(BridgeDocument bridge, Map<String, Map<String, String>> starts) {
    BridgeDocument decided =
        bridge.withDefaults(
            (shared, share) ->
                starts
                    .getOrDefault(shared.realm().text(), Map.of())
                    .containsKey(DurableEntry.of(Direction.OUT, share, shared).key()));
    return new StoredBridge(decided, starts);
  }

  public List<Uri> realms() {
    return bridge.realms().stream().map(SpanDocument::realm).toList();
  }

  public SpanId id(SpanDocument shared) {
    return new SpanId(bridge.name(), shared.realm().text());
  }

  /** Returns the positions in a stored object, by {@link DurableEntry#key}. */
  public static Map<String, String> positions(@Nullable Object stored) {
    Map<String, String> places = new TreeMap<>();
    if (stored instanceof Map<?, ?> written) {
      written.forEach((topics, place) -> places.put((String) topics, (String) place));
    }
    return places;
  }
}
