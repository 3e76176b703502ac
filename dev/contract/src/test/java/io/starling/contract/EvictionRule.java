package io.starling.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.administration.HistoryReader;
import io.starling.contract.Member.Reply;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A lower limit needs {@code force} if it evicts what a document has not read, by any route. */
final class EvictionRule {

  private static final int UNREAD = 3;

  private final LargeHistory history;
  private final Member node;

  /** Has the realm with a limit of one event. */
  private final Map<String, ?> backup =
      Map.of("filename", UUID.randomUUID() + ".bak", "realms", List.of(Site.REALM));

  private EvictionRule(Member node, LargeHistory history) {
    this.node = node;
    this.history = history;
  }

  static void check(Example example) {
    try (LargeHistory history = new LargeHistory(example)) {
      EvictionRule rule = new EvictionRule(example.site().a, history);
      rule.set(1, false).orFail();
      rule.node.call("backup.create", rule.backup).orFail();
      rule.set(null, false).orFail();
      List<HistoryReader> readers = history.loadReaders();
      if (readers.isEmpty()) {
        rule.set(1, false).orFail();
      } else {
        history.publishFor(readers.getFirst(), UNREAD);
        rule.checkBacklogOf(readers.getFirst());
      }
    }
  }

  private void checkBacklogOf(HistoryReader reader) {
    String loss = "2 unread events of " + reader.label();
    Map<String, ?> realm =
        Map.of("uri", Site.REALM, "event_history", List.of(LargeHistory.limitedTo(1)));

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
    return history.set(LargeHistory.limitedTo(events), force);
  }
}
