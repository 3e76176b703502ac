package io.starling.kafka.feature;

import io.starling.administration.backup.EventArchive;
import io.starling.kafka.feature.BrokerBridge.Unsent;
import io.starling.kit.ClusterNodes;
import io.starling.kit.ClusterReports;
import io.starling.kit.Periodic;
import io.starling.kit.RealmStore;
import io.starling.kit.data.Damage;
import io.starling.kit.data.Holding;
import io.starling.kit.data.Span;
import io.starling.kit.data.StoredData;
import io.starling.kit.report.LossCause;
import io.starling.kit.report.Subject;
import io.starling.security.token.SecretStore;
import io.starling.security.token.SecretStore.Entry;
import io.starling.store.log.JournalKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The lifecycle of a node's spools. They have no replicas, so the only hand-over is to Kafka.
 *
 * <p>A node notes the size of its spools in the replicated store. The cluster then knows whether a
 * member that is down has events in them, and a node notices that it has lost them with its disk.
 *
 * <p>Threads: safe for all.
 */
final class SpoolData implements StoredData {

  private static final String KIND = SecretStore.UNARCHIVED + "kafka_spool";
  private static final Duration NOTE_PAUSE = Duration.ofSeconds(2);
  private static final Duration POLL = Duration.ofMillis(100);

  /** A hand-over fails after this many polls without progress. */
  private static final int STALLED_POLLS = 100;

  private static final LossCause DISK_LOST =
      LossCause.durable(
          "spool_lost",
          "the node started without the spool that held them",
          "run 'starling cluster safe-to-stop' before you replace a disk");

  private final ClusterNodes cluster;
  private final RealmStore realms;
  private final BrokerBridge bridge;
  private final SpoolArchive archive;
  private final boolean isNew;
  private final long orphaned;
  private final Map<String, Long> noted = new ConcurrentHashMap<>();
  private final Periodic notes = new Periodic();
  private final List<Damage> damage;
  private boolean isNoting;

  SpoolData(
      ClusterNodes cluster,
      ClusterReports reports,
      RealmStore realms,
      JournalKeys journalKeys,
      Path folder,
      Set<String> connections,
      Function<Path, BrokerBridge> open) {
    this.cluster = cluster;
    this.realms = realms;
    this.isNew = !Files.exists(folder);
    this.orphaned = SpoolFiles.countOrphaned(folder, connections, journalKeys);
    this.bridge = open.apply(folder);
    this.damage =
        SpoolFiles.cuts(folder.toFile())
            .map(cut -> Damage.of(subject(cluster.nodeName()), cut, Damage.Replicas.NONE))
            .toList();
    this.archive = new SpoolArchive(cluster, reports, realms, bridge, noted, orphaned);
    realms.secrets().follow(KIND, changes -> changes.forEach(this::apply));
  }

  private void apply(SecretStore.Kept change) {
    Entry after = change.after();
    if (after == null) {
      noted.remove(Objects.requireNonNull(change.before()).id());
    } else {
      noted.put(after.id(), Long.valueOf(after.value()));
    }
  }

  BrokerBridge bridge() {
    return bridge;
  }

  synchronized void start() {
    if (bridge.unsent().isPresent() || orphaned > 0 || noted.containsKey(cluster.nodeName())) {
      if (isNew) {
        realms
            .losses()
            .count(
                subject(cluster.nodeName()), DISK_LOST, noted.getOrDefault(cluster.nodeName(), 0L));
      }
      isNoting = true;
      notes.start("kafka-spool-size", NOTE_PAUSE, this::note);
    }
  }

  /** Closes the bridge, which spools what Kafka has not confirmed. */
  synchronized void close() {
    notes.close();
    note(); // Closing can take seconds, which gives this note time to replicate.
    bridge.close();
    note();
    isNoting = false;
  }

