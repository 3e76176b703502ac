package io.starling.cluster.link;

import io.starling.cluster.port.Core;
import io.starling.router.port.NodeListener;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.NodeMessage.Published;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.Route;
import io.starling.router.port.RouteTable;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A router that remembers what it was told, but for payloads, which are borrowed. */
public final class FakeCore implements Core, NodeListener {

  /** What came: on which loop, from whom, the number of the event. */
  public record Came(int loop, String from, long id) {}

  public final Queue<Came> events = new ConcurrentLinkedQueue<>();
  public final AtomicLong eventCount = new AtomicLong();
  public final Queue<String> calls = new ConcurrentLinkedQueue<>();
  final Map<String, List<Route>> routes = new ConcurrentHashMap<>();
  final Set<RemoteNode> forgotten = ConcurrentHashMap.newKeySet();
  final Queue<UUID> mourned = new ConcurrentLinkedQueue<>();
  final Queue<UUID> left = new ConcurrentLinkedQueue<>();
  final Queue<String> flushes = new ConcurrentLinkedQueue<>();
  final Queue<String> mistakes = new ConcurrentLinkedQueue<>();
  volatile CompletableFuture<?> answered = CompletableFuture.completedFuture(null);
  final AtomicLong gapNotices = new AtomicLong();
  volatile CompletableFuture<?> flushed = CompletableFuture.completedFuture(null);
  public volatile boolean keepsUp = true;
  public volatile boolean causesBursts;
  volatile boolean remembers = true;
  public volatile Consumer<NodeMessage> observer = _ -> {};
  public volatile BooleanSupplier awaitedRoom;
  public final AtomicLong shedCount = new AtomicLong();
  public volatile Predicate<NodeMessage> reports = _ -> false;

  @Override
  public boolean install(RemoteNode owner, Uri realm, List<Route> come, List<Route> gone) {
    routes.put(owner.name(), come);
    return true;
  }

  @Override
  public void forEachRouteTable(Consumer<RouteTable> visitor) {}

  @Override
  public NodeListener nodes() {
    return this;
  }

  @Override
  public void linked(RemoteNode node, Consumer<Boolean> then) {
    then.accept(true);
  }

  @Override
  public void dead(UUID process) {
    mourned.add(process);
  }

  @Override
  public void left(UUID process) {
    left.add(process);
  }

  @Override
  public void draining(RemoteNode node, Runnable then) {
    answered.thenRun(then);
  }

  @Override
  public void flush(RemoteNode node, Runnable then) {
    flushes.add(node.name());
    flushed.thenRun(then);
  }

  @Override
  public void missedEvents() {
    gapNotices.incrementAndGet();
  }

  @Override
  public void lost(RemoteNode owner) {
    if (!forgotten.add(owner)) {
      mistakes.add("forgotten twice: " + owner.name());
    }
  }

  @Override
  public boolean receive(int loop, RemoteNode from, NodeMessage message) {
    if (forgotten.contains(from) && !(message instanceof Published)) {
      mistakes.add("a message after the end of " + from.name());
    }
    if (message instanceof Published event) {
      if (remembers) {
        events.add(new Came(loop, from.name(), event.id()));
      }
      eventCount.incrementAndGet(); // Last, because tests wait for the count and read the events.
    } else {
      calls.add(message.toString());
    }
    observer.accept(message);
    return !causesBursts;
  }

  @Override
  public BooleanSupplier takeAwaitedRoom(int loop) {
    BooleanSupplier result = awaitedRoom;
    awaitedRoom = null;
    return result;
  }

  @Override
  public void shed(int loop, RemoteNode from, NodeMessage message, Predicate<NodeMessage> queue) {
    reports = queue;
    shedCount.incrementAndGet();
  }

  @Override
  public boolean keepsUp() {
    return keepsUp;
  }
}
