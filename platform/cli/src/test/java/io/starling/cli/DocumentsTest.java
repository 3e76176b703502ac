package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.documents.DocumentText;
import io.starling.settings.VisibleText;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DocumentsTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "~",
        "Null",
        "True",
        "FALSE",
        "+1",
        "012",
        "0x1F",
        "0o7",
        ".5",
        "+.inf",
        "0b1",
        "2020-08-27"
      })
  void aStringThatYamlWouldReadAsAnotherTypeIsQuoted(String text) {
    Map<String, String> document = Map.of(text, text);

    assertThat(Documents.yaml(document)).isEqualTo("'%1$s': '%1$s'\n", text);
    assertThat(DocumentText.read(Documents.yaml(document))).isEqualTo(document);
  }

  @ParameterizedTest
  @ValueSource(
      chars = {0, 0x1B, '\r', 0x7F, 0x85, 0x9B, 0x61C, 0x200F, 0x2028, 0x2029, 0x202E, 0x2066})
  void aHiddenCharacterSurvivesPrinting(char hidden) {
    String name = "a\\" + hidden + "b";
    Map<String, List<String>> document =
        Map.of(name, List.of(name, name + "\n" + name, (name + " ").repeat(40)));

    assertThat(DocumentText.read(VisibleText.lines(Documents.yaml(document)))).isEqualTo(document);
  }

  @Test
  void otherValuesNeedNoQuotesOrTags() {
    List<?> values = Arrays.asList(null, true, -1L, 0.5, 1e21, 1e-7, "off", "3.0.0");

    assertThat(Documents.yaml(values)).doesNotContain("'", "!");
    assertThat(DocumentText.read(Documents.yaml(values))).isEqualTo(values);
  }
}
