package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TableTest {

  @Test
  void aLongErrorIsShortenedInAListButNotForOneObject() {
    Map<String, String> row = Map.of("last_error", "x".repeat(5_000));

    assertThat(Table.of(Integer.MAX_VALUE, List.of(row)).getLast())
        .hasSize(160)
        .endsWith("x... (see --json)");
    assertThat(Table.of(Integer.MAX_VALUE, row).getLast()).hasSizeGreaterThan(5_000);
  }

  @Test
  void aProblemKeepsItsRemedy() {
    String problem = "x".repeat(400) + "; set tls.ca";

    assertThat(Table.of(Integer.MAX_VALUE, List.of(Map.of("problem", problem)))).endsWith(problem);
  }

  @Test
  void whatIsTooLongForItsColumnGoesOnBelow() {
    List<String> lines =
        Table.of(
            30,
            List.of(
                Map.of("name", "ann", "groups", List.of("staff", "accounting", "night shift")),
                Map.of("name", "0123456789abcdefghij", "groups", List.of())),
            "name",
            "groups");

    assertThat(lines)
        .containsExactly(
            "NAME            GROUPS",
            "ann             staff,",
            "                accounting,",
            "                night shift",
            "0123456789abcd  -",
            "efghij");
  }

  @Test
  void anIdStaysOnOneLine() {
    Map<String, Object> row = Map.of("id", 4531405468041414L, "text", "the bank is offline");

    assertThat(Table.of(30, List.of(row), "id", "text"))
        .containsExactly(
            "ID                TEXT", "4531405468041414  the bank is", "                  offline");
  }

  @Test
  void furtherRowsHaveNoHeadingAndTheWidthsOfThoseAbove() {
    Table table = new Table(80, "name", "uri");

    assertThat(table.add(List.of(Map.of("name", "eleven char", "uri", "a"))))
        .containsExactly("NAME         URI", "eleven char  a");
    assertThat(table.add(List.of(Map.of("name", "ann", "uri", "b"))))
        .containsExactly("ann          b");
  }

  @Test
  void scriptsGetWholeLines() {
    assertThat(Table.of(Integer.MAX_VALUE, List.of(Map.of("key", "x".repeat(200)))))
        .containsExactly("KEY", "x".repeat(200));
  }

  @Test
  void aTextWithSeveralLinesStaysInItsRow() {
    assertThat(Table.of(80, List.of(Map.of("name", "ann\nroot")), "name"))
        .containsExactly("NAME", "ann\\nroot");
  }

  @Test
  void nothingMakesNoLines() {
    assertThat(Table.of(Integer.MAX_VALUE, List.of())).isEmpty();
    assertThat(Table.of(Integer.MAX_VALUE, Map.of())).isEmpty();
  }
}
