package io.starling.bridge;

import io.starling.administration.feature.FeatureContext;
import io.starling.documents.Findings;
import io.starling.documents.Packed;
import io.starling.documents.json.Json;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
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
  private static final String DOCUMENT = "document";
  private static final String PAUSED = "paused";

  /** How soon a bridge has moved when its node is gone, as soon as others know that. */
  private static final long LOOK_MILLIS = 1000;

  private static final Duration STOP_MAX = Duration.ofSeconds(10);

  /** A document that is in force. */
  record Held(BridgeDocument bridge, boolean isPaused) {}

  /** A bridge that this node has. */
  private record Open(Held held, List<Span> spans) {}

  private final FeatureContext node;
  private final Dialer dialer;
  private final Places places;
  private final DurableLosses losses;
  private final Map<SpanId, Ledger> ledgers = new ConcurrentHashMap<>();
  private final Semaphore news = new Semaphore(0);
  private final Thread thread = Thread.ofVirtual().name("starling-bridges").unstarted(this::run);
  private volatile Map<String, Held> held = Map.of();
  private volatile Map<String, Open> open = Map.of();

  /** What this node should have had when it looked last; only on its thread. */
  private Set<String> due = Set.of();

  /** Has what the store keeps, and does nothing yet. */
  Bridges(BridgeSettings settings, FeatureContext node) {
    this.node = node;
    this.dialer = new Dialer(settings);
    this.places = new Places(node);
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
      LOG.atError().setCause(bug).log("bridges cannot be opened or closed");
    }
  }

  /**
   * Closes what this node should not have, and opens what it should: one look later when another
   * node may still have it, so that nothing crosses twice.
   */
  private void look() {
    Map<String, Held> wanted = new TreeMap<>(held);
    wanted
        .values()
        .removeIf(each -> each.isPaused() || !holder(each.bridge().name()).equals(node.name()));
    open.forEach(
        (name, present) -> {
          if (!present.held.equals(wanted.get(name))) {
            close(present);
          }
        });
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

  private Open open(Held wanted) {
    BridgeDocument bridge = wanted.bridge();
    return new Open(wanted, bridge.realms().stream().map(realm -> open(bridge, realm)).toList());
  }

  private Span open(BridgeDocument bridge, SpanDocument realm) {
    SpanId id = new SpanId(bridge.name(), realm.realm().text());
    return Span.start(bridge, realm, places.of(id), ledger(id), node, dialer);
  }

  /** Returns the counters of a span, which this node keeps until the bridge is deleted. */
  Ledger ledger(SpanId id) {
    return ledgers.computeIfAbsent(
        id, _ -> Ledger.reportingTo((description, events) -> losses.add(id, description, events)));
  }

  /** Returns the durable events that bridges have lost, on any node. */
  Map<SpanId, DurableLosses.Total> durableLosses() {
    return losses.all();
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
    Map<String, Held> all = new HashMap<>(held);
    for (SecretStore.Kept kept : together) {
      SecretStore.Entry after = kept.after();
      Held read = after == null ? null : read(after);
      if (read != null) {
        all.put(read.bridge().name(), read);
      } else if (kept.before() != null) {
        all.remove(kept.before().id());
      }
    }
    held = Map.copyOf(all);
    ledgers.keySet().removeIf(id -> !all.containsKey(id.bridge()));
    news.release();
  }

  /** Reads a stored document; null when it cannot be followed. */
  private static @Nullable Held read(SecretStore.Entry entry) {
    Findings findings = Findings.ofStored();
    if (Packed.read(entry.value()) instanceof Map<?, ?> kept) {
      BridgeDocument bridge = new BridgeReader(_ -> true, findings).read(kept.get(DOCUMENT));
      if (bridge != null) {
        return new Held(bridge, Boolean.TRUE.equals(kept.get(PAUSED)));
      }
    }
    LOG.atWarn()
        .addKeyValue("bridge", entry.id())
        .addKeyValue("faults", String.join("; ", findings.faults("")))
        .log("a bridge that is kept cannot be followed");
    return null;
  }

  /** Returns the documents in force, by their names. */
  Map<String, Held> all() {
    return new TreeMap<>(held);
  }

  /**
   * Reads a document and keeps it, in the place of one with the same name.
   *
   * @param document as values or as text
   * @param warnings takes what has no effect
   * @return its name
   * @throws IllegalArgumentException with all faults
   */
  String load(@Nullable Object document, List<String> warnings, boolean isStrict) {
    BridgeDocument read = read(document, realm -> node.directory().realm(realm) != null, warnings);
    if (isStrict && !warnings.isEmpty()) {
      throw new IllegalArgumentException(String.join("\n", warnings));
    }
    Held present = held.get(read.name());
    if (present == null || !present.bridge().document().equals(read.document())) {
      keep(new Held(read, present != null && present.isPaused()));
    }
    return read.name();
  }

  /**
   * Reads a document.
   *
   * @param document as values or as text
   * @param warnings takes what has no effect
   * @throws IllegalArgumentException with all faults
   */
  static BridgeDocument read(
      @Nullable Object document, Predicate<Uri> hasRealm, List<String> warnings) {
    String text = document instanceof String written ? written : "";
    Findings findings = new Findings();
    BridgeDocument read =
        new BridgeReader(hasRealm, findings)
            .read(document instanceof String ? Json.readDocument(text) : document);
    if (read == null) {
      throw new IllegalArgumentException(String.join("\n", findings.faults(text)));
    }
    warnings.addAll(findings.warnings(text));
    return read;
  }

  private void keep(Held kept) {
    Map<String, Object> value = new LinkedHashMap<>();
    value.put(DOCUMENT, kept.bridge().document());
    value.put(PAUSED, kept.isPaused());
    SecretStore.Entry entry =
        new SecretStore.Entry(
            node.masterRealm(), KIND, kept.bridge().name(), Packed.write(value), null);
    node.secrets()
        .change(
            writing -> {
              writing.put(entry);
              return true;
            });
  }

  /** Lets a bridge rest, or work again; false when there is none. */
  boolean setPaused(String name, boolean isPaused) {
    Held found = held.get(name);
    if (found != null && found.isPaused() != isPaused) {
      keep(new Held(found.bridge(), isPaused));
    }
    return found != null;
  }

  /** Removes a bridge; false when there is none. */
  boolean delete(String name) {
    return node.secrets()
        .change(
            writing -> {
              Held found = held.get(name);
              if (found == null) {
                return false;
              }
              writing.remove(node.masterRealm(), KIND, name);
              places.forget(found.bridge(), writing);
              losses.forget(name, writing);
              return true;
            });
  }
}
