package io.starling.mqtt.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.mqtt.topic.Topic;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MqttRuleReaderTest {

  private static List<String> check(String keys) {
    return new MqttRuleKind().check("{name: r, realm: shop, " + keys + "}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          in: []                                                       | 1 to 32 entries
          in: [{remote: 'a/#', topic: com.a}]                          | write 'a/' with match: prefix
          in: [{remote: a/, topic: com.a.}]                            | match: prefix
          in: [{remote: a, topic: com.a., match: prefix}]              | write 'a/'
          in: [{remote: a/, topic: com.a, match: prefix}]              | write 'com.a.'
          in: [{remote: a, topic: wamp.a}]                             | reserved
          in: [{remote: $share/g/a, topic: com.a}]                     | shared subscription
          in: [{remote: a, topic: com.a, qos: 2}]                      | qos
          in: [{topic: com.a}]                                         | remote
          in: [{remote: a, topic: a}, {remote: a/, topic: b., match: prefix}] | twice
          out: [{remote: a, topic: 'com.*'}]                           | literal '*'
          out: [{remote: a, topic: a, durable: true, qos: 0}]          | must be 1
          out: [{remote: a, topic: a, dead_letter: d, on_failure: drop}] | no effect
          protocol: 3.1.1, session_expiry: 1h, in: [{remote: a, topic: a}] | no effect
          protocol: 3.1.1, in: [{remote: '', topic: a., match: prefix}], out: [{remote: b, topic: b}] | echo
          """)
  void aRuleThatCannotMeanWhatItSaysIsRefused(String keys, String reason) {
    assertThatThrownBy(() -> check(keys))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(reason);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "protocol: 5, in: [{remote: a, topic: a}], out: [{remote: a, topic: a}]",
        "protocol: 3.1.1, in: [{remote: a/, topic: a., match: prefix}], out: [{remote: ab, topic:"
            + " b}]",
        "in: [{remote: '', topic: a., match: prefix}, {remote: $SYS/, topic: b., match: prefix}]"
      })
  void entriesThatCannotEchoOrOverlapAreAccepted(String keys) {
    assertThat(check(keys)).isEmpty();
  }

  @Test
  void anExactTopicCanEndInASlashAsAzureRequires() {
    String remote = "devices/d1/messages/events/";

    assertThat(check("out: [{remote: " + remote + ", topic: a}]")).isEmpty();
    assertThat(TopicMapping.of(MatchPolicy.EXACT, Uri.of("a"), remote).toRemote(Uri.of("a")))
        .hasToString(remote);
    assertThat(check("in: [{remote: a/, topic: a}]"))
        .singleElement()
        .asString()
        .contains("add match: prefix");
  }

  @Test
  void aPrefixMapsLevelsAsTheServerDoes() {
    TopicMapping mapping = TopicMapping.of(MatchPolicy.PREFIX, Uri.of("com.m."), "meters/");

    assertThat(mapping.toLocal(Topic.of("meters/v1.0//7")).uri().text())
        .isEqualTo("com.m.v1%2E0.%.7");
    assertThat(mapping.toLocal(Topic.of("meters")).uri().text()).isEqualTo("com.m");
    assertThat(mapping.toRemote(Uri.of("com.m.v1%2E0.%.7"))).hasToString("meters/v1.0//7");
    assertThat(mapping.toRemote(Uri.of("com.m.a/b"))).isNull();
  }
}
