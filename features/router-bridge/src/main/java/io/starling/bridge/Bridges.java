package io.starling.bridge;

import io.starling.kit.FeatureContext;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The bridges of a cluster. Each document is an entry of the store, so all nodes know it; one of
 * them has its spans. Each node finds out alone which one that is, again and again.
 *
 * <p>Threads: safe for all.
 */
final class Bridges {

  private static final Logger LOG = LoggerFactory.getLogger(Bridges.class);
  private static final String KIND = "bridge";

  /** How soon a bridge has moved when its node is gone, as soon as others know that. */
  private static final long LOOK_MILLIS = 1000;

  private static final Duration STOP_MAX = Duration.ofSeconds(10);

  /** A bridge that this node has. */
  private record Open(StoredBridge held, List<Span> spans) {}

  private final FeatureContext node;
  private final Dialer dialer;
  private final Places places;
  private final DurableLosses losses;
  private final RunIds runs;
  private final Map<SpanId, Ledger> ledgers = new ConcurrentHashMap<>();
  private final Map<String, String> problems = new ConcurrentHashMap<>();
  private final Semaphore news = new Semaphore(0);
  private final Thread thread = Thread.ofVirtual().name("starling-bridges").unstarted(this::run);
  private volatile Map<String, StoredBridge> held = Map.of();
  private volatile Map<String, Open> open = Map.of();

  /** What this node should have had when it looked last; only on its thread. */
  private Set<String> due = Set.of();

  /** Has what the store keeps, and does nothing yet. */
  Bridges(BridgeSettings settings, FeatureContext node) {
    this.node = node;
    this.dialer = new Dialer(settings);
    this.places = new Places(node);
    this.runs = new RunIds(node);
    this.losses = new DurableLosses(node);
    node.secrets().follow(KIND, this::take);
  }

  // ------------------------------------------------------------------------------ spans

  void start() {
    thread.start();
  }

