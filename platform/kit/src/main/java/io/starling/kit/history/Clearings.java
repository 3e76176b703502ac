package io.starling.kit.history;

import io.starling.kit.RealmStore;
import io.starling.kit.report.LossCause;
import io.starling.kit.report.Subject;
import io.starling.router.history.api.Place;
import io.starling.security.directory.Realm;
import io.starling.security.durable.HistoryGeneration;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Where {@code history clear} has discarded unread events. To a reader, such a gap looks like
 * expiry.
 *
 * <p>Threads: safe for all.
 */
public final class Clearings {

  /** The cause of a gap that a clearing explains. */
  public static final LossCause CAUSE =
      LossCause.durable(
          "history_cleared",
          "an operator forced 'starling history clear' before the events were read",
          "let consumers and bridges catch up before you clear their history");

  /** A history, by the hash that positions have for it. */
  private record History(Uri realm, long hash) {}

  private final Map<History, Place> ends = new ConcurrentHashMap<>();
  private final RealmStore realms;

  /** Follows the clearings in a node's store. */
  public Clearings(RealmStore realms) {
    this.realms = realms;
    realms.secrets().follow(HistoryGeneration.CLEARING, changes -> changes.forEach(this::apply));
  }

  private void apply(SecretStore.Kept change) {
    SecretStore.Entry entry = change.latest();
    Place end = Place.of(entry.value());
    if (end != null) {
      ends.compute(
          new History(entry.realm(), end.scope().history()),
          (_, _) -> change.after() == null ? null : end);
    }
  }

  /** Divides the events that are missing after a position by their cause. */
  public Map<LossCause, Long> causesOfGap(Uri realm, Place position, long events) {
    if (eventsAfter(realm, position) > 0) {
      return Map.of(CAUSE, events);
    }
    long lost = Math.min(events, lostWithDisksAfter(realm, position));
    Map<LossCause, Long> causes = new LinkedHashMap<>();
    causes.put(BacklogLosses.EXPIRED, events - lost);
    causes.put(LossCause.DISK_LOST, lost);
    causes.values().removeIf(count -> count == 0);
    return causes;
  }

  /** Returns how many events after a position are missing because their disks were lost. */
  public long lostWithDisksAfter(Uri realm, Place position) {
    Realm found = realms.directory().realm(realm);
    if (found == null) {
      return 0;
    }
    return found.effectiveRouting().histories().stream()
        .filter(history -> !position.hasHistory() || position.belongsTo(history))
        .flatMap(history -> realms.losses().onLostDisks(Subject.ofHistory(realm, history)).stream())
        .flatMap(List::stream)
        .mapToLong(gap -> gap.itemsAfter(position.of(gap.sequence())))
        .sum();
  }

  /** Returns how many events after a position were cleared. */
  public long eventsAfter(Uri realm, Place position) {
    Place end = ends.getOrDefault(new History(realm, position.scope().history()), Place.START);
    return end.numbers().keySet().stream()
        .filter(sequence -> position.has(sequence) || position.scope().isComplete())
        .mapToLong(sequence -> Math.max(0, end.of(sequence) - position.of(sequence)))
        .sum();
  }
}
