package io.starling.events;

import io.starling.administration.DurableLoss;
import io.starling.events.EventStorage.Name;
import io.starling.security.token.SecretStore;
import io.starling.security.token.SecretStore.Entry;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the events that nodes acknowledged after their history was deleted, because they had not
 * learned of the deletion yet. Each node saves its counts in the store, so all nodes report them
 * and they survive restarts.
 *
 * <p>Threads: safe for all.
 */
final class LateEvents {

  private static final Logger LOG = LoggerFactory.getLogger(LateEvents.class);
  private static final String KIND = "history_late_events";
  private static final String CAUSE = "history_deleted";
  private static final String TEXT =
      "the node acknowledged events before it learned that their history was deleted";
  private static final String REMEDY =
      "publish them again if they are needed; delete a history only while its publishers are"
          + " stopped";
  private static final Duration ALARM_TIME = Duration.ofHours(1);

  private record Source(String node, Name history) {}

  private record Count(long events, long latestMillis) {

    Count plus(Count later) {
      return new Count(events + later.events, later.latestMillis);
    }
  }

  private final String node;
  private final SecretStore store;
  private final Map<Source, Count> counts = new ConcurrentHashMap<>();

  LateEvents(String node, SecretStore store) {
    this.node = node;
    this.store = store;
    store.follow(KIND, changes -> changes.forEach(this::apply));
  }

  private void apply(SecretStore.Kept change) {
    Entry after = change.after();
    Entry entry = after == null ? Objects.requireNonNull(change.before()) : after;
    String[] id = entry.id().split(" ", 3);
    MatchPolicy match = Objects.requireNonNull(MatchPolicy.of(id[0]));
    Source source = new Source(id[2], new Name(entry.realm(), match, Uri.of(id[1])));
    if (after == null) {
      counts.remove(source);
    } else {
      String[] value = after.value().split(" ", -1);
      Count saved = new Count(Long.parseLong(value[0]), Long.parseLong(value[1]));
      counts.merge(source, saved, BinaryOperator.maxBy(Comparator.comparingLong(Count::events)));
    }
  }

  /** Counts events of this node; waits for the store. */
  synchronized void add(Name history, long events) {
    LOG.atWarn().addKeyValue("history", history).addKeyValue("events", events).log(TEXT);
    Count added = new Count(events, System.currentTimeMillis());
    Count total = counts.merge(new Source(node, history), added, Count::plus);
    String id = history.match().wireName() + " " + history.uri() + " " + node;
    Entry entry =
        new Entry(history.realm(), KIND, id, total.events + " " + total.latestMillis, null);
    try {
      store.change(
          writing -> {
            writing.put(entry);
            return true;
          });
    } catch (RuntimeException unsaved) { // This node reports the count until it restarts.
      LOG.atWarn().addKeyValue("error", unsaved).log("a count of lost events cannot be saved");
    }
  }

  /** Returns the alarm text for each history of which this node has recently lost events. */
  Map<String, String> recent() {
    long since = System.currentTimeMillis() - ALARM_TIME.toMillis();
    Map<String, String> found = new TreeMap<>();
    counts.forEach(
        (source, count) -> {
          if (source.node.equals(node) && count.latestMillis > since) {
            found.put(source.history.toString(), TEXT + " (" + count.events + " lost); " + REMEDY);
          }
        });
    return found;
  }

  /** Returns this node's totals for each realm. */
  Map<String, Long> byRealm() {
    Map<String, Long> byRealm = new TreeMap<>();
    counts.forEach(
        (source, count) -> {
          if (source.node.equals(node)) {
            byRealm.merge(source.history.realm().text(), count.events, Long::sum);
          }
        });
    return byRealm;
  }

  /** Returns the totals of all nodes. */
  List<DurableLoss> losses() {
    List<DurableLoss> all = new ArrayList<>();
    counts.forEach(
        (source, count) ->
            all.add(
                new DurableLoss(
                    source.history.realm(),
                    source.history.uri(),
                    source.node,
                    "history " + source.history.uri(),
                    CAUSE,
                    TEXT,
                    REMEDY,
                    count.latestMillis,
                    count.events)));
    return all;
  }
}
