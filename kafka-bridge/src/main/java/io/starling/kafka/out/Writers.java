package io.starling.kafka.out;

import io.starling.kafka.feature.BrokerBridge;
import io.starling.kafka.feature.BrokerBridge.Client;
import io.starling.kafka.feature.SpoolSettings;
import io.starling.kafka.link.Connection;
import io.starling.kafka.link.Traffic;
import io.starling.kafka.rule.OutgoingRule;
import io.starling.kafka.rule.OutgoingRule.WhenFull;
import io.starling.kafka.spool.RecordForm;
import io.starling.kafka.spool.Spool;
import io.starling.kit.job.StopSteps;
import io.starling.store.log.JournalEntry;
import io.starling.store.log.JournalKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The writers of all connections. A connection has one writer and spool for each full-spool policy
 * in use, so that droppable events never share a spool with the others.
 *
 * <p>Threads: safe for all.
 */
public final class Writers implements BrokerBridge.Unsent {

  private static final String DROPPED = "drop-oldest";

  private record Kind(String connection, WhenFull whenFull) {}

  private final String node;
  private final Map<String, Client> clients;
  private final Map<String, Connection> connections;
  private final Function<String, Traffic> traffic;
  private final Path directory;
  private final JournalKeys keys;
  private final Map<Kind, Writer> writers = new ConcurrentHashMap<>();
  private final Map<String, Spool> spools = new ConcurrentHashMap<>();
  private volatile boolean isRefusing;

  /**
   * Opens a writer for each spool left from an earlier run. Others open when a rule needs them.
   *
   * @param node this node's name, which rules can refer to
   * @param connections the connections, with the same keys as {@code clients}
   * @param traffic the counters by document id
   * @param directory the parent folder of the spools
   * @param keys the spools' encryption keys
   */
  public Writers(
      String node,
      Map<String, Client> clients,
      Map<String, Connection> connections,
      Function<String, Traffic> traffic,
      Path directory,
      JournalKeys keys) {
    this.node = node;
    this.clients = clients;
    this.connections = connections;
    this.traffic = traffic;
    this.directory = directory;
    this.keys = keys;
    for (String name : clients.keySet()) {
      for (WhenFull whenFull : WhenFull.values()) {
        Kind kind = new Kind(name, whenFull);
        if (Spool.isThere(spool(kind)) || Spool.isThere(refusedSpool(kind))) {
          open(kind);
        }
      }
    }
  }

  private Path spool(Kind kind) {
    Path own = directory.resolve(kind.connection);
    return switch (kind.whenFull) {
      case REFUSE -> own;
      case DROP_OLDEST -> own.resolve(DROPPED);
    };
  }

  private Path refusedSpool(Kind kind) {
    return spool(kind).resolve(RefusedRecords.FOLDER);
  }

  private Writer open(Kind kind) {
    return writers.computeIfAbsent(
        kind,
        _ -> {
          try {
            Connection connection =
                Objects.requireNonNull(connections.get(kind.connection), kind.connection);
            Spool spool =
                Spool.open(spool(kind), client(kind.connection).spool().spoolSize(), keys);
            Writer writer =
                new Writer(
                    connection,
                    connection::producer,
                    new RecordMaker(node, connection.tracer(), connection.budget()),
                    document -> trafficOf(document, kind.connection),
                    spool,
                    kind.whenFull == WhenFull.DROP_OLDEST,
                    () -> isRefusing);
            spools.put(directory.relativize(spool(kind)).toString(), spool);
            spools.put(
                directory.relativize(refusedSpool(kind)).toString(), writer.refused().spool());
            return writer;
          } catch (IOException e) {
            throw new IllegalArgumentException("the spool cannot be opened: " + e, e);
          }
        });
  }

  /** Returns a document's counters, or the connection's if a damaged record has no document id. */
  private Traffic trafficOf(String document, String connection) {
    return traffic.apply(
        document.equals(RecordForm.UNKNOWN_DOCUMENT) ? "connection " + connection : document);
  }

  private Client client(String connection) {
    return Objects.requireNonNull(clients.get(connection), connection);
  }

  /** Opens the writer for a rule, whose connection must exist. */
  void open(OutgoingRule rule) {
    open(kind(rule)).refused().readmit(rule.document());
  }

  /** Returns a rule's writer, which must have been opened. */
  Writer of(OutgoingRule rule) {
    return Objects.requireNonNull(writers.get(kind(rule)), rule.client());
  }

  private Kind kind(OutgoingRule rule) {
    WhenFull said = rule.whenFull();
    boolean usuallyDrops =
        client(rule.client()).spool().spoolFull() == SpoolSettings.Full.DROP_OLDEST;
    return new Kind(
        rule.client(), said != null ? said : usuallyDrops ? WhenFull.DROP_OLDEST : WhenFull.REFUSE);
  }

  /** Returns the size of a connection's in-memory queues, in bytes. */
  public long waitingBytes(String connection) {
    return sum(connection, Writer::waitingBytes);
  }

  /** Returns how many events of a document Kafka has not confirmed; null if that is unknown. */
  public @Nullable Long pending(String document) {
    long sum = 0;
    for (Writer writer : writers.values()) {
      Long pending = writer.pending(document);
      if (pending == null) {
        return null;
      }
      sum += pending;
    }
    return sum;
  }

  /** Returns the disk space of events that wait for Kafka. */
  public long spoolBytes(String connection) {
    return sum(connection, Writer::spoolBytes);
  }

  /** Returns why Kafka takes no events over a connection. */
  public Optional<String> outage(String connection) {
    return writersOf(connection).flatMap(writer -> Stream.ofNullable(writer.outage())).findFirst();
  }

  /** Returns where refused events wait and why, by document. Deleted documents are included. */
  public Map<String, String> refusals() {
    Map<String, String> refusals = new TreeMap<>();
    writers.forEach(
        (kind, writer) -> {
          String start = "Kafka has refused events, which wait in " + refusedSpool(kind) + ": ";
          writer.refused().reasons().forEach((id, reason) -> refusals.put(id, start + reason));
        });
    return refusals;
  }

  @Override
  public long spooled() {
    return writers.values().stream().mapToLong(Writer::spooled).sum();
  }

  @Override
  public long unconfirmed() {
    return writers.values().stream().mapToLong(Writer::unconfirmed).sum();
  }

  @Override
  public void refuseEvents(boolean refuses) {
    isRefusing = refuses;
  }

  @Override
  public Map<String, Long> spoolEnds() {
    return spools.entrySet().stream()
        .filter(it -> it.getValue().size() > 0)
        .collect(Collectors.toMap(Map.Entry::getKey, it -> it.getValue().last()));
  }

  @Override
  public List<JournalEntry> peek(String spool, long from) throws IOException {
    return Objects.requireNonNull(spools.get(spool), spool).peek(from);
  }

  private long sum(String connection, ToLongFunction<Writer> measure) {
    return writersOf(connection).mapToLong(measure).sum();
  }

  private Stream<Writer> writersOf(String connection) {
    return writers.entrySet().stream()
        .filter(writer -> writer.getKey().connection.equals(connection))
        .map(Map.Entry::getValue);
  }

  /**
   * Closes the writers and connections. Events that are unconfirmed at the deadline are spooled. A
   * producer ignores its own time limit while it waits for a broker's first response.
   */
  public void closeBy(long deadlineNanos) {
    StopSteps.start(writers.values(), Writer::end).await();
    StopSteps.start(connections.values(), Connection::close)
        .await(Duration.ofNanos(deadlineNanos - System.nanoTime()));
    writers.values().forEach(Writer::keepMissing);
  }
}
