package io.starling.distribution.entrances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.documents.json.Json;
import io.starling.kit.session.DoorSettings;
import io.starling.kit.testing.HttpApi;
import io.starling.node.Node;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.node.host.NodeException;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@FullTier
class InstalledGatewayTest {

  private static final String REALMS = "realms: [{uri: realm1, security_enabled: false}]";

  private static final String API =
      """
      {"id": "hello", "realm_uri": "realm1", "versions": {"1": {"base_path": "/api", "paths": {
        "/hello": {"get": {"action": {"type": "static", "body": "hello"},
                           "response": {"on_result": {"body": "{{action.result.body}}"}}}}}}}}
      """;

  @Test
  void anApiIsServedByAllNodes(@TempDir Path a, @TempDir Path b) throws IOException {
    try (TestNode first = TestNode.start(a, REALMS, TestNode.clustered("a"));
        TestNode second = TestNode.start(b, REALMS, TestNode.joining("b", first))) {
      first.administrator().call("starling.api.load", Json.read(API)).join();

      HttpApi api = new HttpApi(second.node().listeners());
      await()
          .untilAsserted(
              () -> assertThat(api.told("GET", "/api/hello", "")).isEqualTo("200 \"hello\""));
    }
  }

  @Test
  void theGatewaysLimitsApplyToTheEndpointsOfAllFeatures() {
    ConfigurationSources sources =
        ConfigurationSources.none()
            .withSettings(List.of("gateway.users=7", "gateway.login-life=9s"));

    assertThat(Configurations.load(sources).configuration().features().doors())
        .isEqualTo(new DoorSettings(7, Duration.ofSeconds(9)));
  }

  @Test
  void aNodeWhoseFeatureCannotStartLeavesNothingOpen(@TempDir Path data) {
    for (int i = 0; i < 2; i++) { // The second start would find the data directory in use.
      assertThatThrownBy(
              () ->
                  Node.start(
                      Configurations.load(
                          ConfigurationSources.none()
                              .withSettings(
                                  List.of(
                                      "node.data-dir=" + data,
                                      "listeners.http.bind=127.0.0.1:0",
                                      "listeners.admin-http.bind=127.0.0.1:0",
                                      "listeners.raw-tcp.enabled=false",
                                      "gateway.specifications=" + data.resolve("none.json")))),
                      "test"))
          .isInstanceOf(NodeException.class)
          .hasMessageStartingWith("gateway.specifications: ");
    }
  }
}
