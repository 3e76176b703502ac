package io.starling.kafka.rule;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.documents.DocumentText;
import io.starling.documents.Findings;
import io.starling.kafka.feature.RuleKeys;
import io.starling.kafka.rule.RuleReader.Surroundings;
import io.starling.settings.binding.Spelling;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.uri.MatchPolicy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuleReaderTest {

  private static final Surroundings SURROUNDINGS =
      new Surroundings(
          realm -> realm.text().equals("com.shop"), Set.of("default"), Map.of("sold", "shop.sold"));

  private final Findings findings = new Findings();

  private @Nullable RuleDocument read(String document) {
    return new RuleReader(SURROUNDINGS, findings)
        .read(Spelling.standard(RuleKeys.class, (Map<?, ?>) DocumentText.read(document)));
  }

  @ParameterizedTest
  @CsvSource({"null, id is missing", "'\"\"', is empty", "'\" \"', is empty"})
  void aDocumentNeedsAnId(String id, String fault) {
    read("{\"id\": " + id + ", \"producers\": []}");

    assertThat(findings.faults("")).anySatisfy(told -> assertThat(told).endsWith(fault));
  }

  @ParameterizedTest
  @CsvSource({"drop_oldest", "drop-oldest"})
  void aChoiceIsAcceptedWithDashesOrUnderscores(String choice) {
    RuleDocument read =
        read(
            """
            {"id": "shop", "subscriptions": [{
              "match": {"realm": "com.shop", "topic": "com.shop.sold"},
              "action": {"topic": "sold", "options": {"spool_full": "%s"}}}]}
            """
                .formatted(choice));

    assertThat(findings.faults("")).isEmpty();
    assertThat(read).isNotNull();
    assertThat(read.outgoing().getFirst().whenFull()).isEqualTo(OutgoingRule.WhenFull.DROP_OLDEST);
  }

  /** With all that its schema has, and what it has no use for. */
  @Test
  void aDocumentForBondyIsTakenAsItIs() {
    RuleDocument read =
        read(
            """
            {"id": "com.shop.bridge", "kind": "broker_bridge", "version": "v1.0",
             "meta": {"team": "shop"},
             "subscriptions": [{
               "bridge": "bondy_kafka_bridge",
               "meta": {"note": "all"},
               "match": {"realm": "com.shop", "topic": "com.shop..sold",
                 "options": {"match": "wildcard"}},
               "action": {
                 "type": "produce_sync",
                 "topic": "{{kafka.topics.sold}}",
                 "key": "\\"{{event.realm}}.{{event.topic}}\\"",
                 "value": {"at": "{{event.ingestion_timestamp}}", "by": "{{broker.node}}",
                   "id": "{{event.publication_id}}", "args": "{{event.args}}",
                   "kwargs": "{{event.kwargs}}", "details": "{{event.details}}"},
                 "options": {"client_id": "default", "acknowledge": true, "required_acks": "all",
                   "ack_timeout": 5000, "partition": null,
                   "partitioner": {"algorithm": "fnv32a", "value": "{{event.topic}}"},
                   "encoding": "msgpack", "compression": "snappy", "max_batch_size": 1024,
                   "max_retries": 3, "retry_backoff_ms": 500, "max_linger_ms": 0,
                   "max_linger_count": 0, "partition_buffer_limit": 256,
                   "partition_onwire_limit": 1}}}]}
            """);

    assertThat(findings.faults("")).isEmpty();
    assertThat(read).isNotNull();
    OutgoingRule rule = read.outgoing().getFirst();
    assertThat(rule.match()).isEqualTo(MatchPolicy.WILDCARD);
    assertThat(rule.isConfirmed()).isTrue();
    assertThat(rule.patience()).hasSeconds(5);
    assertThat(rule.made().format()).isEqualTo(SerializerFormat.MSGPACK);
    assertThat(rule.made().partition()).isNull();
    assertThat(findings.warnings(""))
        .hasSize(10)
        .allSatisfy(warning -> assertThat(warning).contains("has no effect"));
  }

  @Test
  void allFaultsAreToldAtOnce() {
    RuleDocument read =
        read(
            """
            {"id": "a",
             "subscriptions": [{
               "match": {"realm": "com.gone", "topic": "com.a", "options": {"match": "some"}},
               "action": {"topic": "a", "headers": 5,
                 "options": {"encoding": "bert", "client_id": "other", "ack_timeout": -1}}}],
             "consumers": [{"topics": [], "start": "middle",
               "action": {"realm": "com.shop", "options": {"retain": "perhaps"}}}]}
            """);

    assertThat(read).isNull();
    assertThat(String.join("\n", findings.faults("")))
        .contains(
            "there is no realm com.gone",
            "match: 'some' is not allowed",
            "headers: expected keys with values",
            "encoding: 'bert' is not allowed",
            "there is no connection kafka.clients.other",
            "ack_timeout: -1ms is not allowed",
            "topics: is empty",
            "start: 'middle' is not allowed",
            "topic is missing",
            "retain: must be true or false");
  }

  /** An event would go to everybody, and to a topic without the records of others. */
  @Test
  void misspeltKeysAreFaults() {
    read(
        """
        {"id": "a", "consumers": [{"topics": ["a"], "dead_letters_topic": "b",
          "action": {"realm": "com.shop", "topic": "com.a",
            "options": {"eligible_authids": ["ann"]}}}]}
        """);

    assertThat(String.join("\n", findings.faults("")))
        .contains("did you mean 'dead_letter_topic'?", "did you mean 'eligible_authid'?");
  }

  @Test
  void receiverListsWithoutEffectAreFaults() {
    read(
        """
        {"id": "a", "consumers": [{"topics": ["a"], "action": {"realm": "com.shop",
          "topic": "com.a", "eligible_authid": ["ann"], "options": {"exclude": ["bob"]}}}]}
        """);

    assertThat(String.join("\n", findings.faults("")))
        .contains("belongs in 'options'", "use exclude_authid or exclude_authrole");
  }

  @Test
  void whatNobodyKnowsIsAWarning() {
    RuleDocument read =
        read(
            """
            {"id": "a", "consumers": [{"topics": ["a"], "colour": "red",
              "action": {"realm": "com.shop", "topic": "com.a", "options": {"tone": true}}}]}
            """);

    assertThat(read).isNotNull();
    assertThat(read.incoming().getFirst().topics()).isEqualTo(List.of("a"));
    assertThat(String.join("\n", findings.warnings("")))
        .contains("colour: unknown key", "tone: unknown key");
  }
}
