package io.starling.events.consumer.running;

import io.starling.events.consumer.deadletter.AbandonedLetters;
import io.starling.events.consumer.definition.ConsumerDocument;
import io.starling.events.consumer.definition.CreatorRights;
import io.starling.events.consumer.definition.Decisions;
import io.starling.events.consumer.definition.Definition;
import io.starling.events.consumer.definition.Definitions;
import io.starling.events.consumer.progress.Acknowledged;
import io.starling.events.consumer.progress.FullName;
import io.starling.events.consumer.progress.Letters;
import io.starling.events.consumer.progress.Missed;
import io.starling.events.consumer.progress.Report;
import io.starling.events.consumer.progress.Traffic;
import io.starling.kit.ClusterNodes;
import io.starling.kit.DataFolders;
import io.starling.kit.RealmStore;
import io.starling.kit.history.Clearings;
import io.starling.kit.history.Erasures;
import io.starling.kit.report.LossCause;
import io.starling.kit.report.Losses;
import io.starling.kit.report.Subject;
import io.starling.router.Router;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.memory.TopicMatch;
import io.starling.router.port.Authorizer;
import io.starling.router.port.MemoryAccount;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryHolder;
import io.starling.security.authorization.DirectoryAuthorizer;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.SecretStore;
import io.starling.security.token.SecretStore.Kept;
import io.starling.wamp.uri.Uri;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All consumers of the cluster, as this node knows them from the store. The {@link Scheduler} runs
 * those that this node owns.
 *
 * <p>Threads: safe for all.
 */
public final class Consumers implements Surroundings {

  private final String node;
  private final SecretStore store;
  private final Supplier<Path> scratch;
  private final BooleanSupplier isFenced;
  private final Scheduler scheduler;
  private final Losses losses;
  private final MemoryBudget budget;
  private final Authorizer rights;
  private final SecurityDirectory directory;
  private final Definitions definitions = new Definitions();
  private final Map<FullName, DurableConsumer> all = new ConcurrentHashMap<>();
  private final Unread unread;
  private final Clearings clearings;
  private final AbandonedLetters abandonedLetters;
  private final Map<Uri, Traffic> traffic = new ConcurrentHashMap<>();

  /**
   * The consumers that a worker has paused, or that this node has reported as blocked or lagging.
   */
  private final Set<DurableConsumer> busy = ConcurrentHashMap.newKeySet();

  private volatile int clusterSize;
  private volatile @Nullable Router router;
  private volatile @Nullable Source source;
  private volatile Erasures erasures = Erasures.NONE;

  /** Follows the consumers in a node's store. */
  public Consumers(
      ClusterNodes cluster, RealmStore realms, DataFolders folders, MemoryBudget nodeBudget) {
    this.store = realms.secrets();
    this.scratch = () -> folders.scratch("consumers");
    this.directory = realms.directory();
    this.node = cluster.nodeName();
    this.isFenced = cluster::isFenced;
    this.losses = realms.losses();
    this.budget = nodeBudget;
    this.scheduler = new Scheduler(this, all, node);
    this.rights = new DirectoryAuthorizer(directory);
    this.unread = new Unread(directory);
    this.clearings = new Clearings(realms);
    this.abandonedLetters = new AbandonedLetters(store);
    store.follow(Report.KIND, this::takeReports);
    store.follow(Decisions.KIND, this::takeDecisions);
    cluster.followNodes(
        live -> {
          clusterSize = live.all().size();
          scheduler.assign(assignments -> assignments.setNodes(live));
        });
  }

  /** Applies a consumer's new definition, or its deletion if that is null. */
  public void define(FullName name, @Nullable Definition said) {
    definitions.put(name, said);
    know(name, consumer -> consumer.define(said));
    if (said == null) {
      scheduler.assign(owned -> owned.remove(name));
      losses.forget(new Subject(name.realm(), Definition.KIND, name.name()));
    } else {
      scheduler.add(name);
    }
  }

