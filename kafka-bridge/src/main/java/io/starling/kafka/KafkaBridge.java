package io.starling.kafka;

import io.starling.kafka.call.Calls;
import io.starling.kafka.feature.BrokerBridge;
import io.starling.kafka.feature.KafkaMetrics;
import io.starling.kafka.feature.RuleKind;
import io.starling.kafka.in.Reader;
import io.starling.kafka.in.StoredTopics;
import io.starling.kafka.link.BrokerAccess;
import io.starling.kafka.link.Connection;
import io.starling.kafka.link.ConsumerMemory;
import io.starling.kafka.link.ProducerBuffer;
import io.starling.kafka.link.Traffic;
import io.starling.kafka.out.Outgoing;
import io.starling.kafka.out.Production;
import io.starling.kafka.out.RecordMaker;
import io.starling.kafka.out.Writers;
import io.starling.kafka.out.WritingRights;
import io.starling.kafka.rule.IncomingRule;
import io.starling.kafka.rule.OutgoingRule;
import io.starling.kafka.rule.RuleDocument;
import io.starling.kafka.rule.RuleReader;
import io.starling.kit.Condition;
import io.starling.kit.Feature.Measure;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentHandler;
import io.starling.kit.document.DocumentId;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.document.Edit;
import io.starling.kit.document.Reading;
import io.starling.kit.document.RealmBindings;
import io.starling.kit.job.StopSteps;
import io.starling.kit.report.Evidence;
import io.starling.kit.report.JobStatus;
import io.starling.kit.report.Status;
import io.starling.kit.report.Subject;
import io.starling.router.Router;
import io.starling.router.port.Outlet;
import io.starling.router.port.Services;
import io.starling.router.port.Tracer;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs the rules that connect Kafka topics to WAMP topics and procedures.
 *
 * <p>Threads: safe for all.
 */
final class KafkaBridge implements BrokerBridge, DocumentHandler<RuleDocument> {

  /** The shutdown time reserved for a running rule change, and again for the writers. */
  private static final Duration STEP_WAIT = Duration.ofSeconds(1);

  private final Surroundings surroundings;
  private final Map<String, Connection> connections = new TreeMap<>();
  private final Map<String, Traffic> traffic = new ConcurrentHashMap<>();
  private final Map<IncomingRule, Reader> readers = new ConcurrentHashMap<>();

  /** The rules that this node leaves to others, because its disk is full. */
  private final Set<IncomingRule> yielded = ConcurrentHashMap.newKeySet();

  /** Starts and stops readers, which is slow, one change at a time. */
  private final ExecutorService changes =
      Executors.newSingleThreadExecutor(Thread.ofVirtual().name("kafka-rules").factory());

  private final Writers writers;
  private final Outgoing outgoing;
  private final Production production;
  private final Calls calls;
  private final StoredTopics storedTopics;
  private final DocumentStore<RuleDocument> rules;
  private final RealmBindings<RuleDocument> bindings;
  private volatile @Nullable Router router;

  KafkaBridge(Surroundings surroundings) {
    this.surroundings = surroundings;
    ConsumerMemory consumerMemory =
        new ConsumerMemory(surroundings.budget().size() / 2, surroundings.messageSize());
    surroundings
        .clients()
        .forEach(
            (name, client) ->
                connections.put(
                    name,
                    new Connection(
                        name,
                        surroundings.node(),
                        ProducerBuffer.limit(client.properties(), producerMemory(surroundings)),
                        surroundings.tracer(),
                        new BrokerAccess(client.identity(), surroundings.outbound()),
                        surroundings.budget(),
                        consumerMemory)));
    this.writers =
        new Writers(
            surroundings.node(),
            surroundings.clients(),
            connections,
            this::trafficOf,
            surroundings.directory(),
            surroundings.keys());
    this.outgoing =
        new Outgoing(
            writers,
            surroundings.budget(),
            this::trafficOf,
            surroundings.documents().store()::incarnation);
    this.production = new Production(connections);
    this.storedTopics =
        new StoredTopics(
            surroundings.documents().store(), surroundings.documents().masterRealm(), changes);

    this.rules = new DocumentStore<>(new RuleKind<>(this::parse), surroundings.documents(), this);
    this.bindings = new RealmBindings<>("kafka", surroundings.documents(), RuleDocument::realms);
    this.calls = new Calls(surroundings.node(), connections, this::trafficOf, bindings::serves);
    rules.open();
    bindings.onChange(this::followRules);
  }

