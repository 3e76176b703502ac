package io.starling.distribution.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.Condition;
import io.starling.node.Node;
import io.starling.node.NodeInternals;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.testing.QuickTier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares what can be wrong with a node with the manual and with the rules for Prometheus. */
@QuickTier
class AlarmsPageTest {

  private static final Pattern ROW =
      Pattern.compile("^\\| `([a-z]+_[a-z_]+)` \\| [^|]+ \\| [^|]+ \\|$", Pattern.MULTILINE);

  private static final Pattern RULE =
      Pattern.compile(
          "starling_alarm\\{name=\"(\\w+)\"(?:, alias_of=\"\")?}(?:\\n|.)*?severity: (\\w+)");

  /** The severity of each. */
  private static final Map<String, String> conditions = new TreeMap<>();

  @BeforeAll
  static void askNode(@TempDir Path data) throws IOException {
    try (ServerSocket broker = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Node node =
          Node.start(
              Configurations.load(
                  ConfigurationSources.none()
                      .withSettings(
                          List.of(
                              "node.data-dir=" + data,
                              "cluster.name=test",
                              "cluster.secret=0123456789abcdef",
                              "listeners.cluster.bind=127.0.0.1:0",
                              "listeners.http.bind=127.0.0.1:0",
                              "listeners.admin-http.bind=127.0.0.1:0",
                              "listeners.raw-tcp.enabled=false",
                              "telemetry.otlp=http://127.0.0.1:" + broker.getLocalPort(),
                              "kafka.clients.default.brokers=127.0.0.1:" + broker.getLocalPort()))),
              "test");
      for (Condition condition : NodeInternals.conditions(node)) {
        conditions.put(condition.name(), condition.severity().name().toLowerCase(Locale.ROOT));
      }
      node.drain();
    }
  }

  @Test
  void eachConditionHasARowInTheManual() throws IOException {
    String page = Files.readString(Path.of("../docs/alarms.md"));

    assertThat(ROW.matcher(page).results().map(row -> row.group(1)))
        .containsExactlyInAnyOrderElementsOf(conditions.keySet());
  }

  @Test
  void eachConditionHasAnAlertRuleOfItsSeverity() throws IOException {
    assertThat(
            RULE.matcher(Files.readString(Path.of("../docker/monitoring/rules/starling.yml")))
                .results()
                .collect(Collectors.toMap(rule -> rule.group(1), rule -> rule.group(2))))
        .isEqualTo(conditions);
  }
}
