package io.starling.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares the pages of guards and guarantees with the tests that they name. */
class GuardsPageTest {
  private static final Pattern ROW = Pattern.compile("\\| (\\d+)\\. .+ \\| .+ \\|(.*)\\|");
  private static final Path GUARANTEES = Path.of("../dev/inventories/guarantees.md");
  private static final Pattern GUARANTEE = Pattern.compile("\\| \\[(.+)]\\(.+\\) \\|(.*)\\|");
  private static final Pattern TEST = Pattern.compile("`(\\w+(?:Test|IT)|test_\\w+)\\.(\\w+)`");

  @Test
  void everyGuardNamesTestsThatExist() throws IOException {
    List<Matcher> rows =
        Files.readAllLines(Path.of("../dev/inventories/guards.md")).stream()
            .map(ROW::matcher)
            .filter(Matcher::matches)
            .toList();
    assertThat(rows)
        .extracting(row -> Integer.parseInt(row.group(1)))
        .isNotEmpty()
        .isEqualTo(IntStream.rangeClosed(1, rows.size()).boxed().toList());
    Map<String, String> sources = testSources();
    for (Matcher row : rows) {
      for (String name : row.group(2).strip().split(", ")) {
        Matcher test = TEST.matcher(name);
        assertThat(test.matches()).as(name).isTrue();
        assertExists(test, sources);
      }
    }
  }

  @Test
  void everyGuaranteeNamesTestsThatExist() throws IOException {
    List<String> sections =
        Files.readAllLines(Path.of("../docs/guarantees.md")).stream()
            .filter(line -> line.startsWith("## "))
            .map(line -> line.substring("## ".length()))
            .toList();
    List<MatchResult> rows = GUARANTEE.matcher(Files.readString(GUARANTEES)).results().toList();
    Map<String, String> sources = testSources();
    assertThat(rows).extracting(row -> row.group(1)).isNotEmpty().isEqualTo(sections);
    assertThat(rows)
        .allSatisfy(
            row ->
                assertThat(TEST.matcher(row.group(2)).results())
                    .isNotEmpty()
                    .allSatisfy(test -> assertExists(test, sources)));
  }

  @Test
  void noGuaranteeIsLeftToTheLongTier() throws IOException {
    Map<String, String> sources = testSources();
    assertThat(TEST.matcher(Files.readString(GUARANTEES)).results())
        .isNotEmpty()
        .allSatisfy(
            test ->
                assertThat(sources.get(test.group(1)))
                    .as(test.group())
                    .doesNotContain("\n@LongTier")
                    .doesNotContainPattern("@LongTier\n(.+\n)*  void " + test.group(2) + "\\("));
  }

  private static void assertExists(MatchResult test, Map<String, String> sources) {
    assertThat(sources.getOrDefault(test.group(1), ""))
        .as(test.group())
        .containsAnyOf(
            "\n  void " + test.group(2) + "(",
            "<DynamicTest> " + test.group(2) + "(",
            "\ndef " + test.group(2) + "(");
  }

  private static Map<String, String> testSources() throws IOException {
    Map<String, String> sources = new HashMap<>();
    for (Path file : Sources.tests()) {
      String name = file.getFileName().toString().replace(".java", "");
      sources.merge(name, Sources.read(file), String::concat);
    }
    for (String suite : List.of("containers", "postgres")) {
      try (DirectoryStream<Path> files =
          Files.newDirectoryStream(Path.of("../dev/e2e", suite), "test_*.py")) {
        for (Path file : files) {
          String name = file.getFileName().toString().replace(".py", "");
          sources.merge(name, Sources.read(file), String::concat);
        }
      }
    }
    return sources;
  }
}
