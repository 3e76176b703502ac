package io.starling.distribution.load;

import io.starling.simulator.Simulation;
import java.time.Duration;
import java.util.BitSet;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * Writes and deletes numbered items, records what the cluster has acknowledged, and compares that
 * with what a node shows. An item whose last request has failed may or may not exist.
 */
final class StoredItems {
  private static final int READING_SECONDS = 20;
  private static final int ANSWER_SECONDS = 8;

  /** The items that must exist, and those that must not. */
  record Promises(BitSet kept, BitSet deleted) {
    Promises copy() {
      return new Promises((BitSet) kept.clone(), (BitSet) deleted.clone());
    }
  }

  /** Makes a request, and returns how to record its acknowledgement. */
  private interface Request {
    Runnable make(ItemKind kind, Visit at) throws Exception;
  }

  private final Cluster cluster;
  private final Map<ItemKind, Map<Integer, Object>> keys = new EnumMap<>(ItemKind.class);
  private final BitSet dequeued = new BitSet();
  private Promises promises = new Promises(new BitSet(), new BitSet());
  private int next;

  /** Creates the realm, and what it needs for some kinds. */
  StoredItems(Cluster cluster, Set<ItemKind> kinds) throws Exception {
    this.cluster = cluster;
    cluster.change("realm.create", Deployment.realm(Application.USER));
    Thread.sleep(Duration.ofSeconds(1));
    try (Visit at = new Visit(cluster, cluster.anyHost())) {
      for (ItemKind kind : kinds) {
        keys.put(kind, new TreeMap<>());
        kind.prepare(at);
      }
    }
    Thread.sleep(Duration.ofSeconds(1));
  }

  Set<ItemKind> kinds() {
    return keys.keySet();
  }

  /** Writes one item of each kind at a node, which must accept them. */
  void writeAt(Host host) throws Exception {
    writeAt(host, kinds());
  }

  void writeAt(Host host, Set<ItemKind> kinds) throws Exception {
    try (Visit at = new Visit(cluster, host)) {
      writeAt(at, kinds);
    }
    Thread.sleep(Cluster.REPLICATION);
  }

  /** Like {@link #writeAt(Host, Set)}, on connections that stay open. */
  void writeAt(Visit at, Set<ItemKind> kinds) throws Exception {
    for (ItemKind kind : kinds) {
      write(kind, at).run();
    }
  }

  /** Writes one item of each of some kinds at a node, which may refuse them or not answer. */
  void tryWriteAt(Host host, Set<ItemKind> kinds) {
    attempt(host, kinds, this::write);
  }

  /** Deletes the latest item of each kind at a node, which may refuse that or not answer. */
  void tryDeleteAt(Host host) {
    attempt(
        host,
        kinds().stream().filter(it -> it.hasDeletion() && !kept(it).isEmpty()).toList(),
        this::deleteLatest);
  }

  private Runnable write(ItemKind kind, Visit at) throws Exception {
    int item = next++;
    Object key = kind.write(at, item);
    return () -> {
      Simulation.current().log("written: " + kind + " " + item);
      keys.get(kind).put(item, key);
      promises.kept.set(item);
    };
  }

  private Runnable deleteLatest(ItemKind kind, Visit at) {
    int item = kept(kind).length() - 1;
    promises.kept.clear(item);
    boolean isGone = kind.delete(at, keys.get(kind).get(item));
    return () -> {
      Simulation.current().log((isGone ? "deleted: " : "too late to delete: ") + kind + " " + item);
      promises.deleted.set(item, isGone);
    };
  }

  /** Makes the requests concurrently. Like a client that has given up, it ignores late answers. */
  private void attempt(Host host, Collection<ItemKind> kinds, Request request) {
    try (Visit at = new Visit(cluster, host)) {
      kinds.stream()
          .map(kind -> start(request, kind, at))
          .toList()
          .forEach(answer -> answer.join().run());
    } catch (CompletionException refused) {
      Simulation.current().log("no session at " + host + ": " + refused.getMessage());
    }
  }

  private static CompletableFuture<Runnable> start(Request request, ItemKind kind, Visit at) {
    CompletableFuture<Runnable> answer = new CompletableFuture<>();
    Thread.startVirtualThread(
        () -> {
          try {
            answer.complete(request.make(kind, at));
          } catch (Exception refused) {
            answer.complete(
                () -> Simulation.current().log(kind + " refused: " + refused.getMessage()));
          }
        });
    return answer.completeOnTimeout(() -> {}, ANSWER_SECONDS, TimeUnit.SECONDS);
  }

  /** The node has returned to a state in which the device had not read its messages. */
  void expectQueuedAgain() {
    dequeued.clear();
  }

  Promises promises() {
    return promises.copy();
  }

  /** The operator has returned to an earlier state on purpose. */
  void rollBack(Promises earlier) {
    promises = earlier.copy();
  }

  /** The operator has returned one kind to an earlier state. */
  void rollBack(ItemKind kind, Promises earlier) {
    for (int item : keys.getOrDefault(kind, Map.of()).keySet()) {
      promises.kept.set(item, earlier.kept.get(item));
      promises.deleted.set(item, earlier.deleted.get(item));
    }
  }

  /** The items of a kind that were deleted so far may return. */
  void releaseDeleted(ItemKind kind) {
    promises.deleted.andNot(deleted(kind));
  }

  BitSet kept(ItemKind kind) {
    return select(kind, promises.kept);
  }

  BitSet deleted(ItemKind kind) {
    return select(kind, promises.deleted);
  }

  private BitSet select(ItemKind kind, BitSet items) {
    BitSet selected = new BitSet();
    items.stream().filter(keys.getOrDefault(kind, Map.of())::containsKey).forEach(selected::set);
    return selected;
  }

  /**
   * Reads everything at a node, and returns the acknowledged items that it lacks.
   *
   * @throws AssertionError if it shows a deleted item
   */
  Map<ItemKind, BitSet> missing(Host host) throws Exception {
    BitSet found = (BitSet) dequeued.clone();
    BitSet missing = promises().kept;
    try (Visit at = new Visit(cluster, host)) {
      for (ItemKind kind : kinds()) {
        kind.read(at, keys.get(kind), found::set);
      }
      int seconds = 0;
      do {
        Thread.sleep(Duration.ofSeconds(1));
        missing.andNot(found);
      } while (!missing.isEmpty() && ++seconds < READING_SECONDS);
    }
    dequeued.or(select(ItemKind.MQTT, found));
    found.and(promises.deleted);
    if (!found.isEmpty()) {
      throw new AssertionError(
          host + " shows the deleted items " + byKind(found) + ", and lacks " + byKind(missing));
    }
    return byKind(missing);
  }

  private Map<ItemKind, BitSet> byKind(BitSet items) {
    Map<ItemKind, BitSet> byKind = new EnumMap<>(ItemKind.class);
    kinds().forEach(kind -> byKind.put(kind, select(kind, items)));
    byKind.values().removeIf(BitSet::isEmpty);
    return byKind;
  }
}
