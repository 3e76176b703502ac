package io.starling.store;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Changes that are applied atomically, and their preconditions.
 *
 * <pre>{@code
 * Entry old = store.get(key);
 * store.commit(
 *     new Transaction()
 *         .expect(key, old == null ? 0 : old.version())
 *         .put(key, value)
 *         .remove(other));
 * }</pre>
 *
 * <p>Changes are made in the order in which they were added. Threads: one; it may be committed
 * repeatedly.
 */
public final class Transaction {

  sealed interface Step {}

  record Expect(Key key, long version) implements Step {}

  /**
   * Sets a field, or removes it if the value is null.
   *
   * @param firstWins see {@link #putFirstWins}
   */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Set(Key key, String field, byte @Nullable [] value, long expires, boolean firstWins)
      implements Step {

    Set(Key key, String field, byte @Nullable [] value, long expires) {
      this(key, field, value, expires, false);
    }
  }

  record Drop(String realm) implements Step {}

  static final int STEP_BYTES = 100;

  private final List<Step> steps = new ArrayList<>();
  private long bytes;
  private int largest;

  /** Creates an empty transaction. */
  public Transaction() {}

  /**
   * Adds a precondition: the transaction fails with {@link StoreException.Conflict} if the entry
   * has another version. All preconditions are checked before the first change.
   *
   * @param version see {@link Entry#version()}; 0 if the entry must not exist
   */
  public Transaction expect(Key key, long version) {
    return add(new Expect(key, version), key, 0);
  }

  /** Sets the value of an entry that has no named fields. The value is copied. */
  public Transaction put(Key key, byte[] value) {
    return put(key, Cell.WHOLE, value);
  }

  /** Sets a field of an entry. The value is copied. */
  public Transaction put(Key key, String field, byte[] value) {
    return add(new Set(key, field, value.clone(), 0), key, value.length);
  }

  /**
   * Sets an entry's value with an expiry, by this node's clock. The entry is removed within two
   * seconds of that time, or when the store is next opened.
   */
  public Transaction put(Key key, byte[] value, Instant expires) {
    long millis = Math.max(1, expires.toEpochMilli());
    return add(new Set(key, Cell.WHOLE, value.clone(), millis), key, value.length);
  }

  /**
   * Sets the whole of an entry without making it newer. If two nodes create the entry
   * independently, the one created first wins, including its later changes through this method. A
   * concurrent {@link #put} wins over both.
   */
  public Transaction putFirstWins(Key key, byte[] value) {
    return add(new Set(key, Cell.WHOLE, value.clone(), 0, true), key, value.length);
  }

  /** Removes an entry with all its fields; does nothing when it is not there. */
  public Transaction remove(Key key) {
    return remove(key, Cell.WHOLE);
  }

  /** Removes a field of an entry; does nothing when it is not there. */
  public Transaction remove(Key key, String field) {
    return add(new Set(key, field, null, 0), key, 0);
  }

  /**
   * Removes all entries of a realm with one small write, however many there are. The realm can be
   * filled again immediately.
   */
  public Transaction dropRealm(String realm) {
    return add(new Drop(realm), new Key(realm, "", ""), 0);
  }

  private Transaction add(Step step, Key key, int valueBytes) {
    check(key.realm());
    check(key.type());
    check(key.id());
    steps.add(step);
    int names = key.realm().length() + key.type().length() + key.id().length();
    bytes += STEP_BYTES + names + valueBytes;
    largest = Math.max(largest, valueBytes);
    return this;
  }

  private static void check(String name) {
    if (!StandardCharsets.UTF_8.newEncoder().canEncode(name)) {
      throw new IllegalArgumentException(
          "a key contains an unpaired surrogate, which UTF-8 cannot encode: " + name);
    }
  }

  /**
   * Returns the fields that each changed entry would have if this transaction were applied to a
   * view. A removed entry has none. Callers must not modify the values.
   */
  public Map<Key, Map<String, byte[]>> outcome(View before) {
    Map<Key, Map<String, byte[]>> outcome = new HashMap<>();
    List<String> dropped = new ArrayList<>();
    for (Step step : steps) {
      switch (step) {
        case Expect _ -> {}
        case Drop(String realm) -> {
          dropped.add(realm);
          outcome.keySet().removeIf(key -> key.realm().equals(realm));
        }
        case Set set -> {
          Map<String, byte[]> fields =
              outcome.computeIfAbsent(
                  set.key, key -> fieldsOf(dropped.contains(key.realm()) ? null : before.get(key)));
          if (set.value != null) {
            fields.put(set.field, set.value);
          } else if (set.field.equals(Cell.WHOLE)) {
            fields.clear();
          } else {
            fields.remove(set.field);
          }
        }
      }
    }
    return outcome;
  }

  private static Map<String, byte[]> fieldsOf(@Nullable Entry entry) {
    Map<String, byte[]> fields = new TreeMap<>();
    if (entry != null) {
      entry.fields().forEach(name -> fields.put(name, Objects.requireNonNull(entry.value(name))));
    }
    return fields;
  }

  List<Step> steps() {
    return steps;
  }

  /** Returns its estimated size in the log. */
  long bytes() {
    return bytes;
  }

  /** Returns the length of the largest value. */
  int largest() {
    return largest;
  }
}
