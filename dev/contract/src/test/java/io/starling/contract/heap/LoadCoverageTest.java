package io.starling.contract.heap;

import io.starling.contract.Exceptions;
import io.starling.node.config.ListenerSettings;
import io.starling.router.port.BuiltInProcedure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Finds what an ordinary user can send in the sources, and requires a load of {@link LiveHeapIT}
 * for it. The standard options need no check, because their loads are derived from the message
 * records.
 */
class LoadCoverageTest {

  private static final List<String> SOURCES = new ArrayList<>();

  @BeforeAll
  static void readSources() throws IOException {
    Path root = Path.of("../..");
    for (String module :
        matches(Stream.of(Files.readString(root.resolve("pom.xml"))), "<module>(.+)</module>")) {
      Path folder = root.resolve(module).resolve("src/main/java");
      if (!module.matches("(dev|clients)/.*|platform/cli") && Files.isDirectory(folder)) {
        try (Stream<Path> files = Files.walk(folder)) {
          for (Path file : files.filter(it -> it.toString().endsWith(".java")).toList()) {
            SOURCES.add(Files.readString(file));
          }
        }
      }
    }
  }

  @Test
  void everyProcedureThatIsNotAdministrativeHasALoad() {
    Set<String> procedures = new TreeSet<>();
    Stream.of(BuiltInProcedure.values()).forEach(it -> procedures.add(it.uri().text()));
    find("AdminProcedure", "\\bof(?:User|Session)\\(\\s*\"([^\"]+)")
        .forEach(name -> procedures.add("starling." + name));

    Exceptions.assertCovered("procedures without a heap load", procedures, loaded(".*\\..*"));
  }

  @Test
  void everyCustomOptionHasALoad() {
    Exceptions.assertCovered(
        "options without a heap load", find("\"x_", "\"(x_[a-z_]*[a-z])\""), loaded("x_.*"));
  }

  @Test
  void everyRestingStateOfAConnectionHasALoad() throws IOException {
    String page = Files.readString(Path.of("../../docs/internals/connection-memory.md"));
    List<String> listed = new ArrayList<>();
    for (String row :
        page.substring(page.indexOf("| listener types"))
            .lines()
            .skip(2)
            .takeWhile(line -> !line.isEmpty())
            .toList()) {
      String[] cells = row.split("\\|", 3);
      for (String state : matches(Stream.of(cells[2]), " (\\w[^,|]*\\w)")) {
        matches(Stream.of(cells[1]), "([\\w-]+)").forEach(type -> listed.add(type + " " + state));
      }
    }

    Exceptions.assertCovered(
        "resting states without a load",
        listed,
        RestingState.all().stream()
            .flatMap(state -> state.listeners().stream().map(type -> type + " " + state.name()))
            .toList());
  }

  @Test
  void everyListenerTypeHasRestingStates() {
    Exceptions.assertCovered(
        "listener types without resting states",
        Stream.of(ListenerSettings.Type.values()).map(Object::toString).toList(),
        RestingState.all().stream().flatMap(state -> state.listeners().stream()).toList());
  }

  private static List<String> loaded(String pattern) {
    return Scene.loads().stream()
        .flatMap(load -> load.subjects().stream())
        .filter(name -> name.matches(pattern))
        .toList();
  }

  /** Searches the files that contain a word. */
  private static Set<String> find(String word, String pattern) {
    return matches(SOURCES.stream().filter(source -> source.contains(word)), pattern);
  }

  private static Set<String> matches(Stream<String> texts, String pattern) {
    Pattern compiled = Pattern.compile(pattern);
    return new TreeSet<>(
        texts
            .flatMap(text -> compiled.matcher(text).results())
            .map(match -> match.group(1))
            .toList());
  }
}
