package io.starling.events.consumer;

import io.starling.events.consumer.Definition.Creator;
import io.starling.events.consumer.DurableConsumer.FullName;
import io.starling.events.consumer.ProgressWriter.Update;
import io.starling.kit.FeatureContext;
import io.starling.kit.assignment.Assignments;
import io.starling.kit.report.LossCause;
import io.starling.kit.report.Losses;
import io.starling.kit.report.Subject;
import io.starling.router.Router;
import io.starling.router.memory.TopicMatch;
import io.starling.router.port.Authorizer;
import io.starling.router.port.MemoryAccount;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryHolder;
import io.starling.security.authorization.DirectoryAuthorizer;
import io.starling.security.directory.Change;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.SecretStore;
import io.starling.security.token.SecretStore.Kept;
import io.starling.wamp.uri.Uri;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All consumers of a cluster, and those among them that this node drives. What people say of them,
 * and how far they are, are entries of the store, so all nodes know it.
 *
 * <p>Threads: safe for all. One thread looks after the consumers and waits for nothing; another one
 * writes, and waits for the disk.
 */
final class Consumers implements Surroundings, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Consumers.class);

  /** How often waiting consumers check whether their procedure has been registered. */
  private static final long LOOK_MILLIS = 200;

  /** At most so often it is written how far consumers are. */
  private static final long WRITE_MILLIS = 1_000;

  /** How long the last calls may take when the node ends. */
  private static final Duration PARTING = Duration.ofSeconds(2);

  private final String node;
  private final SecretStore store;
  private final Supplier<Path> data;
  private final ProgressWriter progress;
  private final Losses losses;
  private final MemoryBudget budget;
  private final Authorizer rights;
  private final SecurityDirectory directory;
  private final Definitions definitions = new Definitions();
  private final Map<FullName, DurableConsumer> all = new ConcurrentHashMap<>();
  private final Unread unread;
  private final Map<Uri, Traffic> traffic = new ConcurrentHashMap<>();

  /** Guarded by itself. A report is a claim; its checkpoint is unused, because all are merged. */
  private final Assignments<FullName, Report> owners;

  /** The consumers of which this node has written that they wait or lag. */
  private final Set<DurableConsumer> busy = ConcurrentHashMap.newKeySet();

  /** The consumers of which there is more to write. */
  private final Set<DurableConsumer> changed = ConcurrentHashMap.newKeySet();

  private final ScheduledExecutorService worker =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("consumers").factory());
  private final ExecutorService writer =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("consumers-write").factory());

  private final CensusRounds census = new CensusRounds(this, worker);

  /** The consumers that wait for somebody to call or for a right, by their realms. */
  private final Map<Uri, Set<DurableConsumer>> waiting = new HashMap<>();

  /** What {@link Router#callables} has said of these realms. */
  private final Map<Uri, Long> callables = new HashMap<>();

  private boolean isWriting;
  private boolean isStopping;

  /** How many consumers this node drives. */
  private int driven;

  /** Done when the node stops and drives none any more. */
  private final CompletableFuture<@Nullable Void> hasStopped = new CompletableFuture<>();

  private volatile boolean hasLegacyNodes;
  private volatile @Nullable Router router;
  private volatile @Nullable Source source;

  /** Follows the consumers in a node's store. */
  Consumers(FeatureContext context) {
    this.store = context.secrets();
    this.data = context::data;
    this.directory = context.directory();
    this.node = context.name();
    this.owners = new Assignments<>(node, this::legacyOwner);
    this.losses = context.losses();
    this.budget = context.budget();
    this.progress = new ProgressWriter(store);
    this.rights = new DirectoryAuthorizer(directory);
    this.unread = new Unread(directory);
    store.follow(Report.KIND, this::takeReports);
    store.follow(Decisions.KIND, this::takeDecisions);
    store.alongWith(this::follow);
    context.followNodes(
        live -> {
          hasLegacyNodes = live.hasLegacyNodes();
          assign(assignments -> assignments.setNodes(live));
        });
  }

  private String legacyOwner(FullName id, Set<String> nodes) {
    return all.getOrDefault(id, new DurableConsumer(id, node)).legacyOwner(nodes);
  }

  /** Who has the name of a removed user has nothing of them. */
  private void follow(Change change, SecretStore.Writing writing) {
    if (change instanceof Change.UserChanged user
        && (user.before() == null || user.after() == null)) {
      Creator known = new Creator(Creator.Kind.USER, user.username());
      definitions
          .createdBy(user.realm(), known)
          .forEach(each -> writing.put(each.withoutCreator().entry()));
    }
  }

  /** Takes up a consumer's new definition, or its deletion if that is null. */
  void define(FullName name, @Nullable Definition said) {
    definitions.put(name, said);
    know(name, consumer -> consumer.define(said));
    assign(said == null ? owned -> owned.remove(name) : owned -> owned.add(name));
    if (said == null) {
      losses.forget(new Subject(name.realm(), Definition.KIND, name.name()));
    }
  }

  /** Removes what is stored with a consumer that is being deleted. */
  void removeProgress(Definition deleted, SecretStore.Writing writing) {
    DurableConsumer consumer = known(deleted);
    for (String each : consumer.reports().keySet()) {
      writing.remove(deleted.realm(), Report.KIND, Report.id(deleted.name(), each));
    }
    for (String each : consumer.decisions().keySet()) {
      writing.remove(deleted.realm(), Decisions.KIND, Report.id(deleted.name(), each));
    }
  }

  private DurableConsumer known(Definition definition) {
    return all.getOrDefault(definition.id(), new DurableConsumer(definition.id(), node));
  }

  /** Returns the numbers that a consumer's owner has saved. */
  Snapshot snapshot(Definition definition) {
    return Snapshot.saved(known(definition), definition);
  }

  /** Counts a consumer's backlog now. Blocks. */
  Snapshot count(Definition definition) {
    return Snapshot.counted(known(definition), definition, source());
  }

  /** See {@link DurableConsumer#processed}. */
  @Nullable Acknowledged processed(Definition definition) {
    return known(definition).processed(definition);
  }

  /** Returns a consumer's saved progress without decisions, or a fallback if there is none. */
  Acknowledged saved(Definition definition, Acknowledged fallback) {
    return Objects.requireNonNullElse(known(definition).reported(definition), fallback);
  }

  /** See {@link DurableConsumer#letters}. */
  @Nullable Letters letters(Definition definition) {
    return known(definition).letters(definition);
  }

  /** Changes this node's decisions about a consumer, unless that has been deleted. Blocks. */
  void decide(Definition definition, UnaryOperator<Decisions> change) {
    store.change(
        writing -> {
          DurableConsumer consumer = find(definition.realm(), definition.name());
          if (consumer != null) {
            Decisions own =
                consumer.decisions().getOrDefault(node, Decisions.none(definition.name(), node));
            writing.put(change.apply(own).entry(definition.realm()));
          }
          return true;
        });
  }

  private void takeDecisions(List<Kept> together) {
    for (Kept kept : together) {
      Decisions decisions = Decisions.of(entry(kept));
      know(
          new FullName(entry(kept).realm(), decisions.consumer()),
          consumer ->
              consumer
                  .decisions()
                  .compute(decisions.node(), (_, _) -> kept.after() == null ? null : decisions));
    }
  }

  /** Schedules a consumer's report for the next write. */
  void save(DurableConsumer consumer) {
    changed.add(consumer);
  }

  boolean isStarted() {
    return router != null;
  }

  /** Returns whether a durable history covers a consumer's topic. */
  boolean hasHistory(Definition definition) {
    Realm realm = directory.realm(definition.realm());
    ConsumerDocument document = definition.document();
    return realm != null
        && realm.effectiveRouting().histories().stream()
            .anyMatch(
                each ->
                    each.durable()
                        && TopicMatch.covers(
                            each.match(), each.uri(), document.match(), document.topic()));
  }

  SecretStore store() {
    return store;
  }

  private void takeReports(List<Kept> together) {
    for (Kept kept : together) {
      Report report = Report.of(entry(kept));
      FullName name = new FullName(entry(kept).realm(), report.consumer());
      if (kept.after() == null) {
        know(name, consumer -> consumer.reports().remove(report.node()));
        assign(owned -> owned.removeClaim(name, report.node()));
      } else {
        know(name, consumer -> consumer.reports().put(report.node(), report));
        assign(owned -> owned.putClaim(name, report.claim()));
      }
    }
  }

  private static SecretStore.Entry entry(Kept kept) {
    return kept.after() == null ? Objects.requireNonNull(kept.before()) : kept.after();
  }

  /** Takes up what was written of a consumer. */
  private void know(FullName name, Consumer<DurableConsumer> news) {
    care(
        Objects.requireNonNull(
            all.compute(
                name,
                (_, known) -> {
                  DurableConsumer consumer =
                      known == null ? new DurableConsumer(name, node) : known;
                  news.accept(consumer);
                  noteIfBusy(consumer);
                  unread.update(consumer);
                  return consumer;
                })));
  }

  private void noteIfBusy(DurableConsumer consumer) {
    Report ours = consumer.reports().get(node);
    Definition said = consumer.definition();
    boolean needsResume = said != null && said.pause() == Definition.Pause.BY_WORKER;
    if (!needsResume && (ours == null || ours.isResting())) {
      busy.remove(consumer);
    } else {
      busy.add(consumer);
    }
  }

  /** Begins to drive consumers. */
  void start(Router made, Source events) {
    source = events;
    router = made;
    census.start();
    Future<?> _ =
        worker.scheduleWithFixedDelay(guarded(this::look), 0, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    Future<?> _ =
        worker.scheduleWithFixedDelay(
            guarded(this::write), WRITE_MILLIS, WRITE_MILLIS, TimeUnit.MILLISECONDS);
  }

  private static Runnable guarded(Runnable task) {
    return () -> {
      try {
        task.run();
      } catch (RuntimeException failure) {
        LOG.atError().setCause(failure).log("a task of the durable consumers failed");
      }
    };
  }

  /** Returns those that may be behind: who looks every second need not look at the rest. */
  Collection<DurableConsumer> busy() {
    return busy;
  }

  boolean hasLegacyNodes() {
    return hasLegacyNodes;
  }

  /** Returns the consumers that this node owns. */
  Stream<DurableConsumer> owned() {
    return all.values().stream().filter(each -> each.local().isOwned());
  }

  Definitions definitions() {
    return definitions;
  }

  /** Returns what users are granted, without the protection of consumers' procedures. */
  Authorizer grants() {
    return rights;
  }

  /** Returns the node that runs a consumer, or will run it after a handover. */
  String owner(FullName id) {
    synchronized (owners) {
      return owners.owner(id);
    }
  }

  /** Returns a consumer; null when there is none of this name. */
  @Nullable DurableConsumer find(Uri realm, String name) {
    DurableConsumer found = all.get(new FullName(realm, name));
    return found == null || found.definition() == null ? null : found;
  }

  Losses losses() {
    return losses;
  }

  Unread unread() {
    return unread;
  }

  Map<Uri, Traffic> traffic() {
    return traffic;
  }

  // ---------------------------------------------------------------------------- driving

  private void care(DurableConsumer consumer) {
    if (!worker.isShutdown()) {
      worker.execute(guarded(() -> adjust(consumer)));
    }
  }

  /** Reports a change to the assignments, and starts or stops the consumers that it affects. */
  private void assign(Consumer<Assignments<FullName, Report>> change) {
    synchronized (owners) {
      change.accept(owners);
    }
    later(this::reconcile, 0);
  }

  private void reconcile() {
    Set<FullName> affected;
    synchronized (owners) {
      affected = router == null ? Set.of() : owners.reconcile(System.nanoTime());
    }
    for (FullName id : affected) {
      DurableConsumer consumer = all.get(id);
      if (consumer != null) {
        adjust(consumer);
        changed.add(consumer);
      }
    }
  }

  /** Ends overdue handovers, and starts the consumers whose workers have appeared. */
  private void look() {
    reconcile();
    waiting.forEach(
        (realm, consumers) -> {
          long version = router().callables(realm);
          if (!Objects.equals(version, callables.put(realm, version))) {
            consumers.stream()
                .filter(each -> isRegistered(each.definition()))
                .toList()
                .forEach(this::adjust);
          }
        });
  }

  /** Makes a consumer be driven here, or not, as things are now. */
  private void adjust(DurableConsumer consumer) {
    if (router == null) {
      return;
    }
    synchronized (owners) {
      consumer.local().setLease(owners.lease(consumer.id()));
    }
    Definition said = consumer.definition();
    Definition ours = said == null || said.isPaused() || !consumer.local().isOwned() ? null : said;
    Dispatch present = consumer.local().dispatch();
    if (present != null) {
      if (!present.definition().equals(ours) || consumer.local().hasNews()) {
        present.end();
      }
      if (!present.isOver()) {
        return;
      }
      consumer.local().end(present);
      changed.add(consumer);
      later(this::write, 0);
      driven--;
    }
    if (isStopping && driven == 0) {
      hasStopped.complete(null);
    }
    if (said != null && consumer.local().isOwned() && consumer.local().restore(said)) {
      changed.add(consumer);
    }
    String obstacle = ours != null && consumer.local().isWaiting() ? obstacle(ours) : null;
    boolean waits = obstacle != null;
    if (obstacle != null && consumer.local().waitFor(obstacle)) {
      changed.add(consumer);
    }
    waitFor(consumer, waits);
    if (ours != null && !waits) {
      begin(consumer, ours);
    } else {
      all.computeIfPresent(consumer.id(), (_, known) -> known.isGone() ? null : known);
    }
  }

  private void begin(DurableConsumer consumer, Definition definition) {
    Dispatch begun =
        consumer
            .local()
            .begin(
                definition,
                this,
                new Dispatch.Listener() {
                  @Override
                  public void progressed() {
                    changed.add(consumer);
                  }

                  @Override
                  public void turned() {
                    changed.add(consumer);
                    care(consumer);
                  }
                });
    changed.add(consumer);
    driven++;
    begun.begin();
  }

  private void waitFor(DurableConsumer consumer, boolean waits) {
    Uri realm = consumer.id().realm();
    if (waits) {
      waiting.computeIfAbsent(realm, _ -> new HashSet<>()).add(consumer);
    } else {
      waiting.getOrDefault(realm, new HashSet<>()).remove(consumer);
    }
  }

  /** Returns why a consumer cannot call its procedure; null if it can. */
  private @Nullable String obstacle(Definition definition) {
    String refusal = rightsOf(definition).refusal();
    return refusal != null || isRegistered(definition) ? refusal : Attempts.noWorker(definition);
  }

  private boolean isRegistered(@Nullable Definition definition) {
    return definition != null
        && router().isRegistered(definition.realm(), definition.document().procedure());
  }

  // ---------------------------------------------------------------------------- writing

  /** Writes how far the consumers are that have done something, those of a second at once. */
  private void write() {
    if (isWriting || changed.isEmpty()) {
      return;
    }
    List<Update> updates = new ArrayList<>();
    for (DurableConsumer consumer : List.copyOf(changed)) {
      changed.remove(consumer);
      boolean drives = consumer.local().dispatch() != null || consumer.local().isOwned();
      Report report = consumer.local().report();
      FullName id = consumer.id();
      if (consumer.definition() == null) {
        updates.add(new Update(id, null, List.copyOf(consumer.reports().keySet())));
      } else if (report != null && !report.equals(consumer.reports().get(node))) {
        List<String> outdated = drives ? consumer.local().outdated() : List.of();
        updates.add(new Update(id, report.entry(id.realm()), outdated));
      }
    }
    isWriting = true;
    writer.execute(
        () -> {
          try {
            losses.flush(); // A saved position must not hide a loss that is not saved.
            progress.save(updates).stream()
                .map(all::get)
                .filter(Objects::nonNull)
                .forEach(changed::add);
          } finally {
            later(() -> isWriting = false, 0);
          }
        });
  }

  // ---------------------------------------------------------------------------- surroundings

  @Override
  public Router router() {
    return Objects.requireNonNull(router);
  }

  @Override
  public Source source() {
    return Objects.requireNonNull(source);
  }

  @Override
  public CreatorRights rightsOf(Definition definition) {
    return new CreatorRights(rights.in(definition.realm()), directory, definitions, definition);
  }

  @Override
  public boolean keepsUnread(Definition definition) {
    return unread.isKeptFor(definition);
  }

  @Override
  public boolean isDurable(Uri realm, Uri topic) {
    Realm found = directory.realm(realm);
    return found != null
        && found.effectiveRouting().histories().stream()
            .anyMatch(
                each -> each.durable() && TopicMatch.matches(each.match(), each.uri(), topic));
  }

  @Override
  public void lost(Subject consumer, LossCause cause, long events) {
    if (events > 0) {
      losses.count(consumer, cause, events);
      trafficIn(consumer.realm()).missed(cause.label(), events);
    }
  }

  @Override
  public Traffic trafficIn(Uri realm) {
    return traffic.computeIfAbsent(realm, _ -> new Traffic());
  }

  @Override
  public MemoryAccount memoryIn(Uri realm) {
    return budget.account(realm, MemoryHolder.CONSUMERS);
  }

  @Override
  public Path scratchFolder() {
    return data.get().resolve("consumers");
  }

  @Override
  public void pauseForWorker(Definition definition) {
    later(
        () -> writer.execute(guarded(() -> store.change(writing -> pause(definition, writing)))),
        0);
  }

  /** The request is void if the consumer has changed since the call. */
  private boolean pause(Definition called, SecretStore.Writing writing) {
    DurableConsumer consumer = find(called.realm(), called.name());
    boolean isCurrent = consumer != null && called.equals(consumer.definition());
    if (isCurrent) {
      writing.put(called.withPause(Definition.Pause.BY_WORKER).entry());
    }
    return isCurrent;
  }

  @Override
  public void later(Runnable task, long nanos) {
    if (!worker.isShutdown()) {
      Future<?> _ = worker.schedule(guarded(task), nanos, TimeUnit.NANOSECONDS);
    }
  }

  // ---------------------------------------------------------------------------- ending

  /** Leaves the consumers to other nodes, as soon as the calls that are open have ended. */
  void stop() {
    later(
        () -> {
          isStopping = true;
          assign(Assignments::stop);
          reconcile();
          if (driven == 0) {
            hasStopped.complete(null);
          }
        },
        0);
  }

  /** Writes how far all are; what is still open comes again. */
  @Override
  public void close() {
    if (worker.isShutdown()) {
      return;
    }
    census.close();
    stop();
    try {
      hasStopped.completeOnTimeout(null, PARTING.toMillis(), TimeUnit.MILLISECONDS).join();
      worker.submit(guarded(this::writeLast)).get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException impossible) {
      throw new IllegalStateException(impossible);
    }
    worker.shutdownNow();
    writer.close();
  }

  private void writeLast() {
    isWriting = false; // What is being written comes first.
    write();
  }
}
