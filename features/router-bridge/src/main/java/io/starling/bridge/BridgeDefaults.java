package io.starling.bridge;

import io.starling.bridge.document.BridgeDocument;
import io.starling.bridge.document.Direction;
import io.starling.bridge.document.DurableEntry;
import io.starling.bridge.document.Share;
import io.starling.bridge.document.SpanDocument;
import io.starling.bridge.document.StoredBridge;
import io.starling.kit.history.Backlog;
import io.starling.kit.history.DurabilityDefaults;
import io.starling.kit.history.DurabilityDefaults.Decision;
import io.starling.kit.history.DurabilityDefaults.Entry;
import io.starling.router.Router;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Applies the decisions of {@link DurabilityDefaults} to bridges. */
record BridgeDefaults(SecurityDirectory directory, Supplier<Router> router)
    implements DurabilityDefaults.Contents<StoredBridge> {

  /** Returns a document in which the topics without the key {@code durable} follow a decision. */
  static BridgeDocument decided(BridgeDocument bridge, Decision decision) {
    return bridge.withDefaults((shared, share) -> decision.isDurable(describe(shared, share)));
  }

  private static Entry describe(SpanDocument shared, Share share) {
    return new Entry(
        shared.realm(), share.names().match(), Uri.of(share.names().from()), share.durability());
  }

  @Override
  public List<Entry> outgoingEntries(StoredBridge stored) {
    return stored.bridge().realms().stream()
        .flatMap(
            shared ->
                shared.topics().stream()
                    .filter(share -> share.direction().isOut())
                    .map(share -> describe(shared, share)))
        .toList();
  }

  @Override
  public StoredBridge withDecision(StoredBridge stored, Decision decision) {
    BridgeDocument bridge = decided(stored.bridge(), decision);
    Map<String, Map<String, String>> starts = new TreeMap<>();
    for (SpanDocument shared : bridge.realms()) {
      String realm = shared.realm().text();
      starts.put(realm, starts(shared, stored.starts().getOrDefault(realm, Map.of())));
    }
    starts.values().removeIf(Map::isEmpty);
    return new StoredBridge(bridge, starts);
  }

  private Map<String, String> starts(SpanDocument shared, Map<String, String> before) {
    Realm realm = directory.realm(shared.realm());
    Map<String, String> starts = new TreeMap<>(before);
    for (Share share : shared.topics()) {
      if (share.durability().isDefault()) {
        DurableEntry entry = DurableEntry.of(Direction.OUT, share, shared);
        if (share.durability().isDurable()) {
          starts.computeIfAbsent(
              entry.key(), _ -> Backlog.end(router.get(), realm, entry.match(), entry.source()));
        } else {
          starts.remove(entry.key());
        }
      }
    }
    return starts;
  }
}
