package io.starling.router.broker;

import io.starling.router.broker.Members.Membership;
import io.starling.router.heap.UserTurns;
import io.starling.router.loop.Broadcast;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Timer;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.memory.RetainedView;
import io.starling.router.port.Fate;
import io.starling.router.port.RemoteNode;
import io.starling.router.routing.Matches;
import io.starling.router.routing.PatternTable;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The subscriptions of one realm on one loop that follow the retained events. Every node has all
 * retained events, so these subscriptions are in no routing table.
 *
 * <p>Threads: belongs to one loop; writers on any thread call the listener's methods.
 */
final class Watchers extends Timer implements RetainedView.Listener {

  private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final Loop loop;
  final Uri realm;
  private final RetainedEvents retained;
  private final Matches<Members> matches = new Matches<>();

  /**
   * Watchers with a backlog take turns, so that many snapshots delay other realms and users no more
   * than one does.
   */
  private final UserTurns<Watcher> ready = new UserTurns<>(Watcher::user);

  private volatile PatternTable<Members> groups = PatternTable.empty();
  private @Nullable RetainedView view;
  private boolean isTurnPosted;
  private boolean isComplete;

  Watchers(Loop loop, Uri realm, RetainedEvents retained) {
    this.loop = loop;
    this.realm = realm;
    this.retained = retained;
  }

  /** Opens the view at its first use, so that other realms' writes do not pay for it. */
  RetainedView view() {
    if (view == null) {
      view = retained.view(this);
    }
    return view;
  }

  @Nullable Watcher find(Subscriber subscriber, MatchPolicy match, Uri uri) {
    Members group = groups.get(match, uri);
    Membership membership = group == null ? null : subscriber.membership(group.id);
    return membership == null ? null : membership.watcher;
  }

  Watcher add(Subscriber subscriber, MatchPolicy match, Uri uri) {
    expired(loop.now());
    Members group = groups.get(match, uri);
    if (group == null) {
      group = new Members(loop.drawPublicationId(), uri, match);
      groups = groups.put(match, uri, group);
    }
    Membership membership = group.add(subscriber);
    subscriber.put(membership);
    membership.watcher = new Watcher(this, membership);
    return membership.watcher;
  }

  /** Called when a watcher has left its group. */
  void removed(Watcher watcher) {
    Members group = watcher.membership.members;
    watcher.end();
    ready.remove(watcher);
    if (group.size() == 0) {
      groups = groups.remove(group.match, group.uri);
      if (Stream.of(MatchPolicy.values()).allMatch(match -> groups.size(match) == 0)) {
        loop.timers().cancel(this);
      }
    }
  }

  @Override
  public void expired(long nowNanos) {
    retained.expire(nowNanos);
    boolean wasComplete = isComplete;
    isComplete =
        loop.nodes().isWhole()
            && loop.nodes().nodes().stream().allMatch(RemoteNode::isCaughtUpWith)
            && !retained.lacksEvents(nowNanos);
    if (isComplete != wasComplete) {
      forEach(Watcher::repeatLoaded);
    }
    loop.timers().schedule(this, nowNanos + CHECK_NANOS);
  }

  /** Returns false if the cluster may have changes that this node lacks. */
  boolean isComplete() {
    return isComplete;
  }

  @Override
  public boolean follows(Uri topic) {
    return groups.matchesAny(topic);
  }

  @Override
  public void changed(Uri topic) {
    Loop.postFromOutside(loop, () -> deliver(topic), 0);
  }

  @Override
  public void overflowed() {
    Loop.postFromOutside(loop, this::reloadAll, 0);
  }

  private void reloadAll() {
    view().recover();
    forEach(Watcher::reload);
  }

  private void forEach(Consumer<Watcher> action) {
    for (MatchPolicy match : MatchPolicy.values()) {
      groups.forEach(
          match,
          group -> IntStream.range(0, group.size()).forEach(i -> action.accept(watcher(group, i))));
    }
  }

  private void deliver(Uri topic) {
    RetainedView.Step step = view().advance(topic);
    matches.clear();
    groups.matchAll(topic, matches);
    // Each pattern gets its own copy, and no queue counts a copy before this handler has returned.
    long copiesAtOnce =
        Math.max(1, loop.limits().outboundHard() / 2 / largestOf(step.after(), topic));
    for (int i = 0; i < matches.size(); i++) {
      deliver(topic, step, matches.get(i), i < copiesAtOnce);
    }
    if (loop.isObserved(realm)) {
      traceExclusions(step);
    }
    matches.clear();
  }

  /** Reports the matching watchers that may not see a topic's new event. */
  private void traceExclusions(RetainedView.Step step) {
    for (KeptEvent event : step.after()) {
      if (step.before().stream().anyMatch(old -> old.id() == event.id())) {
        continue;
      }
      for (int i = 0; i < matches.size(); i++) {
        Members group = matches.get(i);
        IntStream.range(0, group.size())
            .mapToObj(member -> group.get(member).peer)
            .filter(peer -> !event.isAddressedTo(peer.id(), peer.principal()))
            .forEach(peer -> loop.tell(event.passage(realm, peer.party(), Fate.NOT_LISTED)));
      }
    }
  }

  private static long largestOf(List<KeptEvent> events, Uri topic) {
    long bytes = Watcher.bytes(topic);
    for (KeptEvent event : events) {
      bytes = Math.max(bytes, event.bytes());
    }
    return bytes;
  }

  /** Consecutive watchers share one message, which is then encoded once. */
  @SuppressWarnings("ReferenceEquality") // A step holds one object for each event.
  private static void deliver(
      Uri topic, RetainedView.Step step, Members group, boolean maySendNow) {
    boolean isForAll = isForAll(step.before()) && isForAll(step.after());
    KeptEvent before = null;
    KeptEvent after = null;
    Broadcast message = null;
    for (int i = 0; i < group.size(); i++) {
      Watcher watcher = watcher(group, i);
      if (i == 0 || !isForAll) {
        KeptEvent visible = watcher.visible(step.after());
        message = visible == after ? message : null;
        before = watcher.visible(step.before());
        after = visible;
      }
      if (before != after) {
        message = message == null ? new Broadcast(watcher.message(topic, after)) : message;
        watcher.changed(topic, message, maySendNow);
      }
    }
  }

  private static boolean isForAll(List<KeptEvent> events) {
    return events.isEmpty() || events.getFirst().isUnrestricted();
  }

  private static Watcher watcher(Members group, int index) {
    return Objects.requireNonNull(group.member(index).watcher);
  }

  /** Gives a watcher a turn to send its backlog. */
  void wake(Watcher watcher) {
    ready.add(watcher);
    postTurn();
  }

  private void postTurn() {
    if (!isTurnPosted && !ready.isEmpty()) {
      isTurnPosted = true;
      loop.defer(this::takeTurn);
    }
  }

  private void takeTurn() {
    isTurnPosted = false;
    if (!ready.isEmpty()) {
      Watcher next = ready.removeFirst();
      postTurn();
      next.proceed();
    }
  }
}
