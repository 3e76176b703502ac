package io.starling.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.kit.endpoint.ApiError;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MultipartFormTest {

  /** Reads a form in which a bar ends a line. */
  private static Object read(String type, String form) {
    return Bodies.read(
        form.replace("|", "\r\n").getBytes(StandardCharsets.UTF_8), type, memory -> {});
  }

  private static Object read(String form) {
    return read("multipart/form-data; boundary=xy", form);
  }

  private static String field(String head, String value) {
    return "--xy|Content-Disposition: form-data; " + head + "||" + value + "|";
  }

  @Test
  void fieldsAreTextsAndFilesAreBinaryValues() {
    Object form =
        read(
            field("name=\"name\"", "Zoë")
                + field("name=\"photo\"; filename=\"a.png\"|Content-Type: image/png", "PNG|--x|")
                + field("name=\"notes\"; filename=\"b.txt\"|Content-Type: text/plain", "text")
                + field("name=\"empty\"", "")
                + "--xy--|");

    assertThat(form)
        .asInstanceOf(InstanceOfAssertFactories.MAP)
        .containsEntry("name", "Zoë")
        .containsEntry("photo", "PNG\r\n--x\r\n".getBytes(StandardCharsets.UTF_8))
        .containsEntry("notes", "text".getBytes(StandardCharsets.UTF_8))
        .containsEntry("empty", "");
  }

  @Test
  void aFieldIsReadAsItsTypeSaysAndOneThatIsThereTwiceIsAList() {
    assertThat(
            read(
                field("name=\"order\"|Content-Type: application/json", "{\"n\": 3}")
                    + field("name=tag", "a")
                    + field("name=tag", "b")
                    + "--xy--"))
        .isEqualTo(Map.of("order", Map.of("n", 3L), "tag", List.of("a", "b")));
  }

  @Test
  void aFormWithinAFormIsABinaryValueHoweverDeepItGoes() {
    String inner = field("name=b|Content-Type: multipart/form-data; boundary=xy", "").repeat(9);

    assertThat(
            read(
                "Multipart/Form-Data; boundary=outer",
                "--outer|Content-Disposition: form-data; name=a|"
                    + "Content-Type: Multipart/Form-Data; boundary=xy||"
                    + inner
                    + "|--outer--"))
        .asInstanceOf(InstanceOfAssertFactories.MAP)
        .containsEntry("a", inner.replace("|", "\r\n").getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void oddSpellingsAreUnderstood() {
    assertThat(
            read(
                "Multipart/Form-Data;charset=utf-8; Boundary=\"x y\"",
                "A preamble.|--x y  |content-disposition:form-data ; NAME=\"a %22b\\\"\"||1|--x"
                    + " y--|end"))
        .isEqualTo(Map.of("a \"b\"", "1"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "a=1",
        "--xy",
        "--xy|Content-Disposition: form-data; name=a||no end",
        "--xy|Content-Disposition: form-data||no name|--xy--",
        "--xy|Content-Disposition: form-data; name=a|Content-Transfer-Encoding: base64||YQ==|--xy--"
      })
  void whatIsMalformedIsTheClientsError(String form) {
    assertThatThrownBy(() -> read(form))
        .isInstanceOfSatisfying(ApiError.class, it -> assertThat(it.status()).isEqualTo(400));
  }

  @Test
  void withoutABoundaryNothingCanBeRead() {
    assertThatThrownBy(() -> read("multipart/form-data", field("name=a", "1") + "--xy--"))
        .hasMessageContaining("boundary");
  }
}
