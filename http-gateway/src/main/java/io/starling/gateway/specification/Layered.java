package io.starling.gateway.specification;

import java.util.AbstractMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Overlays a level's definitions on its parent's without copying, because thousands of paths can
 * each inherit thousands of variables.
 *
 * @param <V> the type of values, which are never null
 */
final class Layered<V> extends AbstractMap<String, V> {

  private final Map<String, V> own;
  private final Map<String, V> above;

  Layered(Map<String, V> own, Map<String, V> above) {
    this.own = own;
    this.above = above;
  }

  @Override
  public @Nullable V get(@Nullable Object name) {
    V found = own.get(name);
    return found != null ? found : above.get(name);
  }

  @Override
  public boolean containsKey(@Nullable Object name) {
    return get(name) != null;
  }

  @Override
  public Set<Entry<String, V>> entrySet() {
    Map<String, V> all = new LinkedHashMap<>(above);
    all.putAll(own);
    return all.entrySet();
  }
}
