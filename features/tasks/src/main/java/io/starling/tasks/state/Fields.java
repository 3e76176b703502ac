package io.starling.tasks.state;

import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads the values of a list in order. Later versions can append values, which are ignored. */
public final class Fields {

  private final Iterator<?> values;

  /** Starts at the first value of a list. */
  public Fields(@Nullable Object list) {
    this.values = ((List<?>) Objects.requireNonNull(list)).iterator();
  }

  public boolean hasNext() {
    return values.hasNext();
  }

  /** Passes over some fields. */
  public void skip(int count) {
    for (int i = 0; i < count; i++) {
      values.next();
    }
  }

  public long number() {
    return ((Number) values.next()).longValue();
  }

  public int count() {
    return Math.toIntExact(number());
  }

  public boolean flag() {
    return (Boolean) values.next();
  }

  public String text() {
    return (String) values.next();
  }

  public byte[] bytes() {
    return (byte[]) values.next();
  }

  public List<?> list() {
    return (List<?>) values.next();
  }

  public List<String> texts() {
    return list().stream().map(String.class::cast).toList();
  }

  public Fields nested() {
    return new Fields(list());
  }

  /** Reads the result of {@link #of(UUID)}. */
  public UUID id() {
    Fields halves = nested();
    return new UUID(halves.number(), halves.number());
  }

  /** Returns an id as a value. */
  public static List<?> of(UUID id) {
    return List.of(id.getMostSignificantBits(), id.getLeastSignificantBits());
  }
}
