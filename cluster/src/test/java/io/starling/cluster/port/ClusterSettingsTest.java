package io.starling.cluster.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.cluster.port.ClusterSettings.Limits;
import io.starling.settings.Secret;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterSettingsTest {

  private static final String SECRET = "0123456789abcdef";

  private static ClusterSettings settings(@Nullable String secret, String... join) {
    return new ClusterSettings(
        "prod",
        secret == null ? null : Secret.of(secret),
        null,
        List.of(join),
        null,
        null,
        false,
        Duration.ofSeconds(10),
        2,
        Limits.DEFAULT);
  }

  @Test
  void theDefaults() {
    assertThat(Limits.DEFAULT)
        .isEqualTo(
            new Limits(
                16 << 20,
                Duration.ofSeconds(2),
                Duration.ofSeconds(5),
                64,
                16,
                Duration.ofSeconds(30)));
    assertThat(Endpoint.PORT).isEqualTo(18086);
  }

  @Test
  void nodesNeedSomethingToTrustEachOtherBy() {
    assertThatThrownBy(() -> settings(null)).hasMessageContaining("or certificates in tls");
    assertThatThrownBy(() -> settings("too short")).hasMessageContaining("at least 16 characters");
  }

  @Test
  void compressionNeedsAZone() {
    assertThatThrownBy(
            () ->
                new ClusterSettings(
                    "prod",
                    Secret.of(SECRET),
                    null,
                    List.of(),
                    null,
                    null,
                    true,
                    Duration.ofSeconds(10),
                    2,
                    Limits.DEFAULT))
        .hasMessageContaining("set cluster.zone");
  }

  @Test
  void secretsAreNotShown() {
    assertThat(settings(SECRET)).asString().doesNotContain(SECRET);
  }

  @Test
  void entriesAreHostsOrServices() {
    assertThat(settings(SECRET, "a", "b:1", "[::1]:2", "_starling._tcp.example.com").join())
        .hasSize(4);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a:b", "a:0", "a:65536"})
  void aNodeIsSoughtWhereOneCanBe(String place) {
    assertThatThrownBy(() -> settings(SECRET, place))
        .hasMessageContaining("join[0]: '" + place + "' is not HOST[:PORT]");
  }

  @ParameterizedTest
  @CsvSource({
    "example.com,       example.com, 18086, example.com:18086",
    "example.com:80,    example.com, 80,    example.com:80",
    "10.0.0.1:80,       10.0.0.1,    80,    10.0.0.1:80",
    "[::1]:80,          ::1,         80,    [::1]:80",
    "[::1],             ::1,         18086, [::1]:18086",
    "fe80::1,           fe80::1,     18086, [fe80::1]:18086"
  })
  void endpointsAreReadAsPeopleWriteThem(String text, String host, int port, String written) {
    Endpoint endpoint = Endpoint.parse(text);

    assertThat(endpoint).isEqualTo(new Endpoint(host, port)).hasToString(written);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ":80", "a:", "a:0", "a:65536", "a:-1"})
  void whatIsNoEndpointIsRefused(String text) {
    assertThatThrownBy(() -> Endpoint.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("expected HOST[:PORT]");
  }
}
