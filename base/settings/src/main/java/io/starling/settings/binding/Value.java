package io.starling.settings.binding;

import io.starling.settings.Origin;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A value as it was written, before anything is known about its type. */
sealed interface Value {

  Origin origin();

  /** Returns what the value is called in a message. */
  String noun();

  /**
   * Returns maps, lists, strings, numbers and booleans, with or without the keys that are blank.
   */
  @Nullable Object toPlain(boolean withBlanks);

  /**
   * A single value.
   *
   * @param text the characters without quotes
   * @param absent whether {@code null}, {@code ~} or nothing was written, which leaves a key unset
   * @param plain its string, number or boolean in a free-form document
   * @param fault the syntax error that made it a literal string; null if it is valid YAML
   */
  record Scalar(String text, boolean absent, Object plain, Origin origin, @Nullable Fault fault)
      implements Value {

    /** Creates a string or an absent value. */
    Scalar(String text, boolean absent, Origin origin) {
      this(text, absent, text, origin, null);
    }

    /** Creates a literal string from invalid YAML. */
    Scalar(String text, Origin origin, Fault fault) {
      this(text, false, text, origin, fault);
    }

    @Override
    public String noun() {
      return absent ? "nothing" : "a single value";
    }

    @Override
    public @Nullable Object toPlain(boolean withBlanks) {
      return absent ? null : plain;
    }
  }

  /** A YAML syntax error. */
  record Fault(Origin origin, String message) {}

  /** Returns the literal text after the key; null if it is unknown, or not the value alone. */
  default @Nullable String written() {
    return null;
  }

  /**
   * A list.
   *
   * @param written see {@link Value#written}
   */
  record Sequence(List<Value> items, Origin origin, @Nullable String written) implements Value {
    public Sequence {
      items = List.copyOf(items);
    }

    Sequence(List<Value> items, Origin origin) {
      this(items, origin, null);
    }

    /** Returns the item for a segment such as {@code [0]}; null if it is out of range. */
    private @Nullable Value item(String segment) {
      int index = Integer.parseInt(segment, 1, segment.length() - 1, 10);
      return index < items.size() ? items.get(index) : null;
    }

    @Override
    public String noun() {
      return "a list";
    }

    @Override
    public List<?> toPlain(boolean withBlanks) {
      return items.stream().<@Nullable Object>map(item -> item.toPlain(withBlanks)).toList();
    }
  }

