package io.starling.kafka.in;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.documents.DocumentText;
import io.starling.documents.Findings;
import io.starling.documents.expression.ExpressionException;
import io.starling.kafka.link.TestConnections;
import io.starling.kafka.rule.RuleDocument;
import io.starling.kafka.rule.RuleReader;
import io.starling.router.port.IngressEvent;
import io.starling.router.port.Reservation;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.Serializers;
import java.util.List;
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
    return event(options, value).options().receivers();
  }

  private IngressEvent event(String options, String value) {
    EventMaker maker =
        new EventMaker(
            read(options).incoming().getFirst(), "n", TestConnections.of("default", "n", Map.of()));
    try (Reservation memory = maker.memory()) {
      return maker.event(
          new ConsumerRecord<>("a", 0, 0, null, value == null ? null : value.getBytes(UTF_8)),
          memory);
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

  private List<?> args(String options, String value) {
    return new PayloadReader(Serializers.NESTING_LIMIT)
        .args(event(options, value).payload(), _ -> {});
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "eligible_authid: '{{record.value.to}}'"})
  void schemaRegistrysJsonIsReadAndItsOtherFormatsAreNamed(String options) {
    String prefix = "\0\0\0\1\7";
    assertThat(args(options, prefix + "{\"to\": \"a\"}")).isEqualTo(List.of(Map.of("to", "a")));

    // Avro's string "ann" and its number 25, which looks like JSON, and a Protobuf message.
    for (String value : List.of("\6ann", "2", "\0\10\1")) {
      assertThatThrownBy(() -> args(options, prefix + value))
          .hasMessageContainingAll("schema 263", "Avro or Protobuf", "encoding: binary");
    }
  }

  @Test
  void aTombstoneIsANullArgumentAndHasNoFields() {
    assertThat(args("", null)).singleElement().isNull();
    assertThatThrownBy(() -> args("retain: '{{record.value.keep}}'", null))
        .isInstanceOf(ExpressionException.class);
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
