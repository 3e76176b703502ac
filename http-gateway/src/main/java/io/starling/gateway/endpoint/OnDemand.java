package io.starling.gateway.endpoint;

import java.util.AbstractMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A map whose values are computed lazily, because expressions read few of them.
 *
 * <p>Threads: one at a time.
 */
public final class OnDemand extends AbstractMap<String, @Nullable Object> {

  private final Set<String> names;
  private final Function<String, @Nullable Object> maker;

  /** The values that were computed or put. */
  private final Map<String, @Nullable Object> made = new HashMap<>(8);

  /**
   * Creates a lazy map.
   *
   * @param names the keys whose values are computed
   * @param maker computes a value, at most once per key
   */
  public OnDemand(Set<String> names, Function<String, @Nullable Object> maker) {
    this.names = names;
    this.maker = maker;
  }

  @Override
  public @Nullable Object get(@Nullable Object key) {
    Object present = made.get(key);
    if (present == null
        && key instanceof String name
        && names.contains(name)
        && !made.containsKey(name)) {
      present = maker.apply(name);
      made.put(name, present);
    }
    return present;
  }

  @Override
  public boolean containsKey(@Nullable Object key) {
    return made.containsKey(key) || (key != null && names.contains(key));
  }

  @Override
  public @Nullable Object put(String name, @Nullable Object value) {
    return made.put(name, value);
  }

  @Override
  public Set<Entry<String, @Nullable Object>> entrySet() {
    names.forEach(this::get);
    return made.entrySet();
  }
}
