package io.starling.router.broker;

import io.starling.router.heap.RemoteRouteMemory;
import io.starling.router.history.Histories;
import io.starling.router.history.History;
import io.starling.router.history.HistoryMeta;
import io.starling.router.port.HistoryList;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.RemoteRoutes;
import io.starling.router.port.Resource;
import io.starling.router.port.Route.Interest;
import io.starling.router.realm.RoutingIds;
import io.starling.router.routing.Matches;
import io.starling.router.routing.PatternTable;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

  /** Bytes of an exact subscription without local subscribers, excluding its topic. */
  private static final int REMOTE_BYTES = 120;

  /** Bytes of each additional node in a subscription's list. */
  private static final int OWNER_BYTES = 8;

  private final Object writeSection;
  private final Uri realm;
  private final RoutingIds ids;
  private final RemoteRoutes nodes;
  private final RemoteRouteMemory memory;
  private final Histories histories;
  private final Outages outages = new Outages(this);
  private volatile PatternTable<Subscription> snapshot = PatternTable.empty();

  // Guarded by the write section.
  private final SubscriptionsById byId = new SubscriptionsById();

  /** One list for all subscriptions that only one other node has, as is usual with devices. */
  private final Map<RemoteNode, List<RemoteNode>> soleOwners = new HashMap<>();

  /**
   * Creates an empty table.
   *
   * @param writeSection the lock of the realm's write section
   * @param nodes is notified of this node's subscriptions
   * @param histories the topics and patterns that have ids even without subscribers
   */
  public Topics(
      Object writeSection,
      Uri realm,
      RoutingIds ids,
      RemoteRoutes nodes,
      RemoteRouteMemory memory,
      Histories histories) {
    this.writeSection = writeSection;
    this.realm = realm;
    this.ids = ids;
    this.nodes = nodes;
    this.memory = memory;
    this.histories = histories;
  }

  /** Collects the subscriptions that match a topic. */
  public void match(Uri topic, Matches<Subscription> out) {
    snapshot.matchAll(topic, out);
  }

  /** Returns whether any subscription matches a topic. */
  boolean hasMatch(Uri topic) {
    return snapshot.matchesAny(topic);
  }

  /** Returns the realm's name for other nodes. */
  Uri clusterName() {
    return realm;
  }

  /** Runs work under the realm's lock, in one order with all its other changes. */
  void inWriteSection(Runnable work) {
    synchronized (writeSection) {
      work.run();
    }
  }

  /** Returns the subscription of a topic or pattern, or null if it has no subscribers. */
  public @Nullable Subscription find(MatchPolicy match, Uri uri) {
    return snapshot.get(match, uri);
  }

  /** Returns the subscription of an id, or null. */
  @Nullable Subscription get(long id) {
    synchronized (writeSection) {
      return byId.get(id);
    }
  }

  /** Returns the topic or pattern of a subscription, or null if there is no such subscription. */
  HistoryMeta.@Nullable Subscribed subscribed(long id) {
    Subscription found = get(id);
    return found == null ? null : new HistoryMeta.Subscribed(found.match(), found.uri());
  }

  /** Visits all subscriptions, in no particular order. */
  void forEach(Consumer<Subscription> consumer) {
    PatternTable<Subscription> now = snapshot;
    for (MatchPolicy match : MatchPolicy.values()) {
      now.forEach(match, consumer);
    }
  }

  /** Returns what the subscriptions of unreachable nodes have missed. */
  public Outages outages() {
    return outages;
  }

  /** Returns the number of subscriptions. */
  public int size() {
    return Arrays.stream(MatchPolicy.values()).mapToInt(snapshot::size).sum();
  }

  /** Sets which topics and patterns have a history. */
  public void setHistories(List<HistorySettings> settings) {
    inWriteSection(() -> histories.set(HistoryList.of(settings), this::idOf));
  }

  private long idOf(MatchPolicy match, Uri uri) {
    Subscription present = find(match, uri);
    return present != null ? present.id() : newId(match, uri);
  }

  private long newId(MatchPolicy match, Uri uri) {
    History history = histories.find(match, uri);
    return history != null
        ? history.id()
        : ids.subscription(match, uri, id -> byId.get(id) != null || histories.get(id) != null);
  }

  /**
   * Records that a loop has subscribers.
   *
   * @param now milliseconds since 1970
   * @param beforeSwap runs in the write section before the change is visible, so that its output
   *     precedes the subscription's events
   */
  void join(MatchPolicy match, Uri uri, long loopBit, long now, LongConsumer beforeSwap) {
    synchronized (writeSection) {
      Subscription present = find(match, uri);
      Subscription next = presentOrNew(match, uri, now).withLoop(loopBit);
      beforeSwap.accept(next.id());
      put(next);
      if (present == null || present.loops() == 0) {
        nodes.changed(realm, new Interest(match, uri, next.created()), true);
      }
    }
  }

  private Subscription presentOrNew(MatchPolicy match, Uri uri, long now) {
    Subscription present = find(match, uri);
    return present != null
        ? present
        : new Subscription(newId(match, uri), uri, match, now, 0, List.of());
  }

  /** Removes a loop from a subscription, and deletes the subscription if it is then empty. */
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

  /** Returns a snapshot of the routes. */
  public InterestSnapshot routes() {
    synchronized (writeSection) {
      return new InterestSnapshot(snapshot);
    }
  }

  /** Announces again whether this node has subscribers for a route. */
  public void announceAgain(Interest interest) {
    synchronized (writeSection) {
      Subscription present = find(interest.match(), interest.uri());
      boolean isSubscribed = present != null && present.loops() != 0;
      nodes.changed(realm, interest, isSubscribed);
    }
  }

  private void put(Subscription next) {
    if (next.isEmpty()) {
      snapshot = snapshot.remove(next.match(), next.uri());
      byId.remove(next.id());
    } else {
      snapshot = snapshot.put(next.match(), next.uri(), next);
      byId.put(next);
    }
  }

  /** Applies another node's added and removed subscriptions. */
  public void install(RemoteNode owner, List<Interest> come, List<Interest> gone) {
    synchronized (writeSection) {
      for (Interest interest : gone) {
        remove(owner, find(interest.match(), interest.uri()));
      }
      for (Interest interest : come) {
        Subscription present = find(interest.match(), interest.uri());
        if (present == null) {
          replace(null, remote(owner, interest));
        } else if (!present.nodes().contains(owner)) {
          replace(present, present.withNode(owner, interest.created()));
        }
      }
    }
  }

  private void replace(@Nullable Subscription present, Subscription next) {
    put(next);
    memory.add(remoteBytes(next) - remoteBytes(present));
  }

  private static long remoteBytes(@Nullable Subscription subscription) {
    if (subscription == null || subscription.nodes().isEmpty()) {
      return 0;
    }
    int length = subscription.uri().byteLength();
    return (subscription.nodes().size() - 1L) * OWNER_BYTES
        + (subscription.match() == MatchPolicy.EXACT
            ? REMOTE_BYTES + length
            : Resource.SUBSCRIPTIONS.memory(length));
  }

  private Subscription remote(RemoteNode owner, Interest interest) {
    MatchPolicy match = interest.match();
    Uri uri = interest.uri();
    return new Subscription(
        newId(match, uri),
        match == MatchPolicy.EXACT ? uri.compact() : uri,
        match,
        interest.created(),
        0,
        soleOwners.computeIfAbsent(owner, List::of));
  }

  private void remove(RemoteNode owner, @Nullable Subscription present) {
    if (present != null && present.nodes().contains(owner)) {
      replace(present, present.withoutNode(owner));
    }
  }

  /** Removes the subscriptions of a node that has become unreachable. */
  public void forget(RemoteNode owner) {
    outages.begin(owner);
    inWriteSection(() -> soleOwners.remove(owner));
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
