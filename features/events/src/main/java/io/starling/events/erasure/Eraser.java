package io.starling.events.erasure;

import io.starling.kit.Periodic;
import io.starling.kit.history.Erasures;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the erasures of the store on this node. It starts its thread at the first erasure.
 *
 * <p>Threads: safe for all; never waits.
 */
public final class Eraser implements Erasures, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Eraser.class);

  /** Failed work is retried, and logs that were opened later are purged, at this interval. */
  private static final long REPEAT_SECONDS = 30;

  private static final int REPORTED_MAX = 256;

  /** The events of this node. Both methods wait for the disk, and return how many they erased. */
  public interface Target {
    /** Overwrites the erased events in durable histories. It is cheap if there are no new ones. */
    long purgeLogs(Uri realm) throws IOException;

    /** Removes the erased events from in-memory histories and retained events. */
    long purgeOthers(Uri realm, RealmErasures erasures) throws IOException;
  }

  private final Map<Uri, RealmErasures> realms = new ConcurrentHashMap<>();

  /** The version of each realm's erasures that was carried out completely. */
  private final Map<Uri, Long> done = new ConcurrentHashMap<>();

  private final Map<String, String> failures = new ConcurrentHashMap<>();

  /** The number of erased events, by the tokens of the latest erasures. Guarded by itself. */
  private final SequencedMap<String, Long> recent = new LinkedHashMap<>();

  private final List<Purger> purgers = new CopyOnWriteArrayList<>();
  private final List<Remains> remains = new CopyOnWriteArrayList<>();
  private final AtomicBoolean isRepeating = new AtomicBoolean();
  private final ScheduledThreadPoolExecutor thread =
      new ScheduledThreadPoolExecutor(
          1,
          Thread.ofPlatform().daemon().name("events-erase").factory(),
          new ThreadPoolExecutor.DiscardPolicy());
  private volatile @Nullable Target target;

  /** Reads the store's erasures, and follows new ones. */
  public Eraser(SecretStore store) {
    thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    store.follow(Erasure.KIND, this::changed);
  }

  /** Erasures are only removed together with their realm. */
  private void changed(List<SecretStore.Kept> together) {
    for (SecretStore.Kept kept : together) {
      SecretStore.Entry entry = kept.after();
      if (entry != null) {
        realms.computeIfAbsent(entry.realm(), _ -> new RealmErasures()).add(Erasure.of(entry));
      }
    }
    runSoon();
  }

  /** Returns the erasures of a realm; null if it has none. */
  public @Nullable RealmErasures of(Uri realm) {
    return realms.get(realm);
  }

  @Override
  public boolean covers(Uri realm, long publication, long unixMillis, Supplier<Uri> topic) {
    RealmErasures erasures = realms.get(realm);
    return erasures != null && erasures.covers(publication, unixMillis, topic);
  }

  @Override
  public long version() {
    return realms.values().stream().mapToLong(RealmErasures::version).reduce(0, (a, b) -> a ^ b);
  }

  @Override
  public void purgeWith(Purger purger) {
    purgers.add(purger);
  }

  @Override
  public void warnOf(Remains copies) {
    remains.add(copies);
  }

  /** Names the copies of a realm's events that features cannot erase. */
  List<String> remainsIn(Uri realm) {
    return remains.stream().flatMap(copies -> copies.in(realm).stream()).toList();
  }

  /** Starts to erase, once the node's histories are open. */
  public void start(Target events) {
    target = events;
    runSoon();
  }

  /** A node that returns can send retained events before it learns that they were erased. */
  public void nodesChanged() {
    if (!realms.isEmpty()) {
      Future<?> _ = thread.schedule(done::clear, REPEAT_SECONDS, TimeUnit.SECONDS);
    }
  }

  /** Drops the erasures of a deleted realm. */
  public void realmRemoved(Uri realm) {
    realms.remove(realm);
    done.remove(realm);
    failures.remove(realm.text());
  }

  private void runSoon() {
    if (target != null && !realms.isEmpty()) {
      thread.execute(this::run);
      if (isRepeating.compareAndSet(false, true)) {
        Duration pause = Duration.ofSeconds(REPEAT_SECONDS);
        Future<?> _ = Periodic.on(thread, "events-erasure", pause, pause, this::repeat);
      }
    }
  }

  private void repeat() {
    run();
    purgers.forEach(Purger::purgeDeferred);
  }

  private void run() {
    Target events = target;
    if (events != null) {
      realms.forEach((realm, erasures) -> attempt(events, realm, erasures));
    }
  }

  private void attempt(Target events, Uri realm, RealmErasures erasures) {
    try {
      erase(events, realm, erasures);
      failures.remove(realm.text());
    } catch (IOException | RuntimeException failure) {
      String reason = "erased events are still on disk: " + failure.getMessage();
      boolean isWanted = !thread.isShutdown() && erasures.equals(realms.get(realm));
      if (isWanted && failures.put(realm.text(), reason) == null) {
        LOG.atError()
            .addKeyValue("realm", realm)
            .addKeyValue("error", failure)
            .log("cannot erase events yet; retrying until it succeeds");
      }
    }
  }

  private void erase(Target events, Uri realm, RealmErasures erasures) throws IOException {
    long version;
    List<Erasure> pending;
    synchronized (erasures) {
      version = erasures.version();
      pending = erasures.since(done.getOrDefault(realm, 0L));
    }
    long erased = events.purgeLogs(realm);
    if (!pending.isEmpty()) {
      erased += events.purgeOthers(realm, erasures);
      for (Purger purger : purgers) {
        erased += purger.purge();
      }
      done.put(realm, version);
      remember(pending, erased);
    }
  }

  private void remember(List<Erasure> finished, long events) {
    synchronized (recent) {
      finished.forEach(erasure -> recent.putIfAbsent(Long.toString(erasure.token()), events));
      while (recent.size() > REPORTED_MAX) {
        recent.pollFirstEntry();
      }
    }
  }

  /** Returns the latest finished erasures for {@link EraseProcedure}. */
  public Map<String, Long> report() {
    synchronized (recent) {
      return Map.copyOf(recent);
    }
  }

  /** Returns the realms whose erasures cannot be carried out now, with the reason. */
  public Map<String, String> failures() {
    return Map.copyOf(failures);
  }

  /** Starts no more work. An erasure that is unfinished continues after the next start. */
  @Override
  public void close() {
    thread.shutdown();
  }
}
