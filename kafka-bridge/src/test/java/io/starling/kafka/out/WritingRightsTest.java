package io.starling.kafka.out;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.documents.DocumentText;
import io.starling.documents.Findings;
import io.starling.kafka.rule.RuleDocument;
import io.starling.kafka.rule.RuleReader;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class WritingRightsTest {

  private static final Set<String> SEVERAL = Set.of("default", "bank", "shop");

  /** Where a record of {@code com.shop} goes. */
  private static String connection(
      Set<String> connections, String rules, String topic, @Nullable String named) {
    Findings findings = new Findings();
    RuleDocument document =
        new RuleReader(new RuleReader.Surroundings(realm -> true, connections, Map.of()), findings)
            .read(DocumentText.read("{\"id\": \"a\", " + rules + "}"));
    assertThat(findings.faults("")).isEmpty();
    return new WritingRights(
            Uri.of("com.shop"), List.of(Objects.requireNonNull(document)), connections)
        .connection(topic, named);
  }

  private static String producer(String more) {
    return "\"producers\": [{\"realm\": \"com.shop\", \"topics\": [\"audit\"]" + more + "}]";
  }

  private static void assertRefused(String rules, String topic, @Nullable String named) {
    assertThatThrownBy(() -> connection(SEVERAL, rules, topic, named))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("no rule lets this realm write to the topic " + topic);
  }

  @Test
  void aRuleIsForOneConnection() {
    String rules = producer(", \"client_id\": \"shop\"");
    assertThat(connection(SEVERAL, rules, "audit", null)).isEqualTo("shop");
    assertThat(connection(SEVERAL, rules, "audit", "shop")).isEqualTo("shop");
    assertRefused(rules, "audit", "default");
    assertRefused(rules, "audit", "bank");
    assertRefused(rules, "audit", "nowhere");
    assertRefused(rules, "other", "shop");
    assertRefused(rules, "other", null);
  }

  @Test
  void withoutAConnectionItIsForThoseThatTheRealmUses() {
    String ofOthers =
        """
        "subscriptions": [
          {"match": {"realm": "com.shop", "topic": "com.sold"},
           "action": {"topic": "sold", "options": {"client_id": "shop"}}},
          {"match": {"realm": "com.bank", "topic": "com.paid"},
           "action": {"topic": "paid", "options": {"client_id": "bank"}}}],
        """;
    assertThat(connection(SEVERAL, producer(""), "audit", null)).isEqualTo("default");
    assertRefused(producer(""), "audit", "shop");
    assertThat(connection(SEVERAL, ofOthers + producer(""), "audit", null)).isEqualTo("default");
    assertThat(connection(SEVERAL, ofOthers + producer(""), "audit", "shop")).isEqualTo("shop");
    assertRefused(ofOthers + producer(""), "audit", "bank");
  }

  @Test
  void theOnlyConnectionNeedsNoName() {
    for (String name : List.of("default", "shop")) {
      assertThat(connection(Set.of(name), producer(""), "audit", null)).isEqualTo(name);
      assertThat(connection(Set.of(name), producer(""), "audit", name)).isEqualTo(name);
    }
  }

  @Test
  void whoHasAChoiceHasToMakeIt() {
    String rules =
        """
        "producers": [
          {"realm": "com.shop", "topics": ["audit"], "client_id": "shop"},
          {"realm": "com.shop", "topics": ["audit"], "client_id": "bank"}]
        """;
    assertThat(connection(SEVERAL, rules, "audit", "bank")).isEqualTo("bank");
    assertThatThrownBy(() -> connection(SEVERAL, rules, "audit", null))
        .hasMessage("set client_id to one of these connections: bank, shop");
  }
}