  /** All producers together get a quarter of the memory budget. */
  private static long producerMemory(Surroundings surroundings) {
    return surroundings.budget().size() / 4 / surroundings.clients().size();
  }

  private @Nullable RuleDocument parse(Map<String, @Nullable Object> document, Reading reading) {
    return RuleReader.parse(document, reading, connections.keySet(), surroundings.topics());
  }

  private Traffic trafficOf(String document) {
    return traffic.computeIfAbsent(
        document,
        _ ->
            new Traffic(
                (cause, lost) -> surroundings.losses().count(subject(document), cause, lost)));
  }

  private Subject subject(String document) {
    return new Subject(surroundings.documents().masterRealm(), "kafka", document);
  }

  private List<RuleDocument> allRules() {
    return rules.all().stream().map(this::servedRules).toList();
  }

  /** Leaves out the rules of realms that were deleted after the document was loaded. */
  private RuleDocument servedRules(Document<RuleDocument> document) {
    return document.content().forRealms(realm -> bindings.serves(document.id(), realm));
  }

  /** Returns an error for each document that names a deleted realm, by document id. */
  private Map<String, String> deletedRealms() {
    Map<String, String> refusals = new TreeMap<>();
    for (Document<RuleDocument> document : rules.all()) {
      document.content().realms().stream()
          .filter(realm -> !bindings.serves(document.id(), realm))
          .forEach(realm -> refusals.put(document.id(), bindings.refusal(document.id(), realm)));
    }
    return refusals;
  }

  @Override
  public void commit(List<Edit<RuleDocument>> edits, SecretStore.Writing writing) {
    bindings.commit(edits, writing);
    storedTopics.commit(edits, writing);
  }

  @Override
  public void changed(List<Change<RuleDocument>> changed) {
    for (Change<RuleDocument> change : changed) {
      Document<RuleDocument> before = change.before();
      if (before != null) { // The edit may have corrected a topic.
        trafficOf(before.id()).refusedTopics().clear();
      }
      if (before != null
          && change.after() == null
          && !rules.problems().containsKey(new DocumentId(before.realm(), before.id()))) {
        traffic.remove(before.id());
        surroundings.losses().forget(subject(before.id()));
      }
    }
    followRules();
  }

  private synchronized void followRules() {
    outgoing.follow(allRules().stream().map(this::withConnections).toList());
    if (router != null) {
      changes.execute(this::followFromKafka);
    }
  }

  /** Omits the outgoing rules whose connection exists only on other nodes. */
  private RuleDocument withConnections(RuleDocument document) {
    return new RuleDocument(
        document.id(),
        document.document(),
        document.outgoing().stream().filter(it -> connections.containsKey(it.client())).toList(),
        document.incoming(),
        document.calls(),
        document.producers());
  }

  private void followFromKafka() {
    bindings.adopt(rules.all());
    adjustReaders();
    calls.follow(allRules().stream().flatMap(document -> document.calls().stream()).toList());
  }

  private void adjustReaders() {
    Router there = router;
    if (there == null) {
      return;
    }
    Map<IncomingRule, Boolean> wanted = new HashMap<>();
    for (Document<RuleDocument> held : rules.all()) {
      servedRules(held).incoming().forEach(rule -> wanted.put(rule, held.isPaused()));
    }
    wanted.keySet().removeAll(yielded);
    closeReaders(rule -> !wanted.containsKey(rule));
    wanted.forEach(
        (rule, isPaused) -> {
          Connection connection = connections.get(rule.client());
          if (connection != null) {
            readers
                .computeIfAbsent(
                    rule,
                    _ ->
                        new Reader(
                            rule,
                            () -> bindings.serves(rule.document(), rule.realm()),
                            isPaused,
                            connection,
                            storedTopics,
                            there,
                            trafficOf(rule.document()),
                            surroundings.node()))
                .setPaused(isPaused);
          }
        });
  }

  @Override
  public List<String> workingReaders() {
    return readers.entrySet().stream()
        .filter(each -> each.getValue().reachesKafka())
        .map(each -> readerName(each.getKey()))
        .toList();
  }

