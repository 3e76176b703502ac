package io.starling.documents.expression;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.documents.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The examples of {@code docs/gateway.md}. */
class ExpressionsPageTest {

  private static final Object BODY =
      Json.read(
          """
          {"n": -7.9, "s": "12", "list": [3, 1, 2], "map": {"a": 1, "b": 2}, "none": [],
           "empty": "", "yes": "true"}
          """);

  /** A function, an example and its value. */
  record Row(String function, String example, String value) {}

  static List<Row> rows() throws IOException {
    return Files.readAllLines(Path.of("../../docs/gateway.md")).stream()
        .filter(line -> line.contains("`{{") && line.startsWith("|"))
        .map(line -> line.split("(?<!\\\\)\\|"))
        .map(cells -> new Row(cells[1], code(cells[2]), code(cells[3])))
        .toList();
  }

  private static String code(String cell) {
    return cell.strip().replace("`", "").replace("\\|", "|");
  }

  @ParameterizedTest
  @MethodSource("rows")
  void anExampleHasItsValue(Row row) {
    Expression compiled =
        new Compiler(
                Map.of(),
                path -> null,
                (pointer, text) -> {
                  throw new AssertionError(text);
                },
                MemoryLimit.ofDocument(row.example))
            .compile(row.example, "");
    assertThat(Json.write(compiled.valueIn(Map.of("b", BODY)))).isEqualTo(row.value);
  }

  @Test
  void allFunctionsHaveAnExample() throws IOException {
    String examples = rows().stream().map(Row::example).collect(Collectors.joining(" "));
    assertThat(Arrays.stream(Function.values()).map(Function::word))
        .allMatch(word -> examples.contains("|> " + word));
  }
}
