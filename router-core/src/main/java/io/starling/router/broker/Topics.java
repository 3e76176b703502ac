package io.starling.router.broker;

import io.starling.router.history.Histories;
import io.starling.router.history.History;
import io.starling.router.history.HistoryMeta;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.RemoteRoutes;
import io.starling.router.port.Route.Interest;
import io.starling.router.realm.RoutingIds;
import io.starling.router.routing.Matches;
import io.starling.router.routing.PatternTable;
import io.starling.router.routing.PersistentMap;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The subscriptions of a realm: an immutable snapshot that every loop reads without a lock, swapped
 * in the realm's short write section.
 *
 * <p>Threads: safe for all.
 */
public final class Topics {

  private record Snapshot(
      PatternTable<Subscription> byUri, PersistentMap<Long, Subscription> byId) {
    Snapshot with(Subscription subscription) {
      return new Snapshot(
          byUri.put(subscription.match(), subscription.uri(), subscription),
          byId.put(subscription.id(), subscription));
    }

    Snapshot without(Subscription subscription) {
      return new Snapshot(
          byUri.remove(subscription.match(), subscription.uri()), byId.remove(subscription.id()));
    }
  }

  private final Object writeSection;
  private final Uri realm;
  private final RoutingIds ids;
  private final RemoteRoutes nodes;
  private final Histories histories;
  private final Outages outages = new Outages(this);
  private volatile Snapshot snapshot = new Snapshot(PatternTable.empty(), PersistentMap.empty());

  /**
   * Makes an empty table.
   *
   * @param writeSection the lock of the realm's write section
   * @param nodes is told of the interest of this node
   * @param histories the topics and patterns that have ids while nobody is subscribed
   */
  public Topics(
      Object writeSection, Uri realm, RoutingIds ids, RemoteRoutes nodes, Histories histories) {
    this.writeSection = writeSection;
    this.realm = realm;
    this.ids = ids;
    this.nodes = nodes;
    this.histories = histories;
  }

  /** Collects the subscriptions that match a topic. */
  public void match(Uri topic, Matches<Subscription> out) {
    snapshot.byUri.matchAll(topic, out);
  }

  /** Returns whether any subscription matches a topic. */
  boolean hasMatch(Uri topic) {
    return snapshot.byUri.matchesAny(topic);
  }

  /** Returns the realm's name for other nodes. */
  Uri clusterName() {
    return realm;
  }

  /** Does something that shall have one order with all other changes of the realm. */
  void inWriteSection(Runnable work) {
    synchronized (writeSection) {
      work.run();
    }
  }

  /** Returns the subscription of a topic or pattern, or null when nobody has subscribed. */
  public @Nullable Subscription find(MatchPolicy match, Uri uri) {
    return snapshot.byUri.get(match, uri);
  }

  /** Returns the subscription of an id, or null. */
  @Nullable Subscription get(long id) {
    return snapshot.byId.get(id);
  }

  /** Returns the topic or pattern of a subscription, or null if there is no such subscription. */
  HistoryMeta.@Nullable Subscribed subscribed(long id) {
    Subscription found = get(id);
    return found == null ? null : new HistoryMeta.Subscribed(found.match(), found.uri());
  }

  /** Hands all subscriptions to a consumer, in no particular order. */
  void forEach(Consumer<Subscription> consumer) {
    snapshot.byId.forEach((id, subscription) -> consumer.accept(subscription));
  }

  /** Returns what the subscriptions of unreachable nodes have missed. */
  public Outages outages() {
    return outages;
  }

  /** Returns the number of subscriptions. */
  public int size() {
    return snapshot.byId.size();
  }

  /** Sets which topics and patterns have a history. */
  public void setHistories(List<HistorySettings> settings) {
    inWriteSection(() -> histories.set(settings, this::idOf));
  }

  private long idOf(MatchPolicy match, Uri uri) {
    Snapshot now = snapshot;
    Subscription present = now.byUri.get(match, uri);
    return present != null ? present.id() : newId(now, match, uri);
  }

  private long newId(Snapshot now, MatchPolicy match, Uri uri) {
    History history = histories.find(match, uri);
    return history != null
        ? history.id()
        : ids.subscription(match, uri, id -> now.byId.get(id) != null || histories.get(id) != null);
  }

  /**
   * Adds a loop's interest.
   *
   * @param now milliseconds since 1970
   * @param beforeSwap runs in the write section before the interest becomes visible, so that what
   *     it queues precedes what the interest causes
   */
  void join(MatchPolicy match, Uri uri, long loopBit, long now, LongConsumer beforeSwap) {
    synchronized (writeSection) {
      Snapshot old = snapshot;
      Subscription present = old.byUri.get(match, uri);
      Subscription next = presentOrNew(old, match, uri, now).withLoop(loopBit);
      beforeSwap.accept(next.id());
      snapshot = old.with(next);
      if (present == null || present.loops() == 0) {
        nodes.changed(realm, new Interest(match, uri, next.created()), true);
      }
    }
  }

  private Subscription presentOrNew(Snapshot old, MatchPolicy match, Uri uri, long now) {
    Subscription present = old.byUri.get(match, uri);
    return present != null
        ? present
        : new Subscription(newId(old, match, uri), uri, match, now, 0, List.of());
  }

  /** Removes a loop's interest, and the subscription with the last. */
  void leave(MatchPolicy match, Uri uri, long loopBit) {
    synchronized (writeSection) {
      Subscription present = find(match, uri);
      if (present == null || !present.isOn(loopBit)) {
        return;
      }
      Subscription next = present.withoutLoop(loopBit);
      put(next);
      if (next.loops() == 0) {
        nodes.changed(realm, new Interest(match, uri, next.created()), false);
      }
    }
  }

  private void put(Subscription next) {
    snapshot = next.isEmpty() ? snapshot.without(next) : snapshot.with(next);
  }

  /** Takes up that interest of another node has come or gone. */
  public void install(RemoteNode owner, List<Interest> come, List<Interest> gone) {
    synchronized (writeSection) {
      for (Interest interest : gone) {
        remove(owner, find(interest.match(), interest.uri()));
      }
      for (Interest interest : come) {
        Subscription present =
            presentOrNew(snapshot, interest.match(), interest.uri(), interest.created());
        if (!present.nodes().contains(owner)) {
          put(present.withNode(owner, interest.created()));
        }
      }
    }
  }

  private void remove(RemoteNode owner, @Nullable Subscription present) {
    if (present != null && present.nodes().contains(owner)) {
      put(present.withoutNode(owner));
    }
  }

  /** Takes out the interest of a node that cannot be reached any more. */
  public void forget(RemoteNode owner) {
    outages.begin(owner);
    forEach(
        subscription -> {
          if (subscription.nodes().contains(owner)) {
            synchronized (writeSection) {
              remove(owner, get(subscription.id()));
            }
          }
        });
  }
}