  @Override
  public void setReplaceable(Set<String> names) {
    changes.execute(
        () -> {
          boolean hasChanged = yielded.removeIf(rule -> !names.contains(readerName(rule)));
          for (var each : readers.entrySet()) {
            if (names.contains(readerName(each.getKey())) && each.getValue().isRefused()) {
              hasChanged |= yielded.add(each.getKey());
            }
          }
          if (hasChanged) {
            adjustReaders();
          }
        });
  }

  private static String readerName(IncomingRule rule) {
    return String.join(" ", rule.document(), rule.client(), rule.group(), rule.topics().toString());
  }

  /** Closes concurrently: each reader takes seconds to leave its group if Kafka is down. */
  private void closeReaders(Predicate<IncomingRule> which) {
    try (ExecutorService each = Executors.newVirtualThreadPerTaskExecutor()) {
      readers.forEach(
          (rule, reader) -> {
            if (which.test(rule)) {
              each.execute(reader::close);
            }
          });
    }
    readers.keySet().removeIf(which);
  }

  @Override
  public Optional<Unsent> unsent() {
    return Optional.of(writers);
  }

  @Override
  public Outlet outlet() {
    return outgoing;
  }

  @Override
  public Services services() {
    return calls;
  }

  @Override
  public void start(Router made) {
    router = made;
    changes.execute(this::followFromKafka);
  }

  // ---------------------------------------------------------------------------- administration

  @Override
  public DocumentStore<?> rules() {
    return rules;
  }

  @Override
  public Map<String, @Nullable Object> status(Document<RuleDocument> document) {
    Traffic counted = trafficOf(document.id());
    Map<String, @Nullable Object> status = new LinkedHashMap<>();
    status.put("sent", counted.get(Traffic.Count.SENT));
    Long pending = writers.pending(document.id());
    status.put("pending", pending);
    status.put("received", counted.get(Traffic.Count.RECEIVED));
    status.put("send_errors", counted.get(Traffic.Count.SEND_ERRORS));
    status.put("skipped_addressed", counted.get(Traffic.Count.SKIPPED_ADDRESSED));
    status.put("skipped_relayed", counted.get(Traffic.Count.SKIPPED_RELAYED));
    status.put("unreadable", counted.get(Traffic.Count.UNREADABLE));
    Optional.ofNullable(deletedRealms().get(document.id()))
        .ifPresent(refusal -> status.put("problem", refusal));
    status.put("last_error", counted.lastError());
    status.put("consumers", consumers(document.id()));
    status.put("connections", connectionsOf(document.content()));
    return JobStatus.of(state(document, away()), pending, null).addTo(status);
  }

  private List<Map<String, @Nullable Object>> consumers(String document) {
    List<Map<String, @Nullable Object>> found = new ArrayList<>();
    readers.forEach(
        (rule, reader) -> {
          if (rule.document().equals(document)) {
            Map<String, @Nullable Object> status = reader.status();
            status.put("node", surroundings.node());
            found.add(status);
          }
        });
    return found;
  }

  private Map<String, Object> connectionsOf(RuleDocument document) {
    Map<String, Object> found = new TreeMap<>();
    document
        .outgoing()
        .forEach(
            rule -> {
              String name = rule.client();
              found.put(
                  name,
                  connections.containsKey(name)
                      ? Map.of(
                          "spool_bytes",
                          writers.spoolBytes(name),
                          "away",
                          writers.outage(name).isPresent())
                      : "not on this node");
            });
    return found;
  }

  @Override
  public List<Map<String, @Nullable Object>> test(Map<String, ?> event) {
    return production.trial(
        outgoing, new RecordMaker(surroundings.node(), Tracer.NONE, surroundings.budget()), event);
  }

  @Override
  public Map<String, Object> produce(Uri realm, Map<String, ?> written) {
    return production.produce(written, new WritingRights(realm, allRules(), connections.keySet()));
  }

  // ---------------------------------------------------------------------------- measures

