package io.starling.events.consumer.running;

import io.starling.events.consumer.definition.Definition;
import io.starling.events.consumer.progress.FullName;
import io.starling.events.consumer.progress.ProgressWriter;
import io.starling.events.consumer.progress.ProgressWriter.Update;
import io.starling.events.consumer.progress.Report;
import io.starling.kit.Periodic;
import io.starling.kit.assignment.Assignments;
import io.starling.router.Router;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the consumers that this node owns, and saves their progress.
 *
 * <p>Threads: safe for all. One thread starts and stops consumers and never blocks. Another one
 * writes to the store.
 */
public final class Scheduler implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Consumers.class);

  /** How often waiting consumers check whether their procedure has been registered. */
  private static final long LOOK_MILLIS = 200;

  /** The interval at which progress is saved. */
  private static final long WRITE_MILLIS = 1_000;

  /** New consumers start in batches, because each start wakes several threads. */
  private static final long START_INTERVAL_NANOS = Duration.ofMillis(50).toNanos();

  /** How long shutdown waits for calls in flight. */
  private static final Duration PARTING = Duration.ofSeconds(2);

  private final Consumers consumers;
  private final Map<FullName, DurableConsumer> all;
  private final String node;
  private final ProgressWriter progress;
  private final CensusRounds census;

  /** Guarded by itself. A report is a claim; its checkpoint is unused, because all are merged. */
  private final Assignments<FullName, Report> owners;

  /** When the latest batch of new consumers starts, or has started. Guarded by {@link #owners}. */
  private long startNanos = System.nanoTime() - START_INTERVAL_NANOS;

  /** The consumers with unsaved progress. */
  private final Set<DurableConsumer> changed = ConcurrentHashMap.newKeySet();

  private final ScheduledExecutorService worker =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("consumers").factory());
  private final ExecutorService writer =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("consumers-write").factory());

  /** The consumers that wait for a worker or a permission, by realm. */
  private final Map<Uri, Set<DurableConsumer>> waiting = new HashMap<>();

  /** The last result of {@link Router#callables} for each of these realms. */
  private final Map<Uri, Long> callables = new HashMap<>();

  private boolean isWriting;
  private boolean isStopping;

  /** How many consumers this node runs. */
  private int driven;

  /** Completes when the node is stopping, and its last consumer has ended. */
  private final CompletableFuture<@Nullable Void> hasStopped = new CompletableFuture<>();

  /** {@code all} is the live map of consumers. The scheduler removes those that are gone. */
  Scheduler(Consumers consumers, Map<FullName, DurableConsumer> all, String node) {
    this.consumers = consumers;
    this.all = all;
    this.node = node;
    this.owners = new Assignments<>(node);
    this.progress = new ProgressWriter(consumers.store());
    this.census = new CensusRounds(consumers, worker);
  }

  void start() {
    census.start();
    Duration look = Duration.ofMillis(LOOK_MILLIS);
    Duration write = Duration.ofMillis(WRITE_MILLIS);
    Future<?> _ = Periodic.on(worker, "consumers-owners", Duration.ZERO, look, this::look);
    Future<?> _ = Periodic.on(worker, "consumers-progress", write, write, this::write);
  }

  /** Returns the node that runs a consumer, or will run it after a handover. */
  public String owner(FullName id) {
    synchronized (owners) {
      return owners.owner(id);
    }
  }

  /** Runs a task that must not block, after some nanoseconds. */
  void later(Runnable task, long nanos) {
    if (!worker.isShutdown()) {
      Future<?> _ = worker.schedule(guarded(task), nanos, TimeUnit.NANOSECONDS);
    }
  }

  /** Runs a task that writes to the store. */
  void writeSoon(Runnable task) {
    later(() -> writer.execute(guarded(task)), 0);
  }

  /** Returns whether a report in the store comes from this process. */
  boolean isSaving(SecretStore.Entry report) {
    return progress.isSaving(report);
  }

  /** Schedules a consumer's report for the next write. */
  void save(DurableConsumer consumer) {
    changed.add(consumer);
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

  // ---------------------------------------------------------------------------- running

  /**
   * Starts, stops or restarts a consumer after a change in the store. Without a lease, there is
   * nothing to do: {@link #reconcile} adjusts a consumer whenever its lease changes.
   */
  public void storeChanged(DurableConsumer consumer) {
    boolean hasLease;
    synchronized (owners) {
      hasLease = owners.lease(consumer.id()) != null;
    }
    if (hasLease || consumer.definition() == null) {
      update(consumer);
    }
  }

  private void update(DurableConsumer consumer) {
    if (!worker.isShutdown()) {
      worker.execute(guarded(() -> adjust(consumer)));
    }
  }

  /** Gives a consumer an owner, unless it has one. */
  void add(FullName id) {
    synchronized (owners) {
      owners.add(id);
      long now = System.nanoTime();
      if (startNanos - now <= 0) {
        long delay = Math.max(0, startNanos + START_INTERVAL_NANOS - now);
        startNanos = now + delay;
        later(this::reconcile, delay);
      }
    }
  }

  /** Reports a change to the assignments, and starts or stops the consumers that it affects. */
  void assign(Consumer<Assignments<FullName, Report>> change) {
    synchronized (owners) {
      change.accept(owners);
    }
    later(this::reconcile, 0);
  }

  private void reconcile() {
    Set<FullName> affected;
    synchronized (owners) {
      owners.setFenced(consumers.isFenced());
      affected = !consumers.isStarted() ? Set.of() : owners.reconcile(System.nanoTime());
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
    waiting.values().removeIf(Set::isEmpty);
    callables.keySet().retainAll(waiting.keySet());
    waiting.forEach(
        (realm, blocked) -> {
          long version = consumers.router().callables(realm);
          if (!Objects.equals(version, callables.put(realm, version))) {
            blocked.stream()
                .filter(each -> isRegistered(each.definition()))
                .toList()
                .forEach(this::adjust);
          }
        });
  }

  /** Ends a consumer's outdated dispatch, and begins one if this node should run it. */
  private void adjust(DurableConsumer consumer) {
    if (!consumers.isStarted()) {
      return;
    }
    synchronized (owners) {
      consumer.local().setLease(owners.lease(consumer.id()));
    }
    census.consider(consumer);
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
                consumers,
                new Dispatch.Listener() {
                  @Override
                  public void progressed() {
                    changed.add(consumer);
                  }

                  @Override
                  public void turned() {
                    changed.add(consumer);
                    update(consumer);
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
    String refusal = consumers.rightsOf(definition).refusal();
    return refusal != null || isRegistered(definition) ? refusal : Attempts.noWorker(definition);
  }

  private boolean isRegistered(@Nullable Definition definition) {
    return definition != null
        && consumers.router().isRegistered(definition.realm(), definition.document().procedure());
  }

  // ---------------------------------------------------------------------------- writing

  /** Saves the reports of all consumers that have changed, together. */
  private void write() {
    if (isWriting || changed.isEmpty() || (consumers.isFenced() && !isStopping)) {
      return;
    }
    List<Update> updates = new ArrayList<>();
    for (DurableConsumer consumer : List.copyOf(changed)) {
      changed.remove(consumer);
      census.consider(consumer);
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
            consumers.losses().flush(); // A saved position must not hide a loss that is not saved.
            progress.save(updates).stream()
                .map(all::get)
                .filter(Objects::nonNull)
                .forEach(changed::add);
            updates.forEach(this::withdrawIfDeleted);
          } finally {
            later(() -> isWriting = false, 0);
          }
        });
  }

  /** A report that was saved just after its consumer's deletion is removed by the next write. */
  private void withdrawIfDeleted(Update saved) {
    DurableConsumer consumer = all.get(saved.consumer());
    if (saved.report() != null && consumer != null && consumer.definition() == null) {
      changed.add(consumer);
    }
  }

  // ---------------------------------------------------------------------------- ending

  /** Hands the consumers over to other nodes, as soon as their open calls have ended. */
  public void stop() {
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

  /** Saves all progress. Events that are still in flight are delivered again later. */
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
    isWriting = false; // This write queues after any running one.
    write();
  }
}
