package io.starling.wamp.message;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Unmodifiable copies, without nulls, of collections whose keys a client chooses. {@link
 * Set#copyOf} and {@link Map#copyOf} are compact, but take quadratic time for equal hash codes.
 */
public final class Copies {

  private static final int COMPACT_MAX = 256;

  private Copies() {}

  /** Like {@link Set#copyOf}. */
  public static <K extends Comparable<K>> Set<K> ofSet(Collection<K> keys) {
    return keys.size() <= COMPACT_MAX
        ? Set.copyOf(keys)
        : Collections.unmodifiableSet(new HashSet<>(List.copyOf(keys)));
  }

  /** Like {@link Map#copyOf}. */
  public static <K extends Comparable<K>, V> Map<K, V> ofMap(Map<K, ? extends V> map) {
    if (map.size() <= COMPACT_MAX) {
      return Map.copyOf(map);
    }
    Map<K, V> copy = HashMap.newHashMap(map.size());
    map.forEach(
        (key, value) -> copy.put(Objects.requireNonNull(key), Objects.requireNonNull(value)));
    return Collections.unmodifiableMap(copy);
  }
}