  /**
   * Ends all that this node has; another one takes over when this one is gone. Returns when it is
   * kept how far durable topics have crossed.
   */
  void stop() {
    if (thread.getState() == Thread.State.NEW) {
      return; // The node could not start.
    }
    thread.interrupt();
    try {
      thread.join(STOP_MAX);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    try {
      while (true) {
        lookAnyway();
        news.tryAcquire(LOOK_MILLIS, TimeUnit.MILLISECONDS);
        news.drainPermits();
      }
    } catch (InterruptedException _) {
      open.values().forEach(bridge -> bridge.spans.forEach(Span::stop)); // All at once.
      open.values().forEach(bridge -> bridge.spans.forEach(Span::awaitEnd));
      keepPlaces();
      dialer.close();
    }
  }

  private void lookAnyway() {
    try {
      look();
    } catch (RuntimeException bug) {
      LOG.atError().setCause(bug).log("cannot open or close bridges");
    }
  }

  /**
   * Closes what this node should not have, and opens what it should: one look later when another
   * node may still have it, so that nothing crosses twice.
   */
  private void look() {
    Map<String, StoredBridge> wanted = new TreeMap<>(held);
    wanted
        .values()
        .removeIf(each -> each.isPaused() || !holder(each.bridge().name()).equals(node.name()));
    open.forEach(
        (name, present) -> {
          if (!present.held.equals(wanted.get(name))) {
            close(present);
          }
        });
    if (!wanted.isEmpty()) {
      registerRun();
    }
    keepPlaces(); // From which others go on now.
    Set<String> wantedNow = Set.copyOf(wanted.keySet());
    if (node.nodes().size() > 1) {
      wanted.keySet().removeIf(name -> !open.containsKey(name) && !due.contains(name));
    }
    due = wantedNow;
    Map<String, Open> next = new TreeMap<>();
    wanted.forEach(
        (name, each) -> {
          Open present = open.get(name);
          next.put(name, present != null && present.held.equals(each) ? present : open(each));
        });
    open = next;
  }

  private Open open(StoredBridge wanted) {
    BridgeDocument bridge = wanted.bridge();
    return new Open(wanted, bridge.realms().stream().map(realm -> open(wanted, realm)).toList());
  }

  private Span open(StoredBridge stored, SpanDocument realm) {
    SpanId id = new SpanId(stored.bridge().name(), realm.realm().text());
    return Span.start(
        stored.bridge(),
        realm,
        saved(stored, id),
        ledger(id),
        new Span.Services(node, dialer, runs));
  }

  private Map<String, String> saved(StoredBridge stored, SpanId id) {
    Map<String, String> positions =
        new HashMap<>(stored.starts().getOrDefault(id.realm(), Map.of()));
    positions.putAll(places.of(id));
    return positions;
  }

  /** Returns the latest positions that this node knows for one realm of a bridge. */
  Map<String, String> positions(StoredBridge stored, Uri realm) {
    SpanId id = new SpanId(stored.bridge().name(), realm.text());
    Map<String, String> positions = saved(stored, id);
    Span span = span(id);
    if (span != null) {
      positions.putAll(span.places());
    }
    return positions;
  }

  /** Returns a span that runs on this node, or null. */
  @Nullable Span span(SpanId id) {
    Open bridge = open.get(id.bridge());
    return bridge == null
        ? null
        : bridge.spans.stream()
            .filter(each -> each.realm().equals(id.realm()))
            .findAny()
            .orElse(null);
  }

  /** Returns the counters of a span, which this node keeps until the bridge is deleted. */
  Ledger ledger(SpanId id) {
    return ledgers.computeIfAbsent(
        id, _ -> new Ledger((description, events) -> losses.add(id, description, events)));
  }

  /** Returns the durable events that bridges have lost, on any node. */
  Map<SpanId, DurableLosses.Total> durableLosses() {
    return losses.all();
  }

  private void registerRun() {
    try {
      runs.register();
    } catch (RuntimeException full) {
      LOG.atWarn().addKeyValue("error", full.getMessage()).log("cannot save the run id of bridges");
    }
  }

  private void keepPlaces() {
    try {
      Map<String, List<Span>> spans = spans();
      spans.keySet().retainAll(held.keySet());
      losses.save(); // First, because the positions have moved past the lost events.
      places.keep(spans);
    } catch (RuntimeException full) {
      LOG.atWarn()
          .addKeyValue("error", full.getMessage())
          .log("cannot save the positions of bridges");
    }
  }

  private static void close(Open bridge) {
    bridge.spans.forEach(Span::stop);
    bridge.spans.forEach(Span::awaitEnd);
  }

  /** Returns the name of the node that has a bridge. */
  String holder(String name) {
    return holder(name, node.nodes());
  }

  /**
   * Returns which of several nodes has a bridge. When one of them goes, only its own bridges move
   * (rendezvous hashing).
   */
  static String holder(String name, Set<String> nodes) {
    return Collections.max(
        nodes,
        Comparator.comparingInt((String each) -> weight(name + " " + each))
            .thenComparing(Comparator.naturalOrder()));
  }

  private static int weight(String text) {
    int mixed = text.hashCode() * 0x9E37_79B9;
    return (mixed ^ (mixed >>> 15)) * 0x85EB_CA6B;
  }

  /** Returns the spans that this node has, by the names of their bridges. */
  Map<String, List<Span>> spans() {
    Map<String, List<Span>> all = new TreeMap<>();
    open.forEach((name, bridge) -> all.put(name, bridge.spans));
    return all;
  }

  // ------------------------------------------------------------------------------ documents

  private synchronized void take(List<SecretStore.Kept> together) {
    Map<String, StoredBridge> all = new HashMap<>(held);
    for (SecretStore.Kept kept : together) {
      SecretStore.Entry before = kept.before();
      if (before != null) {
        all.remove(before.id());
        problems.remove(before.id());
      }
      if (kept.after() != null) {
        read(kept.after(), all);
      }
    }
    held = Map.copyOf(all);
    ledgers.keySet().removeIf(id -> !all.containsKey(id.bridge()));
    news.release();
  }

  private void read(SecretStore.Entry entry, Map<String, StoredBridge> into) {
    try {
      StoredBridge stored = StoredBridge.read(entry.value());
      into.put(entry.id(), stored);
      List<String> found = stored.problems();
      if (!found.isEmpty()) {
        problems.put(entry.id(), String.join("; ", found));
      }
    } catch (IllegalArgumentException unreadable) {
      problems.put(entry.id(), "it cannot run: " + unreadable.getMessage());
    }
  }

  /** Returns the bridges by name. */
  Map<String, StoredBridge> all() {
    return new TreeMap<>(held);
  }

  /** Returns what is wrong with stored documents, by the name of their bridge. */
  Map<String, String> problems() {
    return Map.copyOf(problems);
  }

  /** Stores a bridge, replacing one with the same name. */
  void put(StoredBridge bridge) {
    SecretStore.Entry entry =
        new SecretStore.Entry(
            node.masterRealm(), KIND, bridge.bridge().name(), bridge.write(), null);
    node.secrets()
        .change(
            writing -> {
              writing.put(entry);
              return true;
            });
  }

  /** Pauses or resumes a bridge; false if there is none. */
  boolean setPaused(String name, boolean isPaused) {
    StoredBridge found = held.get(name);
    if (found != null && !found.withPaused(isPaused).equals(found)) {
      put(found.withPaused(isPaused));
    }
    return found != null;
  }

  /** Removes a bridge; false when there is none. */
  boolean delete(String name) {
    return node.secrets()
        .change(
            writing -> {
              StoredBridge found = held.get(name);
              if (found == null && !problems.containsKey(name)) {
                return false;
              }
              writing.remove(node.masterRealm(), KIND, name);
              if (found != null) {
                places.forget(found.bridge(), writing);
              }
              losses.forget(name, writing);
              return true;
            });
  }
}
