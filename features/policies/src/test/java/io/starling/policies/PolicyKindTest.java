package io.starling.policies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.documents.Packed;
import io.starling.kit.document.Document;
import io.starling.kit.document.ParsedDocuments;
import io.starling.router.policy.CallPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PolicyKindTest {

  private final PolicyKind kind = new PolicyKind();

  private PolicyKind.Stored parse(Object document) {
    return ParsedDocuments.offline(kind, document).contents().getFirst();
  }

  @Test
  void aWrittenPolicyIsReadBackUnchanged() {
    PolicyKind.Stored stored =
        parse(
            """
            name: orders
            uri: com.shop..create
            match: wildcard
            wait: 1500ms
            idempotent: false
            retries: {attempts: 1}
            slow_start: 30s
            split:
              label: version
              weights: {1: 95, 2: 5}
              sticky: user
              routes: [{groups: [testers], to: 2}]
            eject: {time: 10m}
            """);
    CallPolicy policy = stored.policy();
    assertThat(policy.waiting()).isEqualTo(new CallPolicy.Waiting(Duration.ofMillis(1500), 10_000));
    assertThat(policy.split().variants()).containsExactly("", "1", "2");
    assertThat(policy.ejection().maxTime()).isEqualTo(Duration.ofMinutes(10));
    assertThat(kind.write(parse(kind.write(stored)))).isEqualTo(kind.write(stored));
  }

  @Test
  void aMistakeIsReportedWithItsLineAndACorrection() {
    Map.ofEntries(
            Map.entry("uri: com.a\nwiat: 1s", "/wiat (line 3): unknown key"),
            Map.entry("uri: com.*\nwait: 1s", "write 'com.' with match: prefix"),
            Map.entry("uri: com.\nwait: 1s", "add match: prefix"),
            Map.entry("uri: com.a", "has no effect"),
            Map.entry("uri: com.a\nwait: 10", "/wait (line 3): '10' is not a duration"),
            Map.entry("uri: com.a\nidempotent: true\nmax_waiting: 5", "no effect without wait"),
            Map.entry("uri: com.a\neject: false", "/eject (line 3): expected keys with values"),
            Map.entry("uri: com.a\neject: {errors: [com.*]}", "list each error in full"),
            Map.entry("uri: com.a\neject: {time: 1m, max_time: 1s}", "/eject/max_time"),
            Map.entry("uri: com.a\nsplit: {label: v, weights: {a: 0}}", "must be above 0"),
            Map.entry("uri: com.a\nsplit: {label: v, weights: {a: 0.5}}", "a whole number"),
            Map.entry("uri: com.a\nsplit: {label: v, routes: [{to: a}]}", "needs users or groups"))
        .forEach(
            (text, error) ->
                assertThatThrownBy(() -> parse("name: p\n" + text))
                    .as(text)
                    .hasMessageContaining(error));
  }

  @Test
  void aDurablePolicyIsStoredWithoutKeysThatOlderNodesRefuse() {
    PolicyKind kind = new PolicyKind();
    PolicyKind.Stored durable =
        ParsedDocuments.offline(kind, "name: a\nuri: a.b\ndurable: true\ntasks: {attempts: 7}")
            .contents()
            .getFirst();

    String value = kind.encode(new Document<>(Uri.of("realm1"), "a", durable, false));

    Map<?, ?> stored = (Map<?, ?>) Packed.read(value, 1 << 20);
    assertThat(((Map<?, ?>) stored.get("document")).keySet())
        .isEqualTo(Set.of("name", "uri", "match", "retries"));
    assertThat(durable.policy().tasks().attempts()).isEqualTo(7);
  }

  @Test
  void taskSettingsNeedADurablePolicy() {
    assertThatThrownBy(
            () -> new PolicyKind().check("name: a\nuri: a.b\nwait: 1s\ntasks: {attempts: 7}"))
        .hasMessageContaining("has no effect without durable: true");
  }
}
