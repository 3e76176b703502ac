package io.starling.bridge.document;

import io.starling.documents.Packed;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentKind;
import io.starling.kit.document.Reading;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Declares the documents of bridges. */
public final class BridgeKind implements DocumentKind<StoredBridge> {

  private static final String DOCUMENT = "document";
  private static final String PAUSED = "paused";
  private static final String STARTS = "starts";

  @Override
  public String name() {
    return "bridge";
  }

  @Override
  public Scope scope() {
    return Scope.CLUSTER;
  }

  @Override
  public Class<BridgeKeys> declaration() {
    return BridgeKeys.class;
  }

  @Override
  public @Nullable StoredBridge parse(Map<String, @Nullable Object> document, Reading reading) {
    BridgeDocument bridge = new BridgeReader(reading).bridge(document);
    return bridge == null ? null : new StoredBridge(bridge, Map.of());
  }

  @Override
  public String id(StoredBridge content) {
    return content.bridge().name();
  }

  @Override
  public Map<String, @Nullable Object> write(StoredBridge content) {
    return content.bridge().document();
  }

  @Override
  public List<String> examples() {
    return List.of(
        """
        name: centre
        urls: ["wss://127.0.0.1:1/ws"]
        realms:
          - uri: realm1
            authid: plant-7
            password: open sesame
            topics: [{uri: com.heat., match: prefix}]
        """);
  }

  @Override
  public Map<String, String> bondyNames() {
    return Map.of(
        "load", "router.bridge.add",
        "check", "router.bridge.check_spec",
        "list", "router.bridge.list",
        "get", "router.bridge.get",
        "delete", "router.bridge.remove",
        "pause", "router.bridge.stop",
        "resume", "router.bridge.start");
  }

  @Override
  public List<String> columns() {
    return List.of("name", "urls");
  }

  @Override
  public String encode(Document<StoredBridge> document) {
    Map<String, Object> value = new LinkedHashMap<>();
    value.put(DOCUMENT, write(document.content()));
    value.put(PAUSED, document.isPaused());
    value.put(STARTS, document.content().starts());
    return Packed.write(value);
  }

  @Override
  public Document<StoredBridge> decode(String id, String value, Reading reading) {
    Map<?, ?> stored = Packed.read(value) instanceof Map<?, ?> object ? object : Map.of();
    Map<String, Map<String, String>> starts = new TreeMap<>();
    if (stored.get(STARTS) instanceof Map<?, ?> realms) {
      realms.forEach(
          (realm, positions) -> starts.put((String) realm, StoredBridge.positions(positions)));
    }
    return new Document<>(
        reading.realm(),
        id,
        StoredBridge.of(reading.parse(this, stored.get(DOCUMENT)).bridge(), starts),
        Boolean.TRUE.equals(stored.get(PAUSED)));
  }

  /** Returns the errors of {@code bridge load}, or a conflict with the bridge's state. */
  public List<String> problems(Document<StoredBridge> stored) {
    try {
      Reading.offline().parse(this, write(stored.content()));
    } catch (IllegalArgumentException refused) {
      return String.valueOf(refused.getMessage()).lines().toList();
    }
    return stored.content().bridge().isEnabled() || stored.isPaused()
        ? List.of()
        : List.of(
            "the bridge is running, although its document has 'enabled: false'. To stop it, run"
                + " 'starling bridge pause'. To keep it running, run 'starling bridge resume',"
                + " which sets 'enabled: true'");
  }
}
