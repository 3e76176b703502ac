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

/** Enlarges the site's history until it is closed, so that bridges and rules are durable too. */
final class LargeHistory implements AutoCloseable {

  /** Their examples must read the history, or a rule would check nothing. */
  private static final List<String> READING_KINDS =
      List.of("consumer", "bridge", "rabbitmq", "mqtt_bridge");

  private final Example example;

  LargeHistory(Example example) {
    this.example = example;
    set(limitedTo(null), false).orFail();
  }

  /** Returns the settings with a limit of events; null lifts it. */
  static Map<String, Object> limitedTo(Integer events) {
    Map<String, Object> history =
        new HashMap<>(Map.of("uri", "com.", "match", "prefix", "durable", true, "size", "1GiB"));
    history.put("events", events);
    return history;
  }

  Reply set(Map<String, Object> settings, boolean force) {
    return Member.call(
        example.site().a.root(),
        "history.set",
        List.of(Site.REALM, settings),
        Map.of("force", force));
  }

  /** Loads the example, and returns its readers. */
  List<HistoryReader> loadReaders() {
    example.load();
    List<HistoryReader> readers =
        example.site().a.feature(example.provider()).historyReaders(Uri.of(Site.REALM));
    if (readers.isEmpty()) {
      assertThat(example.kind().name()).as("a kind without readers").isNotIn(READING_KINDS);
    }
    return readers;
  }

  void publishFor(HistoryReader reader, int events) {
    String topic = reader.topic() + (reader.match() == MatchPolicy.PREFIX ? "sold" : "");
    try (WampClient user = example.site().join(Site.REALM, "user")) {
      for (int i = 0; i < events; i++) {
        user.publish(PublishRequest.to(topic).withAcknowledge()).join();
      }
    }
  }

  @Override
  public void close() {
    Map<String, Object> original = limitedTo(null);
    original.put("size", "1MiB");
    set(original, true).orFail();
  }
}
