package io.starling.bridge;

import io.starling.documents.Findings;
import io.starling.documents.Packed;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A bridge as the store holds it.
 *
 * @param starts where durable entries start until they have saved a position, by realm and {@link
 *     DurableEntry#key}. They are stored with the document, so no event falls between a load and
 *     the first connection
 */
record StoredBridge(
    BridgeDocument bridge, boolean isPaused, Map<String, Map<String, String>> starts) {

  private static final String DOCUMENT = "document";
  private static final String PAUSED = "paused";
  private static final String STARTS = "starts";

  /**
   * Reads the value of a store entry.
   *
   * @throws IllegalArgumentException with all errors that prevent the bridge from running
   */
  static StoredBridge read(String value) {
    Map<?, ?> stored = Packed.read(value) instanceof Map<?, ?> object ? object : Map.of();
    BridgeDocument bridge =
        BridgeReader.read(stored.get(DOCUMENT), _ -> true, Findings.ofStored(), new ArrayList<>());
    Map<String, Map<String, String>> starts = new TreeMap<>();
    if (stored.get(STARTS) instanceof Map<?, ?> realms) {
      realms.forEach((realm, positions) -> starts.put((String) realm, Places.strings(positions)));
    }
    return new StoredBridge(bridge, Boolean.TRUE.equals(stored.get(PAUSED)), starts);
  }

  /** Returns the value of its store entry. */
  String write() {
    Map<String, Object> value = new LinkedHashMap<>();
    value.put(DOCUMENT, bridge.document());
    value.put(PAUSED, isPaused);
    value.put(STARTS, starts);
    return Packed.write(value);
  }

  /** Returns this bridge paused or resumed. Resuming also enables its document. */
  StoredBridge withPaused(boolean paused) {
    return new StoredBridge(paused ? bridge : bridge.enabled(), paused, starts);
  }

  /** Returns what {@code bridge load} would refuse, or what contradicts the bridge's state. */
  List<String> problems() {
    List<String> problems = new ArrayList<>();
    try {
      BridgeReader.read(bridge.document(), _ -> true, new Findings(), new ArrayList<>());
    } catch (IllegalArgumentException refused) {
      problems.addAll(String.valueOf(refused.getMessage()).lines().toList());
    }
    if (!bridge.isEnabled() && !isPaused) {
      problems.add("it is running although its document has enabled: false; pause or resume it");
    }
    return problems;
  }
}
