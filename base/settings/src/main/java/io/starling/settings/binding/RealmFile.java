package io.starling.settings.binding;

import io.starling.settings.ConfigException;
import java.io.IOException;
import java.io.Reader;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * A file of realms that are sent to a node: objects, lists of them, and objects with a list {@code
 * realms} as the configuration of a node has it; several of these are separated by {@code ---}.
 *
 * <p>The file may be longer than memory. It is read once to find its realms and everything that is
 * wrong, and again whenever somebody wants what is in their lists.
 */
public final class RealmFile implements AutoCloseable {
  private static final int ERRORS_MAX = 100;
  private static final LoadSettings SETTINGS =
      YamlReader.settings().setCodePointLimit(Integer.MAX_VALUE).build();

  /** Gets the realms of a file. */
  public interface Listener {

    /** An item of one of the long lists of the next realm. */
    void item(String list, @Nullable Object item);

    /** A realm whose lists are complete. */
    void end(Realm realm);
  }

  /** Where a realm is in the file. */
  private record Place(int document, KeyPath path) {}

  /** A realm of the file, without the items of its long lists. */
  public static final class Realm {
    private final Place place;
    private final Value.Mapping tree;

    private Realm(Place place, Value.Mapping tree) {
      this.place = place;
      this.tree = tree;
    }

    /** Returns the keys and values; null where nothing is written behind a key. */
    public Map<String, @Nullable Object> content() {
      return plain(tree);
    }
  }

  private final String name;
  private final FileChannel file;
  private final List<Realm> realms = new ArrayList<>();
  private long objects;

  private RealmFile(String name, FileChannel file) {
    this.name = name;
    this.file = file;
  }

  /**
   * Opens a file, or standard input for {@code -}, and checks it.
   *
   * @throws IOException when it cannot be read
   * @throws ConfigException with everything that is wrong
   */
  public static RealmFile open(Path path) throws IOException {
    RealmFile opened = new RealmFile(path.toString(), TextFile.open(path));
    try {
      opened.findRealms();
      return opened;
    } catch (IOException | RuntimeException e) {
      opened.close();
      throw e;
    }
  }

  /** Returns the realms in the order of the file. */
  public List<Realm> realms() {
    return Collections.unmodifiableList(realms);
  }

  /** Returns how many items the long lists of all realms have. */
  public long objects() {
    return objects;
  }

  private void findRealms() throws IOException {
    Problems problems = new Problems(false);
    YamlReader reader = YamlReader.of(name, problems);
    walk(
        new Visitor() {
          @Override
          public void item(Place realm, String list, KeyPath path, Node item) {
            objects++;
            EmptyKeys.report(list, reader.read(item, path), path, problems);
            if (problems.errors() >= ERRORS_MAX) {
              problems.throwIfAny();
            }
          }

          @Override
          public void end(Place place) {}

          @Override
          public void document(int number, Node root) {
            if (!root.getTag().equals(Tag.NULL)) {
              addRealms(number, reader.read(root, KeyPath.ROOT), problems);
            }
          }
        },
        reader);
    problems.throwIfAny();
  }

  private void addRealms(int document, Value top, Problems problems) {
    KeyPath path = KeyPath.ROOT;
    Value listed = top;
    if (top instanceof Value.Mapping mapping
        && mapping.get("realms") instanceof Value.Sequence named) {
      path = path.child("realms");
      listed = named;
    }
    if (!(listed instanceof Value.Sequence(List<Value> items, _, _))) {
      addRealm(new Place(document, path), listed, problems);
      return;
    }
    for (int i = 0; i < items.size(); i++) {
      addRealm(new Place(document, path.item(i)), items.get(i), problems);
    }
  }

  private void addRealm(Place place, Value value, Problems problems) {
    if (value instanceof Value.Mapping mapping) {
      EmptyKeys.report("", mapping, place.path, problems);
      realms.add(new Realm(place, mapping));
    } else {
      problems.error(
          value.origin(), KeyPath.ROOT, "expected keys with values, found " + value.noun());
    }
  }

