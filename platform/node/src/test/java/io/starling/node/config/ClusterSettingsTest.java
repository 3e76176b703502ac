package io.starling.node.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterSettingsTest {
  private static final String SECRET = "0123456789abcdef";

  @TempDir private Path folder;

  @Test
  void aNodeWithoutAClusterHasNoListenerForOthers() {
    Configuration alone = Configurations.parse("c", "").configuration();

    assertThat(alone.clusterListener()).isNull();
    assertThat(alone.cluster().name()).isNull();
    assertThat(alone.node().name()).isEqualTo("starling");
  }

  @Test
  void theSameFileServesAllHosts() throws Exception {
    Path secret = Files.writeString(folder.resolve("secret"), SECRET + "-new\n" + SECRET + "\n");

    Configuration node =
        Configurations.parse(
                "c",
                """
                cluster:
                  name: prod
                  secret: {file: "%s"}
                  join: [node-1.example.com, "10.0.0.1:18086", "[fd00::1]", _starling._tcp.example]
                """
                    .formatted(secret))
            .configuration();

    assertThat(node.clusterListener().bind()).hasToString("[0.0.0.0:18086]");
    assertThat(node.cluster().secrets())
        .extracting(line -> new String(line, UTF_8))
        .containsExactly(SECRET + "-new", SECRET);
    assertThat(node.node().name()).isEqualTo(InetAddress.getLocalHost().getHostName());
  }

  @Test
  void threeSecretsAreOneTooMany() {
    String secrets = String.join("\n", SECRET, SECRET, SECRET);

    assertThatThrownBy(() -> load("cluster.name=c", "cluster.secret=" + secrets))
        .hasMessage(
            "--set cluster.secret: cluster.secret: has 3 lines; write one secret, or two while you"
                + " rotate it");
  }

  @Test
  void everythingCanBeSetByTheEnvironment() {
    Configuration node =
        Configurations.load(
                ConfigurationSources.none()
                    .withEnvironment(
                        Map.of(
                            "STARLING__CLUSTER__NAME", "prod",
                            "STARLING__CLUSTER__SECRET", SECRET,
                            "STARLING__CLUSTER__JOIN", "[a, b]",
                            "STARLING__CLUSTER__WAIT", "1m",
                            "STARLING__CLUSTER__LINK__QUEUE", "1MiB",
                            "STARLING__LISTENERS__CLUSTER__BIND", "10.0.0.1:1")))
            .configuration();

    assertThat(node.cluster().join()).containsExactly("a", "b");
    assertThat(node.cluster().waitForOthers()).hasMinutes(1);
    assertThat(node.cluster().limits().queueBytes()).isEqualTo(1 << 20);
    assertThat(node.clusterListener().bind()).hasToString("[10.0.0.1:1]");
  }

  @Test
  void aNodeInDevelopmentModeTalksToThisMachineOnly() {
    assertThat(load("cluster.name=c", "cluster.secret=" + SECRET).clusterListener().bind())
        .hasToString("[127.0.0.1:18086]");
  }

  @Test
  void aListenerThatWasCalledClusterBeforeStays() {
    Configuration node =
        Configurations.parse("c", "listeners: {cluster: {type: http, bind: 'h:1'}}")
            .configuration();

    assertThat(node.clusterListener()).isNull();
    assertThat(node.listeners().get("cluster").type()).isEqualTo(ListenerSettings.Type.HTTP);
  }

  @Test
  void oneOfSeveralNodesHasPortsAndAFolderOfItsOwn() throws Exception {
    Path secret = Files.writeString(folder.resolve("it's secret"), SECRET);
    ConfigurationSources sources =
        ConfigurationSources.none().withNode(new DevelopmentNode("b", secret)).withPortOffset(100);

    EffectiveConfiguration effective = Configurations.load(sources);

    Configuration node = effective.configuration();
    assertThat(effective.warnings()).isEmpty();
    assertThat(node.node())
        .isEqualTo(
            new NodeSettings(
                "b",
                Path.of("data/b"),
                null,
                null,
                null,
                1,
                Duration.ZERO,
                Duration.ofSeconds(30)));
    assertThat(node.cluster().name()).isEqualTo("dev");
    assertThat(node.cluster().secrets()).containsExactly(SECRET.getBytes(UTF_8));
    assertThat(node.listeners().values())
        .flatExtracting(ListenerSettings::bind)
        .extracting(BindAddress::toString)
        .containsExactly(
            "127.0.0.1:18180", "127.0.0.1:18181", "127.0.0.1:18182", "127.0.0.1:18186");

    Configuration changed =
        Configurations.load(
                sources.withSettings(
                    List.of(
                        "cluster.name=other",
                        "cluster.secret=" + SECRET + "!",
                        "node.data-dir=/x",
                        "listeners.http.bind=127.0.0.1:1")))
            .configuration();

    assertThat(changed.cluster().name()).isEqualTo("other");
    assertThat(changed.cluster().secrets()).containsExactly((SECRET + "!").getBytes(UTF_8));
    assertThat(changed.node())
        .isEqualTo(
            new NodeSettings(
                "b", Path.of("/x"), null, null, null, 1, Duration.ZERO, Duration.ofSeconds(30)));
    assertThat(changed.listeners().get("http").bind()).hasToString("[127.0.0.1:1]");
  }

  private static Configuration load(String... settings) {
    return Configurations.load(ConfigurationSources.none().withSettings(List.of(settings)))
        .configuration();
  }
}
