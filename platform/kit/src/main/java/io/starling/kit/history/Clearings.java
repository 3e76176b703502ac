package io.starling.kit.history;

import io.starling.kit.RealmStore;
import io.starling.kit.report.LossCause;
import io.starling.kit.report.Losses;
import io.starling.kit.report.LostRange;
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
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * The positions up to which {@code history clear} has discarded unread events. A reader would
 * attribute such a gap to another cause.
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

  /** A history, identified by the hash in its positions. */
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
    return blameDisks(realm, position, events, BacklogLosses.EXPIRED, _ -> 0);
  }

  /**
   * Divides the events that are missing after a position between lost disks, damaged files and
   * another cause.
   *
   * @param counted returns how many events after the position a cause has explained already
   */
  public Map<LossCause, Long> blameDisks(
      Uri realm,
      Place position,
      long events,
      LossCause otherwise,
      ToLongFunction<LossCause> counted) {
    Losses losses = realms.losses();
    long onDisks = missingAfter(realm, position, it -> losses.onLostDisks(it).orElse(List.of()));
    long inFiles = missingAfter(realm, position, losses::inDamagedFiles);
    long lost = Math.clamp(onDisks - counted.applyAsLong(LossCause.DISK_LOST), 0, events);
    long damaged = Math.clamp(inFiles - counted.applyAsLong(LossCause.DAMAGED), 0, events - lost);
    Map<LossCause, Long> causes = new LinkedHashMap<>();
    causes.put(otherwise, events - lost - damaged);
    causes.put(LossCause.DISK_LOST, lost);
    causes.put(LossCause.DAMAGED, damaged);
    causes.values().removeIf(count -> count == 0);
    return causes;
  }

  private long missingAfter(Uri realm, Place position, Function<Subject, List<LostRange>> gaps) {
    Realm found = realms.directory().realm(realm);
    if (found == null) {
      return 0;
    }
    return found.effectiveRouting().histories().stream()
        .filter(history -> !position.hasHistory() || position.belongsTo(history))
        .flatMap(history -> gaps.apply(Subject.ofHistory(realm, history)).stream())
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
