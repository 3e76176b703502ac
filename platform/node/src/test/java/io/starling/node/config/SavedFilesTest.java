package io.starling.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.settings.ByteSize;
import io.starling.settings.ConfigProblem;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Configurations as editors and people write them mean the same. */
class SavedFilesTest {
  private static final String YAML =
      """
      limits: {message-size: 5 MiB, hello-timeout: 10 s}
      log: {level: DEBUG}
      metrics: {enabled: False}
      cluster: {name: c, secret: {file: '%s'}}
      realms: [{uri: a, description: "gr\u00fc\u00dfe", security_enabled: FALSE}]
      """;

  @TempDir private Path folder;

  static Stream<Arguments> encodings() {
    return Stream.of(
        Arguments.of(StandardCharsets.UTF_8, ""),
        Arguments.of(StandardCharsets.UTF_8, "\uFEFF"),
        Arguments.of(StandardCharsets.UTF_16LE, "\uFEFF"),
        Arguments.of(StandardCharsets.UTF_16BE, "\uFEFF"));
  }

  private Path saved(String name, String text, Charset charset, String mark) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.write((mark + text).getBytes(charset));
    return Files.write(folder.resolve(name), bytes.toByteArray());
  }

  @ParameterizedTest
  @MethodSource("encodings")
  void inAnyEncodingThatIsMarked(Charset charset, String mark) throws IOException {
    Path secret = saved("secret", "a long enough secret\r\n", charset, mark);
    Path file = saved("c.yaml", YAML.formatted(secret).replace("\n", "\r\n"), charset, mark);

    Configuration read =
        Configurations.load(ConfigurationSources.none().withFile(file)).configuration();

    assertThat(read.limits().messages().messageSize()).isEqualTo(new ByteSize(5 << 20));
    assertThat(read.limits().routing().helloTimeout()).isEqualTo(Duration.ofSeconds(10));
    assertThat(read.log().level()).isEqualTo(LogSettings.Level.DEBUG);
    assertThat(read.metrics().enabled()).isFalse();
    assertThat(read.cluster().secrets().getFirst())
        .asString(StandardCharsets.UTF_8)
        .isEqualTo("a long enough secret");
    assertThat(read.realms().getFirst().document().get("description")).isEqualTo("gr\u00fc\u00dfe");
    assertThat(read.realms().getFirst().isOpen()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "'_', a space",
    "'_|', a space",
    "'||', a blank line",
    "'|_|', a space",
    "'|',",
    "'',"
  })
  void whiteSpaceAtTheEndOfASecretFileGetsAWarning(String end, String found) throws IOException {
    String text = "a long enough secret" + end.replace('_', ' ').replace("|", "\r\n");
    Path secret = Files.writeString(folder.resolve("secret"), text);
    String yaml = YAML.formatted(secret) + "secrets: {partner: {file: '" + secret + "'}}\n";

    assertThat(Configurations.parse("c", yaml).warnings())
        .filteredOn(warning -> warning.message().contains("part of the secret"))
        .allMatch(warning -> warning.message().contains("ends in " + found))
        .noneMatch(warning -> warning.message().contains("long enough"))
        .map(ConfigProblem::key)
        .isEqualTo(found == null ? List.of() : List.of("cluster.secret", "secrets.partner.file"));
  }

  @Test
  void documentsThatAreEmptyDoNotCount() {
    Configuration read =
        Configurations.parse("c", "---\nlimits: {nesting: 9}\n---\n").configuration();

    assertThat(read.limits().messages().nesting()).isEqualTo(9);
  }
}
