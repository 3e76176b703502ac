package io.starling.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.kit.testing.SmallNode;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.Start;
import io.starling.settings.ConfigException;
import io.starling.settings.Schema;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files in {@code bridges.files}. Their bridges are disabled, so they connect nowhere. */
@FullTier
class BridgeFilesTest {

  @TempDir private Path directory;

  private Path write(String topic) throws IOException {
    String document =
        TwoSites.document("'topics': [{'uri': '%s'}]".formatted(topic))
            .replace("wss://x", "ws://127.0.0.1:1/ws")
            .replace("\"urls\"", "\"enabled\": false, \"urls\"");
    return Files.writeString(directory.resolve("bridge.json"), document);
  }

  private static List<String> check(Path file) {
    BridgeSettings usual = Schema.defaults(BridgeSettings.class);
    return new BridgeProvider()
        .check(
            new BridgeSettings(
                List.of(file), usual.backlog(), usual.pingInterval(), usual.pingTimeout()));
  }

  @Test
  void aCheckNamesAFileThatIsMissingOrWrong() throws IOException {
    assertThatThrownBy(() -> check(directory.resolve("missing.json")))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("missing.json");
    assertThatThrownBy(() -> check(write("com.heat.*")))
        .hasMessageContainingAll("bridge.json", "match: prefix");
    assertThat(check(write("com.heat"))).isEmpty();
  }

  @Test
  void aNodeStartsWithAnEntryThatLoadRefusesAndRaisesAnAlarm() throws IOException {
    String configuration = TwoSites.OPEN + "\nbridges: {files: ['" + write("com.heat.*") + "']}";

    try (SmallNode node = SmallNode.start(configuration, BridgeTest::feature).restart()) {
      assertThat(TwoSites.alarm(node, "bridge_misconfigured").get("b")).contains("match: prefix");

      node.joinAsRoot().call("starling.bridge.load", Files.readString(write("com.heat"))).join();

      assertThat(TwoSites.alarm(node, "bridge_misconfigured")).isEmpty();
    }
  }

  @Test
  void anEmptyNodeDeclaresAStartThatSkipsNoBacklogOfItsCluster() throws IOException {
    Path file = write("com.heat");
    Files.writeString(file, Files.readString(file).replace("heat\"", "heat\", \"durable\": true"));
    String configuration = TwoSites.OPEN + "\nbridges: {files: ['" + file + "']}";

    try (SmallNode node = SmallNode.start(configuration, BridgeTest::feature)) {
      assertThat(node.historyReaders(Uri.of("shop")).getFirst().start())
          .isEqualTo(new Start.After(Place.START));
    }
  }
}