  /**
   * Reads realms with what is in their lists.
   *
   * @throws IOException when the file cannot be read any more
   */
  public void read(Predicate<Realm> which, Listener listener) throws IOException {
    Map<Place, Realm> open = new LinkedHashMap<>();
    realms.stream().filter(which).forEach(realm -> open.put(realm.place, realm));
    Problems problems = new Problems(false);
    YamlReader reader = YamlReader.of(name, problems);
    walk(
        new Visitor() {
          @Override
          public void item(Place realm, String list, KeyPath path, Node item) {
            if (open.containsKey(realm)) {
              listener.item(list, plain(reader.read(item, path)));
            }
          }

          @Override
          public void end(Place place) {
            Realm realm = open.remove(place);
            if (realm != null) {
              listener.end(realm);
            }
          }

          @Override
          public void document(int number, Node root) {
            // Realms that are another's alias have no end of their own.
            List.copyOf(open.keySet()).stream()
                .filter(place -> place.document == number)
                .forEach(this::end);
          }
        },
        reader);
    problems.throwIfAny();
  }

  /**
   * Returns the problems that a node has told of a realm, a line for each, with their places in
   * front.
   */
  public String located(Realm realm, String problems) {
    ProblemPlaces places = new ProblemPlaces(problems);
    YamlReader reader = YamlReader.of(name, new Problems(false));
    try {
      walk(
          new Visitor() {
            @Override
            public void item(Place place, String list, KeyPath path, Node item) {
              if (place.equals(realm.place) && places.asksFor(list, path)) {
                places.add(list, path, reader.read(item, path));
              }
            }

            @Override
            public void end(Place place) {}

            @Override
            public void document(int number, Node root) {}
          },
          reader);
    } catch (IOException _) {
      return problems; // As they are, when the file is gone.
    }
    return places.in(realm.tree);
  }

  // ---------------------------------------------------------------------------- the file

  /** Gets everything that is in the file. */
  private interface Visitor {

    void item(Place realm, String list, KeyPath path, Node item);

    void end(Place realm);

    void document(int number, Node root);
  }

  private void walk(Visitor visitor, YamlReader reader) throws IOException {
    try {
      BoundedYaml.Bounded events = BoundedYaml.events(SETTINGS, text());
      int[] number = {0};
      RealmComposer composer =
          new RealmComposer(
              SETTINGS,
              events,
              new RealmComposer.Listener() {
                @Override
                public void item(KeyPath realm, String list, KeyPath path, Node item) {
                  visitor.item(new Place(number[0], realm), list, path, item);
                }

                @Override
                public void end(KeyPath realm) {
                  visitor.end(new Place(number[0], realm));
                }
              });
      while (composer.hasNext()) {
        visitor.document(number[0], composer.next());
        number[0]++;
      }
    } catch (YamlEngineException e) {
      if (e.getCause() instanceof IOException unreadable) {
        throw unreadable;
      }
      reader.report(e, KeyPath.ROOT, text());
    }
  }

  private Reader text() throws IOException {
    file.position(0);
    return TextFile.reader(Channels.newInputStream(file));
  }

  private static Map<String, @Nullable Object> plain(Value.Mapping mapping) {
    Map<String, @Nullable Object> plain = new LinkedHashMap<>();
    mapping.entries().forEach((key, entry) -> plain.put(key, plain(entry.value())));
    return plain;
  }

  private static @Nullable Object plain(Value value) {
    return switch (value) {
      case Value.Scalar scalar -> scalar.absent() ? null : scalar.plain();
      case Value.Mapping mapping -> plain(mapping);
      case Value.Sequence sequence -> {
        List<@Nullable Object> items = new ArrayList<>();
        sequence.items().forEach(item -> items.add(plain(item)));
        yield Collections.unmodifiableList(items);
      }
    };
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
