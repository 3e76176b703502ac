package io.starling.bridge;

import io.starling.administration.HistoryReader;
import io.starling.bridge.crossing.BridgeLosses;
import io.starling.bridge.crossing.Traffic;
import io.starling.bridge.document.SpanId;
import io.starling.kit.RealmStore;
import io.starling.kit.history.BacklogGauge;
import io.starling.kit.history.BacklogLosses;
import io.starling.kit.job.Throughput;
import io.starling.kit.report.Losses;
import io.starling.kit.report.Subject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A node's counters for one realm of a bridge, across reconnects, pauses and edits.
 *
 * <p>Threads: safe for all.
 */
final class Ledger {

  private final RealmStore realms;
  private final Subject subject;

  /** Holds the losses caused by a realm's deletion, which removes the realm's own counts. */
  private final Subject afterDeletion;

  private final Traffic out;
  private final Traffic in;
  private final Throughput throughput = new Throughput();
  private final BacklogGauge backlog = new BacklogGauge();
  private volatile @Nullable Instant cloneSeenAt;

  Ledger(SpanId span, RealmStore realms) {
    this.realms = realms;
    this.subject = span.subject();
    this.afterDeletion = BacklogLosses.afterRealmDeletion(subject, realms.masterRealm());
    this.out = new Traffic(realms.losses(), subject);
    this.in = new Traffic(realms.losses(), subject);
  }

  /** Returns the counters for traffic to the remote side. */
  Traffic out() {
    return out;
  }

  /** Returns the counters for traffic from the remote side. */
  Traffic in() {
    return in;
  }

  BacklogGauge backlog() {
    return backlog;
  }

  void sampleRate() {
    throughput.sample(out.events() + in.events(), System.nanoTime());
  }

  /** Returns the events per second, in both directions together. */
  double rate() {
    return throughput.perSecond(out.events() + in.events(), System.nanoTime());
  }

  /** Counts waiting events, inside the change that deletes their history or their realm. */
  void deleted(String topic, HistoryReader.Deleted deleted) {
    if (deleted.remainder() == HistoryReader.Remainder.NO_REALM) {
      realms
          .losses()
          .countAtCommit(afterDeletion, BridgeLosses.REALM_DELETED, deleted.events(), null);
    } else {
      discarded(topic, deleted.events(), "deleted with their history");
    }
  }

  /** Counts waiting events, inside the forced change that discards them. */
  void discarded(String topic, long events, String reason) {
    realms
        .secrets()
        .change(
            writing -> {
              realms.losses().countAtCommit(subject, BacklogLosses.DISCARDED, events, topic);
              writing.afterCommit(() -> out.noteLoss(topic, events, reason));
              return true;
            });
  }

  /** Counts the unknown backlog of a replaced remote realm, and waits until that is saved. */
  void remoteRealmReplaced() {
    in.lost(BridgeLosses.REMOTE_REALM_REPLACED, "the remote realm", 1, "deleted or rebuilt");
    realms.losses().flush();
  }

  /** Returns the status fields about losses, which cover all nodes. */
  Map<String, Object> losses() {
    List<Losses.Count> counts =
        realms.losses().all().stream()
            .filter(count -> List.of(subject, afterDeletion).contains(count.subject()))
            .toList();
    Map<String, Long> byCause = new TreeMap<>();
    counts.forEach(count -> byCause.merge(count.cause().label(), count.messages(), Long::sum));
    long durable =
        counts.stream()
            .filter(it -> it.cause().isDurable())
            .mapToLong(Losses.Count::messages)
            .sum();
    long all = counts.stream().mapToLong(Losses.Count::messages).sum();
    return new TreeMap<>(
        Map.of(
            "lost",
            all,
            "durable_lost",
            durable,
            "lost_by_cause",
            byCause,
            "skipped",
            realms.losses().skipped(subject)));
  }

  void forgetLosses() {
    realms.losses().forget(subject);
    realms.losses().forget(afterDeletion);
  }

  /** Records that another cluster uses the id of the local realm. */
  void cloneSeen() {
    cloneSeenAt = Instant.now();
  }

  /** Returns when that was last noticed; null if never. */
  @Nullable Instant cloneSeenAt() {
    return cloneSeenAt;
  }
}