  @Override
  public List<Measure> measures() {
    List<Measure> measures = new ArrayList<>();
    allRules().stream()
        .map(RuleDocument::id)
        .forEach(
            id -> {
              Traffic counted = trafficOf(id);
              for (Traffic.Count count : Traffic.Count.values()) {
                measures.add(count.metric().of(counted.get(count), id));
              }
            });
    Map<String, Long> lags = new HashMap<>();
    readers.forEach((rule, reader) -> lags.merge(rule.document(), reader.lag(), Long::sum));
    rules
        .all()
        .forEach(it -> measures.add(KafkaMetrics.OPEN_CALLS.of(calls.open(it.id()), it.id())));
    lags.forEach((id, lag) -> measures.add(KafkaMetrics.LAG.of(lag, id)));
    connections.forEach(
        (name, connection) -> {
          measures.add(KafkaMetrics.RETRIES.of(connection.retries(), name));
          measures.add(KafkaMetrics.WAITING_BYTES.of(writers.waitingBytes(name), name));
          measures.add(KafkaMetrics.SPOOL_BYTES.of(writers.spoolBytes(name), name));
        });
    return measures;
  }

  @Override
  public List<Status> statuses() {
    Map<String, String> away = away();
    return rules.all().stream().map(document -> state(document, away)).toList();
  }

  private Status state(Document<RuleDocument> document, Map<String, String> away) {
    RuleDocument own = document.content();
    Evidence evidence =
        evidence(document).paused(document.isPaused()).obstacle(deletedRealms().get(document.id()));
    own.outgoing().forEach(rule -> evidence.obstacle(away.get(rule.client())));
    own.incoming().forEach(rule -> evidence.obstacle(away.get(rule.client())));
    return evidence.statusOf(subject(document.id()));
  }

  /** Omits outages and deleted realms, which have their own alarms. A pause stops only reading. */
  private Evidence evidence(Document<RuleDocument> document) {
    Evidence evidence = new Evidence();
    RuleDocument served = servedRules(document);
    trafficOf(document.id()).refusedTopics().addTo(evidence);
    evidence.obstacle(writers.refusals().get(document.id()));
    calls.addTo(evidence, document.id());
    for (OutgoingRule rule : served.outgoing()) {
      evidence.items(writers.waitingBytes(rule.client()) + writers.spoolBytes(rule.client()));
    }
    for (IncomingRule rule : served.incoming()) {
      if (document.isPaused()
          || !connections.containsKey(rule.client())
          || yielded.contains(rule)) {
        continue;
      }
      Reader reader = readers.get(rule);
      evidence.connecting(reader == null);
      if (reader != null) {
        reader.addTo(evidence);
      }
    }
    return evidence;
  }

  @Override
  public List<Condition> conditions() {
    return List.of(
        new Condition("kafka_away", Condition.Severity.WARNING, this::away),
        new Condition("kafka_blocked", Condition.Severity.WARNING, this::blocked),
        new Condition("kafka_realm_deleted", Condition.Severity.WARNING, this::deletedRealms));
  }

  private Map<String, String> blocked() {
    List<Status> statuses =
        rules.all().stream().map(it -> evidence(it).statusOf(subject(it.id()))).toList();
    Map<String, String> blocked = writers.refusals(); // These outlast their document.
    blocked.putAll(Status.alarms(statuses, Subject::name, Status::detail));
    return blocked;
  }

  private Map<String, String> away() {
    Map<String, String> away = new TreeMap<>();
    for (String name : connections.keySet()) {
      String cause =
          writers.outage(name).orElse(isAwayForReaders(name) ? Connection.NO_ANSWER : null);
      if (cause != null) {
        away.put(
            name,
            "Kafka is unreachable through kafka.clients." + name + ", so messages wait: " + cause);
      }
    }
    return away;
  }

  private boolean isAwayForReaders(String connection) {
    return readers.entrySet().stream()
        .anyMatch(each -> each.getKey().client().equals(connection) && each.getValue().isAway());
  }

  @Override
  public void close() {
    router = null;
    long deadline = System.nanoTime() + StopSteps.PARTNER_WAIT.toNanos();
    endChanges();
    StopSteps.start(List.<Runnable>of(calls::close, () -> closeReaders(_ -> true)), Runnable::run)
        .await(Duration.ofNanos(deadline - System.nanoTime()).minus(STEP_WAIT));
    writers.closeBy(deadline);
  }

  private void endChanges() {
    changes.shutdown();
    try {
      if (!changes.awaitTermination(STEP_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
        changes.shutdownNow();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
