package io.starling.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The defaults that follow from the environment of the package's unit. */
class SystemdDefaultsTest {

  private static final Path UNIT = Path.of("../../distribution/packages/starling.service");

  @TempDir private Path folder;

  @Test
  void theUnitPacesADrain() throws IOException {
    assertThat(load("realms: []", unitEnvironment()))
        .isEqualTo(load("limits: {drain-rate: 200, drain-timeout: 60s}", Map.of()))
        .isNotEqualTo(load("realms: []", Map.of()));
  }

  @Test
  void theFileOverridesTheUnit() throws IOException {
    String file = "limits: {drain-rate: 0, drain-timeout: 5s}";

    assertThat(load(file, unitEnvironment())).isEqualTo(load(file, Map.of()));
  }

  @Test
  void aLoneNodeHasALongTimeoutOnlyIfItIsConfigured() throws IOException {
    assertThat(effective("realms: []", unitEnvironment()).loneDrainTimeout()).hasSeconds(4);
    assertThat(effective("limits: {drain-timeout: 60s}", unitEnvironment()).loneDrainTimeout())
        .hasSeconds(60);
  }

  private static Map<String, String> unitEnvironment() throws IOException {
    return Files.readAllLines(UNIT).stream()
        .filter(line -> line.startsWith("Environment="))
        .map(line -> line.split("=", 3))
        .collect(Collectors.toMap(parts -> parts[1], parts -> parts[2]));
  }

  private Object load(String yaml, Map<String, String> environment) throws IOException {
    return effective(yaml, environment).configuration().limits();
  }

  private EffectiveConfiguration effective(String yaml, Map<String, String> environment)
      throws IOException {
    Path file = Files.writeString(folder.resolve("starling.yaml"), yaml);
    return Configurations.load(
        ConfigurationSources.none().withFile(file).withEnvironment(environment));
  }
}
