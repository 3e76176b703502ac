package io.starling.kafka.in;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.documents.DocumentText;
import io.starling.documents.Findings;
import io.starling.kafka.link.TestConnections;
import io.starling.kafka.rule.RuleDocument;
import io.starling.kafka.rule.RuleReader;
import io.starling.router.port.Reservation;
import io.starling.wamp.message.Receivers;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EventMakerTest {

  private final Findings findings = new Findings();

  private RuleDocument read(String options) {
    String rule =
        "{id: a, consumers: [{topics: [a], action: {realm: shop, topic: com.a, options: {%s}}}]}";
    return new RuleReader(new RuleReader.Surroundings(_ -> true, Set.of(), Map.of()), findings)
        .read(DocumentText.read(rule.formatted(options)));
  }

  private Receivers receivers(String options, String value) {
    EventMaker maker =
        new EventMaker(
            read(options).incoming().getFirst(), "n", TestConnections.of("default", "n", Map.of()));
    try (Reservation memory = maker.memory()) {
      return maker
          .event(new ConsumerRecord<>("a", 0, 0, null, value.getBytes(UTF_8)), memory)
          .options()
          .receivers();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"eligible_authid", "eligible_authrole", "exclude_authid", "exclude_authrole"})
  void aListWithoutAValueNeverMeansEveryone(String list) {
    assertThatThrownBy(() -> receivers(list + ": '{{record.key}}'", "1"))
        .hasMessageContaining(list);
    assertThatThrownBy(() -> receivers(list + ": '{{record.value}}'", "[null]"))
        .hasMessageContaining(list);

    read(list + ": ");
    assertThat(findings.faults("")).singleElement().asString().contains(list);
  }

  @Test
  void aWrittenBlankIsFoundWhenTheRuleIsRead() {
    read("eligible_authid: ''");

    assertThat(findings.faults("")).singleElement().asString().contains("eligible_authid");
  }

  @Test
  void numbersInAListAreNamesAndAnEmptyListReachesNoSession() {
    String options = "eligible_authid: '{{record.value}}'";

    assertThat(receivers(options, "[7]").eligibleAuthid()).containsExactly("7");
    assertThat(receivers(options, "[]").include(1, "ann", "user")).isFalse();
  }
}
