package io.starling.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.settings.binding.Differences;
import org.junit.jupiter.api.Test;

class DifferencesTest {

  @Test
  void keysAreNamedAsTheyAreWritten() {
    assertThat(
            Differences.between(
                read("{limits: {nesting: 100, sessions-per-user: 3}, metrics: {enabled: true}}"),
                read(
                    """
                    limits: {nesting: 200, sessions-per-user: 4}
                    listeners: {http: {path: /wamp}, more: {type: http, bind: '127.0.0.1:1'}}
                    log: {levels: {io.netty: warn}}
                    """)))
        .containsExactlyInAnyOrder(
            "limits.nesting",
            "limits.sessions-per-user",
            "listeners.http.path",
            "listeners.more",
            "log.levels.\"io.netty\"");
  }

  @Test
  void equalConfigurationsHaveNone() {
    assertThat(Differences.between(read("limits: {nesting: 8}"), read("limits: {nesting: 8}")))
        .isEmpty();
  }

  private static Configuration read(String yaml) {
    return Configurations.parse("test", yaml).configuration();
  }
}