  /** Removes what is stored with a consumer that is being deleted. */
  public void removeProgress(Definition deleted, SecretStore.Writing writing) {
    DurableConsumer consumer = known(deleted);
    for (String each : consumer.reports().keySet()) {
      writing.remove(deleted.realm(), Report.KIND, Report.id(deleted.name(), each));
    }
    for (String each : consumer.decisions().keySet()) {
      writing.remove(deleted.realm(), Decisions.KIND, Report.id(deleted.name(), each));
    }
  }

  public AbandonedLetters abandonedLetters() {
    return abandonedLetters;
  }

  private DurableConsumer known(Definition definition) {
    return all.getOrDefault(definition.id(), new DurableConsumer(definition.id(), node));
  }

  /** Returns the numbers that a consumer's owner has saved. */
  public Snapshot snapshot(Definition definition) {
    return Snapshot.saved(known(definition), definition);
  }

  /** Counts a consumer's backlog now. Blocks. */
  public Snapshot count(Definition definition) {
    return Snapshot.counted(known(definition), definition, source());
  }

  /** See {@link DurableConsumer#processed}. */
  public @Nullable Acknowledged processed(Definition definition) {
    return known(definition).processed(definition);
  }

  /** Returns a consumer's saved progress without decisions, or a fallback if there is none. */
  public Acknowledged saved(Definition definition, Acknowledged fallback) {
    return Objects.requireNonNullElse(known(definition).reported(definition), fallback);
  }

  /** See {@link DurableConsumer#letters}. */
  public @Nullable Letters letters(Definition definition) {
    return known(definition).letters(definition);
  }

  /** Changes this node's decisions about a consumer, unless that has been deleted. Blocks. */
  public void decide(Definition definition, UnaryOperator<Decisions> change) {
    store.change(
        writing -> {
          decide(definition, change, writing);
          return true;
        });
  }

  private void decide(
      Definition definition, UnaryOperator<Decisions> change, SecretStore.Writing writing) {
    DurableConsumer consumer = find(definition.realm(), definition.name());
    if (consumer != null) {
      Decisions own =
          consumer.decisions().getOrDefault(node, Decisions.none(definition.name(), node));
      writing.put(change.apply(own).entry(definition.realm()));
    }
  }

  /** Asks a consumer's owner to retry all failed events now, as part of a change of the store. */
  public void retryNow(Definition definition, SecretStore.Writing writing) {
    DurableConsumer consumer = known(definition);
    long number = Math.max(consumer.retryRequest(), consumer.retryRequestDone()) + 1;
    decide(definition, own -> own.withRetryRequest(number), writing);
  }

