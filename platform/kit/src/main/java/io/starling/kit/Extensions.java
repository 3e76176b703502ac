package io.starling.kit;

import java.util.HashMap;
import java.util.Map;

/**
 * Implementations that features supply, at most one for each type. The node and other features look
 * them up by type, so a new extension point needs no new method in {@link Feature}.
 *
 * <pre>{@code
 * public Extensions extensions() {
 *   return Extensions.of(Tracer.class, tracer);
 * }
 * }</pre>
 *
 * <p>Threads: immutable.
 */
public final class Extensions {

  /** Supplies nothing. */
  public static final Extensions NONE = new Extensions(Map.of());

  private final Map<Class<?>, Object> byType;

  private Extensions(Map<Class<?>, Object> byType) {
    this.byType = byType;
  }

  /** Returns extensions with one implementation. */
  public static <T> Extensions of(Class<T> type, T implementation) {
    return new Extensions(Map.of(type, implementation));
  }

  /**
   * Returns these extensions together with others.
   *
   * @throws FeatureException if both supply the same type
   */
  public Extensions and(Extensions others) {
    Map<Class<?>, Object> both = new HashMap<>(byType);
    others.byType.forEach(
        (type, implementation) -> {
          if (both.putIfAbsent(type, implementation) != null) {
            throw new FeatureException(
                "two features supply " + type.getSimpleName() + "; remove one of them");
          }
        });
    return new Extensions(both);
  }

  /** Returns the implementation of a type, or {@code fallback} if there is none. */
  public <T> T get(Class<T> type, T fallback) {
    return type.cast(byType.getOrDefault(type, fallback));
  }
}
