package io.starling.documents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.documents.json.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DocumentTextTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "// first\n{\"a\": [1, 2.5, true, null], // second\n \"b\": \"ws://x\"}",
        "{ // first\n\"a\": [1, 2.5, true, null], /* second */ \"b\": \"ws://x\"}",
        "{a: [1, 2.5, true, null], b: \"ws://x\"}",
        "\uFEFF// first\r\n"
            + "a:\r\n"
            + "  // second\r\n"
            + "  - 1\r\n"
            + "  - 2.5\r\n"
            + "  - true\r\n"
            + "  -\r\n"
            + "b: ws://x\r\n",
        "---\n# first\na: [1, 2.5, True, ~]\nb: ws://x\n---\n",
      })
  void jsonAndYamlGiveTheSameValues(String text) {
    assertThat(DocumentText.read(text))
        .isEqualTo(Json.read("{\"a\": [1, 2.5, true, null], \"b\": \"ws://x\"}"));
  }

  @Test
  void textStaysText() {
    assertThat(DocumentText.read("a: [007, 0x1F, no, 2026-11-20, .inf, '1']\nb: |\n  // kept\n"))
        .isEqualTo(
            Map.of("a", List.of("007", "0x1F", "no", "2026-11-20", ".inf", "1"), "b", "// kept\n"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"a": tru}                | is not JSON: keys and strings need double quotes (line 1
          {"a": NaN}                | is not JSON: invalid number (line 1
          {"a": 1,\\n}              | is not JSON: a key or value is missing before '}' (line 2
          {"a": 1 "b": 2}           | is not JSON: expected a comma (line 1
          {"a": 1, "a": 2}          | is not JSON: duplicate key 'a' (line 1
          {"a": "C:\\dir"}          | is not JSON: write a backslash as \\\\, a tab
          {"a": [1                  | is not JSON: a quote, bracket or brace is not closed (line 1
          {"a":\u00A01}             | U+00A0, a no-break space
          {"a": 1}\\n{}             | more text after the first value (line 2
          a:\\n\tb: 1               | YAML: indent with spaces, not with tabs (line 2
          a:\\n  b: 1\\n c: 2       | YAML: unexpected text; check the indentation and the quotes (line 3
          a: 1\\nb:\u200B 2\\nc: 3  | a key needs a colon and a space after it (line 3
          a: 1\\nb: x\u0007y        | character 10 of the text is U+0007
          a: 1\\nkey: {{event.id}}  | put quotes around an {{expression}} (line 2
          a: 1\\na: 2               | duplicate key 'a' (line 2
          a: *.example.com          | is not valid YAML
          a: &x [*x]                | nested deeper than 64 levels
          password: *hush           | YAML: a value that starts with * needs quotes (line 1
          a: !env HOME              | tags such as !env
          a: &x 1\\nc: {<<: *x}     | must be a mapping or a list of mappings (line 2
          {<<: {a: 1}, a: 2, a: 3}  | duplicate key 'a'
          '# only a comment'        | is empty
          """)
  void errorsSayWhatToCorrect(String text, String expected) {
    assertThatThrownBy(() -> DocumentText.read(text.replace("\\n", "\n")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(expected);
  }

  @Test
  void aliasesCountAtTheirExpandedSizeAndDepth() {
    StringBuilder wide = new StringBuilder("a0: &a0 [x, x]\n");
    StringBuilder deep = new StringBuilder("a0: &a0 [x]\n");
    for (int i = 1; i < 100; i++) {
      String previous = "*a" + (i - 1);
      wide.append("a" + i + ": &a" + i + " [" + previous + ", " + previous + "]\n");
      deep.append("a" + i + ": &a" + i + " [" + previous + "]\n");
    }

    assertThatThrownBy(() -> DocumentText.read(wide.toString()))
        .hasMessageContaining("too large after its YAML aliases are expanded (line 12");
    assertThatThrownBy(() -> DocumentText.read(deep.toString())).hasMessageContaining("deeper");
  }

  @Test
  void findingsHaveTheirLinesInEachOfSeveralYamlDocuments() {
    Findings findings = new Findings();
    findings.below("/0").fault("/b/1", "first");
    findings.below("/1").fault("/c", "second");

    assertThat(findings.faults("a: 1\nb:\n  - x\n  - y\n---\n// note\nc: 2\n"))
        .containsExactly("/0/b/1 (line 4): first", "/1/c (line 7): second");
  }

  @Test
  void aMissingKeyHasTheLineOfItsObject() {
    Findings findings = new Findings();
    findings.fault("/b/c/d", "missing");

    assertThat(findings.faultsIn("a: 1\nb: {}\n"))
        .containsExactly(new Problem(2, "/b/c/d", "missing"));
  }

  @Test
  void ownKeysAndEarlierSourcesWinInAMerge() {
    assertThat(
            DocumentText.read(
                "a: &x {b: 1, c: 1, d: 1}\n"
                    + "b: 2\n"
                    + "<<: [*x, {d: 3, e: 3}]\n"
                    + "c: 2\n"
                    + "<<: {f: 4}\n"
                    + "'<<': 5"))
        .isEqualTo(
            DocumentText.read("{a: {b: 1, c: 1, d: 1}, b: 2, c: 2, d: 1, e: 3, f: 4, '<<': 5}"));
  }
}
