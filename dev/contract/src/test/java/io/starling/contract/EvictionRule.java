package io.starling.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.administration.HistoryReader;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.contract.Member.Reply;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A lower limit needs {@code force} if it evicts what a document has not read, by any route. */
final class EvictionRule {

  private static final int UNREAD = 3;

  /** Their examples must read the history, or the rule would check nothing. */
  private static final List<String> READING_KINDS =
      List.of("consumer", "bridge", "rabbitmq", "mqtt_bridge");

  private final Member node;

  /** Has the realm with a limit of one event. */
  private final Map<String, ?> backup =
      Map.of("filename", UUID.randomUUID() + ".bak", "realms", List.of(Site.REALM));

  private EvictionRule(Member node) {
    this.node = node;
  }

  static void check(Example example) {
    EvictionRule rule = new EvictionRule(example.site().a);
    try {
      rule.set(1, false).orFail();
      rule.node.call("backup.create", rule.backup).orFail();
      rule.set(null, false).orFail();
      example.load();
      List<HistoryReader> readers =
          rule.node.feature(example.provider()).historyReaders(Uri.of(Site.REALM));
      if (readers.isEmpty()) {
        assertThat(example.kind().name()).as("a kind without readers").isNotIn(READING_KINDS);
        rule.set(1, false).orFail();
      } else {
        publishFor(readers.getFirst(), example.site());
        rule.checkBacklogOf(readers.getFirst());
      }
    } finally {
      Map<String, Object> original = history(null);
      original.put("size", "1MiB");
      Member.call(
              rule.node.root(), "history.set", List.of(Site.REALM, original), Map.of("force", true))
          .orFail();
    }
  }

  private static void publishFor(HistoryReader reader, Site site) {
    String topic = reader.topic() + (reader.match() == MatchPolicy.PREFIX ? "sold" : "");
    try (WampClient user = site.join(Site.REALM, "user")) {
      for (int i = 0; i < UNREAD; i++) {
        user.publish(PublishRequest.to(topic).withAcknowledge()).join();
      }
    }
  }

  private void checkBacklogOf(HistoryReader reader) {
    String loss = "2 unread events of " + reader.label();
    Map<String, ?> realm = Map.of("uri", Site.REALM, "event_history", List.of(history(1)));

    assertThat(
            List.of(
                set(1, false),
                node.call("realm.update", Site.REALM, realm),
                node.call("realm.apply", realm),
                node.call("backup.restore", backup)))
        .allSatisfy(reply -> assertThat(reply.error()).contains(loss, "--force"));
    assertThat(set(UNREAD, false).error()).as("a limit that evicts only older events").isNull();
    assertThat(String.valueOf(set(1, true).warnings())).contains("discarded " + loss);
  }

  private Reply set(Integer events, boolean force) {
    return Member.call(
        node.root(), "history.set", List.of(Site.REALM, history(events)), Map.of("force", force));
  }

  /** Null lifts the limit. Bridges and rules are durable by default only in a large history. */
  private static Map<String, Object> history(Integer events) {
    Map<String, Object> history =
        new HashMap<>(Map.of("uri", "com.", "match", "prefix", "durable", true, "size", "1GiB"));
    history.put("events", events);
    return history;
  }
}
