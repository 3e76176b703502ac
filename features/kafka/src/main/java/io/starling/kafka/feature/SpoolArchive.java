package io.starling.kafka.feature;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.administration.backup.EventArchive;
import io.starling.documents.json.Json;
import io.starling.kafka.feature.BrokerBridge.Unsent;
import io.starling.kit.BackupLoad;
import io.starling.kit.ClusterNodes;
import io.starling.kit.ClusterReports;
import io.starling.kit.RealmStore;
import io.starling.kit.report.ClusterReport;
import io.starling.store.log.JournalEntry;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * The spools of all nodes in backups. They belong to the master realm, like the rules. A chunk is a
 * JSON list of that realm, a spool's folder, and records in Base64.
 *
 * <p>Threads: safe for all; waits for other nodes.
 */
final class SpoolArchive implements EventArchive {

  private static final String SILENT = "the node does not answer";

  private final ClusterNodes cluster;
  private final RealmStore realmStore;
  private final BrokerBridge bridge;
  private final Map<String, Long> noted;
  private final ClusterReport ends;
  private final ClusterReport pages;

  SpoolArchive(
      ClusterNodes cluster,
      ClusterReports reports,
      RealmStore realmStore,
      BrokerBridge bridge,
      Map<String, Long> noted,
      long orphaned) {
    this.cluster = cluster;
    this.realmStore = realmStore;
    this.bridge = bridge;
    this.noted = noted;
    this.ends =
        reports.add(
            "kafka.spool_ends",
            _ -> List.of(bridge.unsent().map(Unsent::spoolEnds).orElse(Map.of()), orphaned > 0));
    this.pages = reports.add("kafka.spool_page", this::page);
  }

  /** Returns the last number and the records, or why they cannot be read. */
  private Object page(Map<?, ?> query) {
    if (!cluster.nodeName().equals(query.get("node"))
        || !(query.get("from") instanceof Number from)) {
      return "";
    }
    try {
      List<JournalEntry> page =
          bridge.unsent().orElseThrow().peek(String.valueOf(query.get("spool")), from.longValue());
      return List.of(
          page.isEmpty() ? -1L : page.getLast().id(),
          page.stream().map(it -> Base64.getEncoder().encodeToString(it.bytes())).toList());
    } catch (IOException unreadable) {
      return FailureText.of(unreadable);
    }
  }

  @Override
  public Outcome write(Collection<Uri> realms, Sink sink) throws IOException {
    if (!realms.contains(realmStore.masterRealm())) {
      return new Outcome(List.of(), List.of());
    }
    Map<String, Object> answers = ends.ask().byNode();
    List<String> gaps = new ArrayList<>();
    long events = 0;
    for (String member : cluster.memberNames()) {
      Consumer<Object> gap = why -> gaps.add("a Kafka spool on " + member + " is missing: " + why);
      if (answers.get(member) instanceof List<?> answer) {
        for (Map.Entry<?, ?> end : ((Map<?, ?>) answer.getFirst()).entrySet()) {
          events += copy(member, end.getKey(), ((Number) end.getValue()).longValue(), sink, gap);
        }
        if (answer.get(1).equals(true)) {
          gap.accept("its connection is not in kafka.clients");
        }
      } else if (noted.containsKey(member)) {
        gap.accept(SILENT);
      }
    }
    return new Outcome(
        events == 0 ? List.of() : List.of(new Count("kafka_events", events)), gaps, gaps);
  }

  private long copy(String member, Object spool, long last, Sink sink, Consumer<Object> gap)
      throws IOException {
    long events = 0;
    long copied = 0;
    do {
      Map<String, Object> query = Map.of("node", member, "spool", spool, "from", copied + 1);
      Object answer = pages.ask(query).byNode().getOrDefault(member, SILENT);
      if (!(answer instanceof List<?> page && page.get(1) instanceof List<?> records)) {
        gap.accept(answer);
        break;
      }
      if (!records.isEmpty()) {
        sink.write(
            Json.write(List.of(realmStore.masterRealm().text(), spool, records)).getBytes(UTF_8));
      }
      events += records.size();
      copied = records.isEmpty() ? last : ((Number) page.getFirst()).longValue();
    } while (copied < last);
    return events;
  }

  /** Adds a backup's records to the spools of a stopped node, and returns what to print. */
  static List<String> restore(BackupLoad backup) throws IOException {
    Path folder = backup.prepareFolder(KafkaFeature.FOLDER).normalize();
    AtomicLong events = new AtomicLong();
    Sink loader =
        chunk -> {
          List<?> fields = (List<?>) Objects.requireNonNull(Json.read(new String(chunk, UTF_8)));
          Path spool = folder.resolve((String) fields.get(1)).normalize();
          if (!spool.startsWith(folder)) {
            throw new IOException("the backup has an invalid spool name: " + fields.get(1));
          }
          if (backup.incarnations().containsKey((String) fields.getFirst())) {
            List<?> records = (List<?>) fields.get(2);
            SpoolFiles.append(
                spool,
                backup.keys(),
                records.stream().map(it -> Base64.getDecoder().decode((String) it)));
            events.addAndGet(records.size());
          }
        };
    backup.archives().read(KafkaFeature.FOLDER, loader);
    return events.get() == 0 ? List.of() : List.of(events + " events for Kafka are in " + folder);
  }
}
