package io.starling.events.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.cli.ExitCode;
import io.starling.cli.testing.CommandRun;
import io.starling.node.Node;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.node.config.EffectiveConfiguration;
import io.starling.node.testing.Commands;
import io.starling.node.testing.NodeCommands;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Histories that would store nothing, or less than their author meant. */
@FullTier
class HistoryMistakesTest extends NodeCommands {

  private static final String STAR = "{uri: com.shop.*, durable: true}";
  private static final String NOT_DURABLE = "{uri: com.shop.orders, full: refuse, copies: 3}";
  private static final String USE_PREFIX = "write 'com.shop.' with match: prefix";
  private static final String NEEDS_DURABLE = "has no effect without durable: true";

  private Path file(String histories) throws IOException {
    return Files.writeString(
        directory.resolve("shop.yaml"),
        """
        realms:
          - uri: shop
            security_enabled: false
            event_history: [%s]
        """
            .formatted(histories));
  }

  private EffectiveConfiguration load(Path file) {
    return Configurations.load(ConfigurationSources.none().withFile(file).withSettings(settings()));
  }

  @Test
  void configCheckAndApplyRefuseThemWithACorrection() throws IOException {
    Map<String, String> corrections =
        Map.of(
            STAR,
            "uri: 'com.shop.*' matches only a literal '*'; " + USE_PREFIX,
            "{uri: com.shop., durable: true}",
            "uri: 'com.shop.' ends with a dot; add match: prefix",
            NOT_DURABLE,
            "copies: " + NEEDS_DURABLE,
            "{uri: com.shop.orders, full: refuse}",
            "full: " + NEEDS_DURABLE,
            "{uri: com.shop.orders, copies_missing: refuse}",
            "copies_missing: " + NEEDS_DURABLE,
            "{uri: com.shop.orders, zone_replication: async}",
            "zone_replication: " + NEEDS_DURABLE,
            "{uri: com.shop.orders, durable: true, copies: 1, zone_replication: strict}",
            "zone_replication: the value 'strict' needs a second copy to store in another zone");
    for (Map.Entry<String, String> mistake : corrections.entrySet()) {
      String file = file(mistake.getKey()).toString();
      CommandRun check = Commands.run("config", "check", file);
      CommandRun apply = run("apply", file);

      assertThat(check.code()).isEqualTo(ExitCode.USAGE);
      assertThat(check.err()).contains(file + ":4:", mistake.getValue());
      assertThat(apply.err()).contains(file + ":4:", mistake.getValue());
      assertThat(done("realm", "list")).doesNotContain("shop");
    }
  }

  @Test
  void historySetJudgesTheHistoryAsItWouldBe() {
    assertThat(run("history", "set", "realm1", "com.shop.*").err()).contains(USE_PREFIX);
    assertThat(run("history", "set", "realm1", "com.log", "--full=refuse").err())
        .contains(NEEDS_DURABLE);

    done("history", "set", "realm1", "com.log", "--durable", "--copies-missing=refuse");
    assertThat(done("history", "set", "realm1", "com.log", "--full=drop-oldest"))
        .containsPattern("full +drop_oldest");
    assertThat(done("history", "set", "realm1", "com.log", "--full=refuse"))
        .containsPattern("full +refuse");
    assertThat(done("history", "set", "realm1", "com.log", "--no-durable"))
        .containsPattern("full +drop_oldest");
  }

  @Test
  void theZoneSettingSurvivesOtherEditsAndIsExported() {
    done("history", "set", "realm1", "com.zoned", "--durable", "--zone-replication=strict");

    assertThat(run("history", "set", "realm1", "com.zoned", "--copies=1").err())
        .contains("set copies to 2 or more");
    assertThat(done("history", "set", "realm1", "com.zoned", "--copies=3"))
        .containsPattern("zone replication +strict");
    assertThat(done("export")).contains("zone_replication: strict", "copies: 3");
  }

  @Test
  void whatExportWritesForAHistoryInMemoryIsAccepted() throws IOException {
    Path file = file("{uri: com.log, copies: 1, copies_missing: accept, full: drop_oldest}");

    assertThat(Commands.run("config", "check", file.toString()).err()).isEmpty();
    done("apply", file.toString());
  }

  @Test
  void aNodeThatHasThemStartsAndRaisesAlarms() throws IOException {
    stop();
    Path file = file(STAR + ", " + NOT_DURABLE);
    node = Node.start(load(file), "test");
    node.reloadFrom(() -> load(file));

    await()
        .untilAsserted(
            () ->
                assertThat(done("alarm", "list", "--json"))
                    .contains("history_matches_nothing", "config_mistake")
                    .contains("realms[0].event_history[1].full"));
    done("history", "set", "shop", "com.shop.other");
    Path exported = Files.writeString(directory.resolve("all.yaml"), done("export", "shop"));
    assertThat(run("apply", exported.toString()).out()).isEqualTo("nothing differs\n");

    file("{uri: com.shop.orders, copies_missing: refuse}");
    node.reload();
    await()
        .until(() -> done("alarm", "list", "--json").contains("event_history[0].copies_missing"));
    assertThat(done("history", "list", "shop")).doesNotContain("*");
  }
}
