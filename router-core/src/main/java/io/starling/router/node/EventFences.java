package io.starling.router.node;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Timer;
import io.starling.router.meta.NodeRequests;
import io.starling.router.port.RemoteNode;
import io.starling.router.protocol.NodeRequest;
import io.starling.router.protocol.NodeRequest.Done;
import io.starling.router.protocol.NodeRequest.Fence;
import io.starling.router.protocol.NodeRequest.Flush;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Orders an action against a realm's events between nodes. A fence is a request that takes the same
 * queues as the events. It ends with its reply, even a refusal, or when its node has gone.
 *
 * <p>Each realm and node has one request in flight, and later callers share the next one.
 *
 * <p>Threads: {@link #afterDelivery} and {@link #afterArrival} are safe for all, and the other
 * methods belong to the loop.
 */
final class EventFences {

  /** Longer than a stop waits, so that a timeout is never taken for a confirmation. */
  private static final Duration BACKLOG_MAX = Duration.ofMinutes(5);

  private static final Duration HEARTBEAT_CHECK = Duration.ofMillis(100);

  private record Key(Uri realm, RemoteNode node, NodeRequest<Done> request) {}

  private final Loop loop;
  private final NodeRequests requests;
  private final OtherNodes nodes;

  /** The latest round of each key, until it has ended. */
  private final Map<Key, Round> rounds = new HashMap<>();

  EventFences(Loop loop, NodeRequests requests, OtherNodes nodes) {
    this.loop = loop;
    this.requests = requests;
    this.nodes = nodes;
  }

  /** Runs an action on any loop, once all nodes have routed this loop's events so far. */
  void afterDelivery(Uri realm, Runnable then) {
    post(() -> pass(realm, loop.nodes().nodes(), new Flush(), () -> nodes.afterMail(then)));
  }

  /** Runs an action on any loop, once this node has routed some nodes' events so far. */
  void afterArrival(Uri realm, List<RemoteNode> origins, Runnable then) {
    post(() -> pass(realm, origins, new Fence(), () -> nodes.afterMail(then)));
  }

  /** The reply follows this loop's events, so only the other loops need a flush. */
  void serve(Sender from, Consumer<Done> reply) {
    nodes.onEachLoop(
        (inbox, done) -> {
          List<RemoteNode> asker = inbox.fences == this ? List.of() : List.of(from.node());
          inbox.fences.pass(from.realm(), asker, new Flush(), done);
        },
        () -> post(() -> reply.accept(new Done())));
  }

  /** Runs an action once a node has received this loop's messages of all realms. */
  void flushAll(RemoteNode node, Runnable then) {
    requests.askWithin(BACKLOG_MAX, List.of(node), new Flush(), _ -> then.run());
  }

  private void pass(Uri realm, List<RemoteNode> all, NodeRequest<Done> request, Runnable then) {
    List<RemoteNode> asked = all.stream().filter(node -> !node.isIdle()).toList();
    if (asked.isEmpty()) {
      then.run();
      return;
    }
    Runnable passed = OtherNodes.countDown(asked.size(), then);
    asked.forEach(node -> nextRound(new Key(realm, node, request)).callers.add(passed));
  }

  /** Returns a round that has not started, because a running one does not cover later events. */
  private Round nextRound(Key key) {
    Round latest = rounds.get(key);
    if (latest != null && !latest.hasStarted) {
      return latest;
    }
    Round next = new Round(key);
    rounds.put(key, next);
    if (latest == null) {
      post(next::start);
    } else {
      latest.callers.add(next::start);
    }
    return next;
  }

  private void post(Runnable work) {
    Loop.postFromOutside(loop, work::run, 0);
  }

  /** One request. A node that misses heartbeats gets the usual time for its reply, but no more. */
  private final class Round extends Timer {
    private final Key key;
    private final long dueNanos = loop.now() + NodeRequests.REPLY_TIME.toNanos();
    private final List<Runnable> callers = new ArrayList<>();
    private boolean hasStarted;

    Round(Key key) {
      this.key = key;
    }

    void start() {
      hasStarted = true;
      loop.timers().schedule(this, dueNanos);
      requests
          .in(key.realm)
          .askWithin(BACKLOG_MAX, List.of(key.node), key.request, _ -> requestEnded());
    }

    private void requestEnded() {
      if (!awaitsLastEvents()) {
        end();
      }
    }

    /** Returns whether to wait for a node's queued events, which the end of its link overtakes. */
    private boolean awaitsLastEvents() {
      return key.request instanceof Fence
          && key.node.hasUnroutedEvents()
          && loop.now() - dueNanos < BACKLOG_MAX.toNanos();
    }

    @Override
    public void expired(long nowNanos) {
      if (key.node.isResponsive() || awaitsLastEvents()) {
        loop.timers().schedule(this, nowNanos + HEARTBEAT_CHECK.toNanos());
      } else {
        end();
      }
    }

    private void end() {
      loop.timers().cancel(this);
      rounds.remove(key, this);
      List<Runnable> passed = List.copyOf(callers);
      callers.clear();
      passed.forEach(Runnable::run);
    }
  }
}