  /**
   * Keys with values, in source order.
   *
   * @param written see {@link Value#written}
   */
  record Mapping(Map<String, Entry> entries, Origin origin, @Nullable String written)
      implements Value {
    public Mapping {
      entries = new LinkedHashMap<>(entries);
    }

    Mapping(Map<String, Entry> entries, Origin origin) {
      this(entries, origin, null);
    }

    static Mapping of(String key, Value value) {
      return new Mapping(Map.of(key, new Entry(value.origin(), value)), value.origin());
    }

    static Mapping empty() {
      return new Mapping(Map.of(), new Origin.Default());
    }

    @Override
    public String noun() {
      return "a mapping";
    }

    @Override
    public Map<String, @Nullable Object> toPlain(boolean withBlanks) {
      Map<String, @Nullable Object> plain = new LinkedHashMap<>();
      entries.forEach((key, entry) -> plain.put(key, entry.value().toPlain(withBlanks)));
      plain.values().removeIf(value -> value == null && !withBlanks);
      return plain;
    }

    /** Returns the value under {@code key}, or null when there is none or it was left empty. */
    @Nullable Value get(String key) {
      Entry entry = entries.get(key);
      if (entry == null || (entry.value() instanceof Scalar scalar && scalar.absent())) {
        return null;
      }
      return entry.value();
    }

    /** Returns the subtree at {@code path}, or null if there is none. */
    @Nullable Value find(KeyPath path) {
      Value here = this;
      for (String segment : path.segments()) {
        here = step(here, segment);
        if (here == null) {
          return null;
        }
      }
      return here;
    }

    /**
     * Returns the origin of {@code path}, or else of its nearest ancestor that is not a default.
     */
    Origin nearest(KeyPath path) {
      Origin nearest = origin;
      Value here = this;
      for (String segment : path.segments()) {
        here = step(here, segment);
        if (here == null) {
          break;
        }
        nearest = here.origin() instanceof Origin.Default ? nearest : here.origin();
      }
      return nearest;
    }

    /** Returns this tree overridden by {@code over}. Mappings are merged; the rest is replaced. */
    Mapping overlaidWith(Mapping over) {
      Map<String, Entry> joined = new LinkedHashMap<>(entries);
      over.entries.forEach((key, entry) -> joined.merge(key, entry, Entry::overlaidWith));
      return new Mapping(joined, over.origin, over.written);
    }

    /**
     * Returns this tree with further items in the list {@code section}: see {@link
     * Layers#joinItems}.
     */
    Mapping joined(String section, String identity, List<Value> items, Problems problems) {
      List<Value> all = new ArrayList<>();
      Origin listOrigin = items.isEmpty() ? origin : items.getFirst().origin();
      if (get(section) instanceof Sequence(List<Value> present, Origin at, _)) {
        all.addAll(present);
        listOrigin = at;
      }
      Map<String, Integer> places = new HashMap<>();
      for (int i = 0; i < all.size(); i++) {
        String name = nameOf(all.get(i), identity);
        if (name != null) {
          places.putIfAbsent(name, i);
        }
      }
      for (Value item : items) {
        String name = nameOf(item, identity);
        Integer index = name == null ? null : places.putIfAbsent(name, all.size());
        if (index == null) {
          all.add(item);
        } else {
          KeyPath path = KeyPath.ROOT.child(section).item(index);
          all.set(index, ((Mapping) all.get(index)).with((Mapping) item, identity, path, problems));
        }
      }
      Map<String, Entry> changed = new LinkedHashMap<>(entries);
      Entry before = entries.get(section);
      changed.put(
          section,
          new Entry(
              before == null ? listOrigin : before.keyOrigin(), new Sequence(all, listOrigin)));
      return new Mapping(changed, origin);
    }

    private static @Nullable String nameOf(Value item, String identity) {
      return item instanceof Mapping mapping && mapping.get(identity) instanceof Scalar scalar
          ? scalar.text()
          : null;
    }

    private Mapping with(Mapping more, String identity, KeyPath path, Problems problems) {
      Map<String, Entry> joined = new LinkedHashMap<>(entries);
      more.entries.forEach(
          (key, entry) -> {
            Entry present = joined.get(key);
            if (present == null) {
              joined.put(key, entry);
            } else if (present.value() instanceof Sequence(List<Value> first, Origin at, _)
                && entry.value() instanceof Sequence(List<Value> second, _, _)) {
              List<Value> both = new ArrayList<>(first);
              both.addAll(second);
              joined.put(key, new Entry(present.keyOrigin(), new Sequence(both, at)));
            } else if (!key.equals(identity)) {
              problems.error(
                  entry.keyOrigin(),
                  path.child(key),
                  "is set twice; it first appears at " + present.keyOrigin().describe());
            }
          });
      return new Mapping(joined, origin);
    }

    private static @Nullable Value step(Value from, String segment) {
      return switch (from) {
        case Mapping mapping -> mapping.get(segment);
        case Sequence sequence when segment.startsWith("[") -> sequence.item(segment);
        case Sequence _, Scalar _ -> null;
      };
    }
  }

  /**
   * A value with the origin of its key, which differs from the value's.
   *
   * @param keyOrigin where the key was written
   */
  record Entry(Origin keyOrigin, Value value) {

    private Entry overlaidWith(Entry over) {
      return switch (over.value) {
        case Mapping upper when value instanceof Mapping lower ->
            new Entry(over.keyOrigin, lower.overlaidWith(upper));
        case Scalar scalar when scalar.absent() && outlastsNothing() -> this;
        case Mapping _, Scalar _, Sequence _ -> over;
      };
    }

    /** Returns whether the value survives a blank in a higher layer. Sections and defaults do. */
    private boolean outlastsNothing() {
      return value instanceof Mapping || value.origin() instanceof Origin.Default;
    }
  }
}