  /** Returns how many events of a consumer have failed, and wait for a retry. */
  public long retrying(Definition definition) {
    return Snapshot.retries(processed(definition), letters(definition)).count();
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

  @Override
  public boolean isFenced() {
    return isFenced.getAsBoolean();
  }

  public boolean isStarted() {
    return router != null;
  }

  /** Returns whether a durable history covers a consumer's topic. */
  public boolean hasHistory(Definition definition) {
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

  public SecretStore store() {
    return store;
  }

  private void takeReports(List<Kept> together) {
    for (Kept kept : together) {
      Report report = Report.of(entry(kept));
      FullName name = new FullName(entry(kept).realm(), report.consumer());
      if (kept.after() == null) {
        know(name, consumer -> consumer.reports().remove(report.node()));
        scheduler.assign(owned -> owned.removeClaim(name, report.node()));
      } else {
        boolean isInherited = report.node().equals(node) && !scheduler.isSaving(kept.after());
        know(
            name,
            consumer -> {
              consumer.reports().put(report.node(), report);
              if (isInherited) {
                consumer.local().inherit(report);
              }
            });
        scheduler.assign(owned -> owned.putClaim(name, report.claim()));
      }
    }
  }

  private static SecretStore.Entry entry(Kept kept) {
    return kept.after() == null ? Objects.requireNonNull(kept.before()) : kept.after();
  }

  /** Applies a store change to a consumer, and notifies the scheduler. */
  private void know(FullName name, Consumer<DurableConsumer> news) {
    scheduler.storeChanged(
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

  /** Starts running consumers. */
  public void start(Router made, Source events, Erasures erased) {
    erasures = erased;
    source = events;
    router = made;
    scheduler.start();
  }

  @Override
  public boolean isErased(Uri realm, PlacedEvent event) {
    return erasures.covers(realm, event.event().id(), event.unixMillis(), event.event()::topic);
  }

  /** Returns the consumers that may be lagging, so that frequent checks can skip the rest. */
  public Collection<DurableConsumer> busy() {
    return busy;
  }

  int clusterSize() {
    return clusterSize;
  }

  /** Returns the consumers that this node owns. */
  public Stream<DurableConsumer> owned() {
    return all.values().stream().filter(each -> each.local().isOwned());
  }

  public Definitions definitions() {
    return definitions;
  }

  /** Returns the users' grants, without the protection of consumers' procedures. */
  public Authorizer grants() {
    return rights;
  }

  /** Returns a consumer; null when there is none of this name. */
  public @Nullable DurableConsumer find(Uri realm, String name) {
    DurableConsumer found = all.get(new FullName(realm, name));
    return found == null || found.definition() == null ? null : found;
  }

  public Scheduler scheduler() {
    return scheduler;
  }

  public Losses losses() {
    return losses;
  }

  public Unread unread() {
    return unread;
  }

  public Map<Uri, Traffic> traffic() {
    return traffic;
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
  public boolean exists(Definition definition) {
    return find(definition.realm(), definition.name()) != null;
  }

  @Override
  public boolean hasPositionOf(Definition definition) {
    Definition current = known(definition).definition();
    return current != null && current.made() == definition.made();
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
    countLoss(consumer, cause, events, 0);
  }

  @Override
  public void skipped(Subject consumer, Uri topic) {
    losses.count(consumer, Missed.NOT_LISTED, 1, topic.text());
  }

  /**
   * Counts expired events that a census has found ahead of a consumer.
   *
   * @param earlier how many it had found before; that number may not be saved yet
   */
  void lostAhead(Subject consumer, long events, long earlier) {
    countLoss(consumer, Missed.EXPIRED, events, earlier);
  }

  private void countLoss(Subject consumer, LossCause cause, long events, long countedAhead) {
    if (events > 0) {
      Map<LossCause, Long> causes =
          cause.equals(Missed.EXPIRED) || cause.equals(Missed.UNREADABLE)
              ? causesOfGap(consumer, cause, events, countedAhead)
              : Map.of(cause, events);
      causes.forEach(
          (actual, count) -> {
            if (count > 0) {
              losses.count(consumer, actual, count);
              trafficIn(consumer.realm()).missed(actual.label(), count);
            }
          });
    }
  }

  /** Counts lost events, inside the change of the store that discards them. */
  public void discarded(Subject consumer, LossCause cause, long events) {
    if (events > 0) {
      store.change(
          writing -> {
            losses.countAtCommit(consumer, cause, events, null);
            writing.afterCommit(() -> trafficIn(consumer.realm()).missed(cause.label(), events));
            return true;
          });
    }
  }

  /** A loss is counted before the position after it is saved, so the saved one precedes the gap. */
  private Map<LossCause, Long> causesOfGap(
      Subject subject, LossCause otherwise, long events, long countedAhead) {
    DurableConsumer consumer = find(subject.realm(), subject.name());
    Definition said = consumer == null ? null : consumer.definition();
    if (consumer == null || said == null) {
      return Map.of(otherwise, events);
    }
    Acknowledged saved =
        Optional.ofNullable(consumer.reported(said)).orElse(said.initialProgress());
    Report latest = consumer.latest();
    long counted = Math.max(countedAhead, latest == null ? 0 : latest.backlog().countedAhead());
    Place position = saved == null ? Place.START : saved.place();
    if (clearings.eventsAfter(subject.realm(), position) > counted) {
      return Map.of(Clearings.CAUSE, events);
    }
    Map<String, Long> blamed = losses.byCause(subject);
    return clearings.blameDisks(
        subject.realm(),
        position,
        events,
        otherwise,
        cause -> Math.min(counted, blamed.getOrDefault(cause.label(), 0L)));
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
    return scratch.get();
  }

  @Override
  public void pauseForWorker(Definition definition) {
    scheduler.writeSoon(() -> store.change(writing -> pause(definition, writing)));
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
    scheduler.later(task, nanos);
  }
}
