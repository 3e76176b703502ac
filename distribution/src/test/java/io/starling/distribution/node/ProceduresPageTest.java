package io.starling.distribution.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.administration.AdminProcedure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the tables of {@code docs/administration.md} with the procedures and paths that are
 * served. After a wanted change, {@code -Dpage=write} writes the paths.
 */
class ProceduresPageTest {
  private static final Path PAGE = Path.of("../docs/administration.md");
  private static final Pattern ROW =
      Pattern.compile("\\| `(starling\\.[a-z0-9_.]+)` \\| (.*) \\| (.*) \\| ?(.*) ?\\|");

  /** The paths of each procedure. */
  private static final Map<String, String> paths = new TreeMap<>();

  /** The paths that would ignore {@code ?force}, although their procedure has that keyword. */
  private static final List<String> ignoringForce = new ArrayList<>();

  @BeforeAll
  static void askNode(@TempDir Path data) {
    try (NodeListing node = new NodeListing(data)) {
      for (AdminProcedure procedure : node.administration()) {
        if (procedure.keywords().stream().anyMatch(keyword -> keyword.name().equals("force"))) {
          procedure.paths().stream()
              .filter(path -> !path.query().contains("force"))
              .forEach(path -> ignoringForce.add(path.toString()));
        }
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
    List<String> onPage =
        Files.readAllLines(PAGE).stream()
            .map(ROW::matcher)
            .filter(Matcher::matches)
            .map(row -> row.group(1))
            .toList();

    assertThat(onPage).containsExactlyInAnyOrderElementsOf(paths.keySet());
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
  void whateverCanBeForcedCanBeForcedOverHttp() {
    assertThat(ignoringForce).isEmpty();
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

  private static String withPaths(String line) {
    Matcher row = ROW.matcher(line);
    return row.matches()
        ? "| `%s` | %s | %s | %s |"
            .formatted(row.group(1), row.group(2), row.group(3), paths.get(row.group(1)))
        : line;
  }
}
