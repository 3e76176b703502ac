package io.starling.documents.expression;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.documents.json.Json;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValueTextTest {

  /** The expected strings are those of JavaScript's {@code String(number)}. */
  @ParameterizedTest
  @CsvSource({
    "5e9, 5000000000",
    "2.0, 2",
    "-0.0, 0",
    "12345678.5, 12345678.5",
    "-12.5, -12.5",
    "0.001, 0.001",
    "0.0005, 0.0005",
    "9007199254740992, 9007199254740992",
    "1e20, 100000000000000000000",
    "1e21, 1e+21",
    "0.000001, 0.000001",
    "-1.5e-7, -1.5e-7",
    "1.5e300, 1.5e+300"
  })
  void floatsAreWrittenAsJavaScriptWritesThem(double number, String text) {
    assertThat(ValueText.of(number)).isEqualTo(text);
    assertThat(plain(number)).isEqualTo(text);
  }

  @Test
  void bytesAreBase64() {
    byte[] bytes = new byte[100];
    String expected = Base64.getEncoder().encodeToString(bytes);

    assertThat(ValueText.of(bytes)).isEqualTo(expected);
    assertThat(plain(bytes)).isEqualTo('"' + expected + '"');
  }

  @Test
  void whatHasNoTextIsRefused() {
    for (Object value : Arrays.asList(null, List.of(), Map.of(), Double.NaN, 1 / 0.0f)) {
      assertThatThrownBy(() -> ValueText.of(value)).isInstanceOf(ExpressionException.class);
    }
    assertThatThrownBy(() -> plain(List.of(Double.NaN))).isInstanceOf(ExpressionException.class);
  }

  @Test
  void aTemplateKeepsTheFractionOfALiteralButNotOfAnArgument() {
    Compiler compiler =
        new Compiler(
            Map.of("variables", Map.of("v", new Compiler.Definition(2.0, "/v"))),
            _ -> null,
            (_, _) -> {},
            _ -> {});

    Expression template = compiler.compile("\"/v{{variables.v}}/{{id}}\"", "");

    assertThat(template.valueIn(Map.of("id", 5e9))).isEqualTo("/v2.0/5000000000");
  }

  private static String plain(Object value) {
    return new String(Json.writePlain(value, _ -> {}), UTF_8);
  }
}
