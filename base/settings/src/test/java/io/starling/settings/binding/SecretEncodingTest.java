package io.starling.settings.binding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No parser checks a secret, so a wrongly decoded one would go unnoticed. */
class SecretEncodingTest {

  @TempDir private Path directory;

  private Path file(String text, String encoding) throws IOException {
    return Files.write(directory.resolve("secret"), text.getBytes(Charset.forName(encoding)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void theByteOrderMarkAndLineEndAreNotPartOfTheSecret(String encoding) throws IOException {
    assertThat(SecretFile.read(file("\uFEFFgrün\r\n", encoding)).reveal()).isEqualTo("grün");
  }

  @ParameterizedTest
  @CsvSource({"grün, ISO-8859-1", "green, UTF-16LE", "green, UTF-16BE"})
  void otherEncodingsAreRefused(String secret, String encoding) throws IOException {
    Path file = file(secret, encoding);

    assertThatThrownBy(() -> SecretFile.read(file))
        .hasMessage("'" + file + "' cannot be read: it is not UTF-8 text; save it as UTF-8");
  }
}