  /** Also drops the notes of removed members, or a later node of that name would count them. */
  private synchronized void note() {
    long events = spooled();
    List<String> removed =
        noted.keySet().stream()
            .filter(it -> isNoting && !cluster.memberNames().contains(it))
            .toList();
    if (!removed.isEmpty() || (isNoting && events != noted.getOrDefault(cluster.nodeName(), 0L))) {
      try {
        realms
            .secrets()
            .change(
                writing -> {
                  removed.forEach(it -> writing.remove(realms.masterRealm(), KIND, it));
                  if (events == 0) {
                    writing.remove(realms.masterRealm(), KIND, cluster.nodeName());
                  } else {
                    writing.putUnmetered(
                        new Entry(
                            realms.masterRealm(),
                            KIND,
                            cluster.nodeName(),
                            Long.toString(events),
                            null));
                  }
                  return true;
                });
      } catch (RuntimeException _) {
        // The store's own alarms report the failure, and the next call retries.
      }
    }
  }

  /** Returns whether events wait in the spool of any member. */
  boolean hasEvents() {
    return spooled() > 0 || noted.values().stream().anyMatch(events -> events > 0);
  }

  private long spooled() {
    return orphaned + bridge.unsent().map(Unsent::spooled).orElse(0L);
  }

  private Subject subject(String holder) {
    return new Subject(realms.masterRealm(), Subject.SPOOL, "for Kafka on " + holder);
  }

  /** Omits empty spools. Otherwise, removing a member that is down would always need force. */
  @Override
  public List<Holding> holdings() {
    List<Holding> holdings = new ArrayList<>();
    long own = spooled();
    if (own > 0) {
      holdings.add(Holding.local(subject(cluster.nodeName()), cluster.nodeName(), own));
    }
    noted.forEach(
        (member, events) -> {
          if (cluster.memberNames().contains(member) && !cluster.nodes().contains(member)) {
            holdings.add(
                Holding.replicated(
                    subject(member), 1, List.of(Span.of(Span.State.KNOWN, 0, 1, events))));
          }
        });
    return holdings;
  }

  @Override
  public List<Damage> damage() {
    return damage;
  }

  @Override
  public boolean isRebuilding() {
    return false;
  }

  @Override
  public void repair() {
    // There are no replicas.
  }

  @Override
  public void prepareHandOver() throws IOException {
    Unsent unsent = bridge.unsent().orElse(null);
    if (unsent != null) {
      awaitNone(unsent::spooled);
    }
    requireNoOrphans();
  }

  /** Accepts events until the spools are empty, then refuses them while those in flight drain. */
  @Override
  public void handOver() throws IOException {
    Unsent unsent = bridge.unsent().orElse(null);
    if (unsent != null) {
      awaitNone(unsent::spooled);
      unsent.refuseEvents(true);
      awaitNone(unsent::unconfirmed);
      note();
    }
    requireNoOrphans();
  }

  private void requireNoOrphans() throws IOException {
    if (orphaned > 0) {
      throw new IOException(
          "a spool in the folder kafka has events, but its connection is not in kafka.clients");
    }
  }

  private static void awaitNone(LongSupplier events) throws IOException {
    long least = Long.MAX_VALUE;
    int stalled = 0;
    for (long left = events.getAsLong(); left > 0; left = events.getAsLong()) {
      stalled = left < least ? 0 : stalled + 1;
      least = Math.min(least, left);
      if (stalled == STALLED_POLLS) {
        throw new IOException("Kafka does not take the waiting events (" + left + " are left)");
      }
      LockSupport.parkNanos(POLL.toNanos());
    }
  }

  /** No node hands its spool to another node. */
  @Override
  public void suspendHandOver() {}

  @Override
  public void cancelHandOver() {
    bridge.unsent().ifPresent(unsent -> unsent.refuseEvents(false));
  }

  @Override
  public Map<String, EventArchive> archives() {
    return Map.of(KafkaFeature.FOLDER, archive);
  }
}
