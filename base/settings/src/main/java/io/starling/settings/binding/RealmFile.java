package io.starling.settings.binding;

import io.starling.settings.ConfigException;
import io.starling.settings.ConfigProblem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A file of realms to send to a node. Each of its YAML documents is a realm, a list of realms, or
 * an object with a list {@code realms}, as in a node's configuration.
 *
 * <p>The file can be larger than memory. It is read once to find its realms and all errors, and
 * again whenever the items of their lists are needed.
 */
public final class RealmFile implements AutoCloseable {
  private static final int ERRORS_MAX = 100;

  /** The lists of a realm that can be larger than memory. */
  private static final Set<String> LISTS = Set.of("users", "groups", "sources", "grants");

  /** A key and its problem in a node's error, after the position of the document. */
  private static final Pattern PROBLEM = Pattern.compile("(?:\\[0]\\.?)?([^ :]+): (.*)");

  /** Gets the realms of a file. */
  public interface Listener {

    /** An item of one of the long lists of the next realm. */
    void item(String list, @Nullable Object item);

    /** A realm whose lists are complete. */
    void end(Realm realm);
  }

  /** Where a realm is in the file. */
  record Place(int document, KeyPath path) {}

  /** A realm of the file, without the items of its long lists. */
  public static final class Realm {
    private final Place place;
    private final Value.Mapping tree;

    private Realm(Place place, Value.Mapping tree) {
      this.place = place;
      this.tree = tree;
    }

    /** Returns the keys and values; a blank key has null. */
    public Map<String, @Nullable Object> content() {
      return tree.toPlain(true);
    }
  }

  private final String name;
  private final RepeatableInput file;
  private final TextKeys textKeys;
  private final List<Realm> realms = new ArrayList<>();
  private long objects;

  private RealmFile(String name, RepeatableInput file, TextKeys textKeys) {
    this.textKeys = textKeys;
    this.name = name;
    this.file = file;
  }

  /**
   * Opens a file, or standard input for {@code -}, and checks it.
   *
   * @throws IOException when it cannot be read
   * @throws ConfigException with all errors
   */
  public static RealmFile open(Path path, TextKeys textKeys) throws IOException {
    RealmFile opened = new RealmFile(path.toString(), RepeatableInput.open(path), textKeys);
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
    new Pass() {
      @Override
      void item(Place realm, String list, int index, Value item) {
        objects++;
        EmptyKeys.report(list, item, realm.path.child(list).item(index), problems);
        if (problems.errors() >= ERRORS_MAX) {
          problems.throwIfAny();
        }
      }

      @Override
      void document(int number, Value root) {
        addRealms(number, root, problems);
      }
    }.run();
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
   * Streams the selected realms and their list items to the listener.
   *
   * @throws IOException when the file cannot be read any more
   */
  public void read(Predicate<Realm> which, Listener listener) throws IOException {
    Map<Place, Realm> open = new LinkedHashMap<>();
    realms.stream().filter(which).forEach(realm -> open.put(realm.place, realm));
    new Pass() {
      @Override
      void item(Place realm, String list, int index, Value item) {
        if (open.containsKey(realm)) {
          listener.item(list, item.toPlain(true));
        }
      }

      @Override
      void end(Place place) {
        Realm realm = open.remove(place);
        if (realm != null) {
          listener.end(realm);
        }
      }

      @Override
      void document(int number, Value root) {
        // A realm that is a YAML alias has no end event of its own.
        List.copyOf(open.keySet()).stream()
            .filter(place -> place.document == number)
            .forEach(this::end);
      }
    }.run();
  }

  /**
   * Returns a node's error for a realm, with the position in front of each line that names a key.
   */
  public String located(Realm realm, String error) {
    List<ConfigProblem> problems = new ArrayList<>();
    for (String line : error.lines().toList()) {
      Matcher parts = PROBLEM.matcher(line);
      problems.add(
          parts.matches()
              ? new ConfigProblem(null, parts.group(1), parts.group(2))
              : new ConfigProblem(null, "", line));
    }
    try {
      return located(realm, problems).stream()
          .map(it -> it.key().isEmpty() ? it.message() : it.toString())
          .collect(Collectors.joining("\n"));
    } catch (IOException | ConfigException _) {
      return error; // The file has changed.
    }
  }

  /** Adds their positions to problems whose keys are relative to a realm. */
  public List<ConfigProblem> located(Realm realm, List<ConfigProblem> problems) throws IOException {
    Map<String, Value.Mapping> trees = new HashMap<>();
    problems.forEach(it -> trees.put(itemOf(it), realm.tree));
    if (!trees.isEmpty()) {
      new Pass() {
        @Override
        void item(Place place, String list, int index, Value item) {
          if (place.equals(realm.place)) {
            String step = "[" + index + "]";
            trees.replace(list + step, Value.Mapping.of(list, Value.Mapping.of(step, item)));
          }
        }
      }.run();
    }
    return problems.stream()
        .map(it -> located(trees.getOrDefault(itemOf(it), realm.tree), it))
        .toList();
  }

  private static ConfigProblem located(Value.Mapping tree, ConfigProblem problem) {
    try {
      return new ConfigProblem(
          tree.nearest(KeyPath.parse(problem.key())), problem.key(), problem.message());
    } catch (IllegalArgumentException noPath) {
      return new ConfigProblem(tree.origin(), problem.key(), problem.message());
    }
  }

  /** Returns the start of a problem's key, such as {@code users[3]}. */
  private static String itemOf(ConfigProblem problem) {
    return problem.key().substring(0, problem.key().indexOf(']') + 1);
  }

  // ---------------------------------------------------------------------------- the file

  /** One pass over the file, which keeps no item of a long list unless an alias could need it. */
  abstract class Pass extends ValueLoader {
    private int number;

    Pass() throws IOException {
      this(YamlReader.of(name, textKeys, new Problems(false)));
    }

    private Pass(YamlReader source) throws IOException {
      super(source, TextFile.reader(file.fromStart()), source.problems());
    }

    abstract void item(Place realm, String list, int index, Value item);

    /** Receives the end of a mapping that can be a realm. */
    void end(Place realm) {}

    void document(int number, Value root) {}

    final void run() throws IOException {
      try {
        documents(
            root -> {
              document(number++, root);
              values = 0;
            });
      } catch (YamlException e) {
        if (e.getCause() != null && e.getCause().getCause() instanceof IOException unreadable) {
          throw unreadable;
        }
        source.report(e);
      }
      problems.throwIfAny();
    }

    @Override
    protected Value.Entry mapping(YamlNode node, Map<String, Value.Entry> members) {
      if (isRealm(node)) {
        end(new Place(number, path(node)));
      }
      return super.mapping(node, members);
    }

    @Override
    boolean keeps(YamlNode node, Value.Entry item) {
      YamlNode list = Objects.requireNonNull(node.parent);
      String key = list.step.toString();
      if (list.parent == null
          || !LISTS.contains(key)
          || !isRealm(list.parent)
          || isAnchored(list)) {
        return true;
      }
      item(new Place(number, path(list.parent)), key, (Integer) node.step, item.value());
      values = 0;
      return false;
    }

    /** At the top, in a list there, or in the list {@code realms}. */
    private static boolean isRealm(YamlNode node) {
      return node.parent == null
          || (node.step instanceof Integer
              && (node.depth == 1 || (node.depth == 2 && node.parent.step.equals("realms"))));
    }

    private static boolean isAnchored(@Nullable YamlNode node) {
      return node != null && (node.anchor() != null || isAnchored(node.parent));
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
