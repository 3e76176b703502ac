package io.starling.kit.assignment;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Spreads keys over nodes by rendezvous hashing with bounded loads. The result depends only on the
 * set of keys and the set of nodes, so all nodes compute the same one.
 *
 * <p>Each key has a home, which is the node with the highest score for it. Hashing alone spreads a
 * few hundred keys unevenly. If a node's load differs from the average by more than the tolerance,
 * keys are displaced from the fullest node to the emptiest one.
 *
 * <p>The scores are part of the cluster protocol.
 */
final class Placement<K> {

  /** The allowed difference from the average load. It is at least one key. */
  private static final double TOLERANCE = 0.2;

  private final Map<K, String> homes = new HashMap<>();
  private final Map<String, Set<K>> byHome = new TreeMap<>();
  private Map<K, String> displaced = Map.of();

  Placement(Set<String> nodes) {
    setNodes(nodes);
  }

  /** Replaces the nodes. {@link #balance} must follow. */
  void setNodes(Set<String> nodes) {
    List<K> keys = List.copyOf(homes.keySet());
    byHome.clear();
    nodes.forEach(node -> byHome.put(node, new HashSet<>()));
    keys.forEach(this::add);
  }

  /** Adds a key. {@link #balance} must follow. */
  void add(K key) {
    String home = home(key);
    homes.put(key, home);
    keysAt(home).add(key);
  }

  /** Removes a key. {@link #balance} must follow. */
  void remove(K key) {
    String home = homes.remove(key);
    if (home != null) {
      keysAt(home).remove(key);
    }
  }

  Set<K> keys() {
    return homes.keySet();
  }

  /** Returns the node for a key. A key that was not added gets its home. */
  String nodeOf(K key) {
    String node = displaced.getOrDefault(key, homes.get(key));
    return node == null ? home(key) : node;
  }

  /** Brings all loads within the tolerance, and returns the keys that may have moved. */
  Set<K> balance() {
    Set<K> affected = new HashSet<>(displaced.keySet());
    displaced = displace();
    affected.addAll(displaced.keySet());
    return affected;
  }

  private Map<K, String> displace() {
    Map<String, Integer> loads = new TreeMap<>();
    byHome.forEach((node, keys) -> loads.put(node, keys.size()));
    double average = (double) homes.size() / loads.size();
    double tolerance = Math.max(1, TOLERANCE * average);
    Map<K, String> moves = new HashMap<>();
    Map<List<String>, Queue<K>> candidates = new HashMap<>();
    while (true) {
      var fullest = Collections.max(loads.entrySet(), Map.Entry.comparingByValue());
      var emptiest = Collections.min(loads.entrySet(), Map.Entry.comparingByValue());
      if (fullest.getValue() - average <= tolerance && average - emptiest.getValue() <= tolerance) {
        return moves;
      }
      String from = fullest.getKey();
      String to = emptiest.getKey();
      K key = candidates.computeIfAbsent(List.of(from, to), _ -> byPreference(from, to)).remove();
      if (moves.putIfAbsent(key, to) == null) {
        loads.merge(from, -1, Integer::sum);
        loads.merge(to, 1, Integer::sum);
      }
    }
  }

  /** Returns the keys of one node, starting with the key that scores highest on another node. */
  private Queue<K> byPreference(String from, String to) {
    return keysAt(from).stream()
        .map(key -> Map.entry(key, score(key, to)))
        .sorted(
            Map.Entry.<K, Long>comparingByValue()
                .reversed()
                .thenComparing(scored -> scored.getKey().toString()))
        .map(Map.Entry::getKey)
        .collect(Collectors.toCollection(ArrayDeque::new));
  }

  private Set<K> keysAt(String node) {
    return Objects.requireNonNull(byHome.get(node));
  }

  private String home(K key) {
    return Collections.max(byHome.keySet(), Comparator.comparingLong(node -> score(key, node)));
  }

  /** FNV-1a, followed by the finalizer of SplitMix64, so that similar names score independently. */
  private long score(K key, String node) {
    String text = node + '\0' + key;
    long hash = 0xCBF2_9CE4_8422_2325L;
    for (int i = 0; i < text.length(); i++) {
      hash = (hash ^ text.charAt(i)) * 0x0100_0000_01B3L;
    }
    hash = (hash ^ hash >>> 30) * 0xBF58_476D_1CE4_E5B9L;
    hash = (hash ^ hash >>> 27) * 0x94D0_49BB_1331_11EBL;
    return hash ^ hash >>> 31;
  }
}
