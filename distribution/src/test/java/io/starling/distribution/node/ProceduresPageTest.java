package io.starling.distribution.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.administration.AdminProcedure;
import io.starling.node.NodeInternals;
import io.starling.node.testing.TestNode;
import io.starling.testing.QuickTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the tables of {@code docs/procedures.md} with the procedures and paths that are served.
 * After a wanted change, {@code -Dpage=write} writes the paths.
 */
@QuickTier
class ProceduresPageTest {
  private static final Path PAGE = Path.of("../docs/procedures.md");
  private static final Pattern ROW =
      Pattern.compile("\\| `(starling\\.[a-z0-9_.]+)` \\| (.*) \\| (.*) \\| ?(.*) ?\\|");

  /** A kind of document: its name, the path of its documents, their key, and whether they pause. */
  private static final Pattern KIND =
      Pattern.compile(
          "^\\| \\[`(\\w+)`]\\S+ \\| `(\\S*)/(\\w+)` \\| (\\w+) \\| (yes|no) \\|$",
          Pattern.MULTILINE);

  /** A procedure that the kinds of documents share: its verb and its path. */
  private static final Pattern SHARED =
      Pattern.compile("^\\| `starling\\.KIND\\.(\\w+)` \\| .* \\| (`.*`) \\|$", Pattern.MULTILINE);

  /** The paths of each procedure. */
  private static final Map<String, String> paths = new TreeMap<>();

  @BeforeAll
  static void askNode(@TempDir Path data) throws IOException {
    try (TestNode node = TestNode.start(data, "realms: [{uri: shop}]\n")) {
      for (AdminProcedure procedure : NodeInternals.procedures(node.node()).all()) {
        paths.put(
            "starling." + procedure.name(),
            procedure.paths().stream()
                .map(path -> "`" + path + "`")
                .collect(Collectors.joining("<br>")));
      }
    }
  }

  @Test
  void everyProcedureStandsInATable() throws IOException {
    List<String> onPage = new ArrayList<>(withOwnRow());
    onPage.addAll(sharedPaths().keySet());

    assertThat(onPage).containsExactlyInAnyOrderElementsOf(paths.keySet());
  }

  @Test
  void theSharedPathsOfDocumentsAreThoseThatAreServed() throws IOException {
    assertThat(paths).containsAllEntriesOf(sharedPaths());
  }

  @Test
  void thePathsAreThoseThatAreServed() throws IOException {
    List<String> page = Files.readAllLines(PAGE);
    List<String> wanted = page.stream().map(ProceduresPageTest::withPaths).toList();

    if ("write".equals(System.getProperty("page"))) {
      Files.writeString(PAGE, String.join("\n", wanted) + "\n");
    }

    assertThat(page).isEqualTo(wanted);
  }

  @Test
  void noPathHidesAnother() {
    List<String> shapes =
        paths.values().stream()
            .flatMap(all -> Stream.of(all.split("<br>")))
            .filter(path -> !path.isEmpty())
            .map(path -> path.replaceAll("\\?.*|`", "").replaceAll("\\{\\w+}", "*"))
            .toList();

    assertThat(shapes).doesNotHaveDuplicates();
    for (String shape : shapes) {
      Pattern like = Pattern.compile(Pattern.quote(shape).replace("*", "\\E[^/]+\\Q"));
      assertThat(shapes).filteredOn(other -> like.matcher(other).matches()).containsExactly(shape);
    }
  }

  private static List<String> withOwnRow() throws IOException {
    return Files.readAllLines(PAGE).stream()
        .map(ROW::matcher)
        .filter(Matcher::matches)
        .map(row -> row.group(1))
        .toList();
  }

  /** Applies the shared procedures to each kind, except those that have a row of their own. */
  private static Map<String, String> sharedPaths() throws IOException {
    String page = Files.readString(PAGE);
    Map<String, String> found = new TreeMap<>();
    for (MatchResult kind : KIND.matcher(page).results().toList()) {
      for (MatchResult shared : SHARED.matcher(page).results().toList()) {
        String verb = shared.group(1);
        if (kind.group(5).equals("yes") || !verb.matches("pause|resume")) {
          found.put(
              "starling." + kind.group(1) + "." + verb,
              shared
                  .group(2)
                  .replace("PATH", kind.group(2) + "/" + kind.group(3))
                  .replace("SCOPE", kind.group(2))
                  .replace("KIND", kind.group(1))
                  .replace("KEY", "{" + kind.group(4) + "}"));
        }
      }
    }
    withOwnRow().forEach(found::remove);
    return found;
  }

  private static String withPaths(String line) {
    Matcher row = ROW.matcher(line);
    return row.matches()
        ? "| `%s` | %s | %s | %s |"
            .formatted(row.group(1), row.group(2), row.group(3), paths.get(row.group(1)))
        : line;
  }
}
