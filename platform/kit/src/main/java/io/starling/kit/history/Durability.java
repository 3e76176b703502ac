package io.starling.kit.history;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Whether an outgoing entry of a bridge or rule reads a durable history, and why. */
public enum Durability {
  /** Set explicitly, or another setting rules out durability. */
  LIVE,
  /** Set explicitly. */
  DURABLE,
  /** Unset, and {@link DurabilityDefaults} has not made the entry durable. */
  LIVE_BY_DEFAULT,
  /** Unset, and a durable history covers the entry. */
  DURABLE_BY_DEFAULT;

  /**
   * Returns what a document says.
   *
   * @param durable the entry's key of that name
   * @param isPossible whether the entry's other keys allow it to be durable
   */
  public static Durability of(@Nullable Boolean durable, boolean isPossible) {
    if (durable == null) {
      return isPossible ? LIVE_BY_DEFAULT : LIVE;
    }
    return durable ? DURABLE : LIVE;
  }

  public boolean isDurable() {
    return this == DURABLE || this == DURABLE_BY_DEFAULT;
  }

  public boolean isDefault() {
    return this == LIVE_BY_DEFAULT || this == DURABLE_BY_DEFAULT;
  }

  /**
   * Returns whether a history with {@code full: refuse} waits for the entry. A document must ask
   * for that, or a forgotten bridge would stop all publishers.
   */
  public boolean isAwaited() {
    return this == DURABLE;
  }

  /** Applies another default. An explicit setting is kept. */
  public Durability withDefault(boolean isDurable) {
    if (!isDefault()) {
      return this;
    }
    return isDurable ? DURABLE_BY_DEFAULT : LIVE_BY_DEFAULT;
  }

  /**
   * Returns the suffix that distinguishes an entry's position key from other entries for its topic.
   * It is empty for the first entry, and for one with {@code durable: true}.
   */
  public static <E> String keySuffix(E entry, List<E> ofTopic, Function<E, Durability> durability) {
    if (!durability.apply(entry).isDefault()) {
      return "";
    }
    long earlier =
        ofTopic.stream().map(durability).filter(DURABLE::equals).count()
            + ofTopic.stream()
                .takeWhile(other -> !other.equals(entry))
                .map(durability)
                .filter(Durability::isDefault)
                .count();
    return earlier == 0 ? "" : " #" + (earlier + 1);
  }
}
