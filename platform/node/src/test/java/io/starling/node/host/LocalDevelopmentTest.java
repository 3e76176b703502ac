package io.starling.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.NodeUrl;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalDevelopmentTest {
  @TempDir Path data;

  @Test
  void aProjectIsRecognizedOnceItHasWrittenItsUrl() throws IOException {
    BooleanSupplier isDevelopment = withClientsAt("127.0.0.1:0");
    assertThat(isDevelopment.getAsBoolean()).isFalse();

    Files.writeString(NodeUrl.file(data), "ws://127.0.0.1:5273/ws");

    assertThat(isDevelopment.getAsBoolean()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1:18080", "0.0.0.0:18080", "0.0.0.0:0"})
  void aServerWithAProjectsDataIsNotInDevelopment(String bind) throws IOException {
    Files.writeString(NodeUrl.file(data), "ws://127.0.0.1:5273/ws");

    assertThat(withClientsAt(bind).getAsBoolean()).isFalse();
  }

  private BooleanSupplier withClientsAt(String bind) throws IOException {
    String settings = "{realms: [], listeners: {http: {bind: '" + bind + "'}}}";
    Path file = Files.writeString(data.resolve("starling.yaml"), settings);
    return LocalDevelopment.of(
        Configurations.load(ConfigurationSources.none().withFile(file)), data);
  }
}
