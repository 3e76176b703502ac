package io.starling.cluster.link;

import io.netty.util.concurrent.Future;
import io.starling.cluster.port.Correspondent;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits until this node is linked to all members that are up, and has their data.
 *
 * <p>It waits as long as links open or data arrives. It gives up after a time without progress, so
 * that a node starts even if the others are stopped, hung or unreachable.
 *
 * <p>Threads: confined to the cluster's event loop, except for the blocking methods.
 */
final class StartupSync {

  private static final Logger LOG = LoggerFactory.getLogger(StartupSync.class);

  private static final long CHECK_MILLIS = 10;

  /** Any longer gap between two checks counts as a pause of this process. */
  private static final long CHECK_MAX = TimeUnit.MILLISECONDS.toNanos(100);

  /** The interval of progress messages. */
  private static final long NEWS_SECONDS = 5;

  private final Links links;
  private final LocalNode localNode;
  private final Neighbours neighbours;
  private final MemberLinks members;
  private final Correspondent durable;
  private final long waitNanos;
  private final LongSupplier clock;
  private final CompletableFuture<Boolean> over = new CompletableFuture<>();
  private volatile String awaited = "other nodes";
  private volatile boolean isReady;

  private long lastCheck;

  /** The time without progress. */
  private long silence;

  private long taught;

  /**
   * Does not start to wait yet.
   *
   * @param durable reports whether the store has caught up
   * @param wait how long to wait without progress
   * @param clock measures that wait, in nanoseconds
   */
  StartupSync(
      Links links,
      LocalNode localNode,
      Neighbours neighbours,
      MemberLinks members,
      Correspondent durable,
      Duration wait,
      LongSupplier clock) {
    this.links = links;
    this.localNode = localNode;
    this.neighbours = neighbours;
    this.members = members;
    this.durable = durable;
    this.waitNanos = wait.toNanos();
    this.clock = clock;
    this.lastCheck = clock.getAsLong();
  }

  /**
   * Polls until this node has caught up, or gives up.
   *
   * @param show publishes the state of the links, which the waiting thread reads next
   */
  void begin(Runnable show) {
    if (members.isExcluded()) {
      over.complete(false); // The node must stop, so it never becomes ready.
      return;
    }
    boolean isLinked = !links.all().isEmpty();
    boolean isSearched = neighbours.isSearched();
    boolean isAlone = !localNode.isRefused() && !isLinked && isSearched && !neighbours.mayExist();
    List<NodeLink> missing =
        links.all().stream().filter(link -> !link.hasDelivered(durable)).toList();
    // A failed attempt also ends the search at an address, so the search alone is not enough.
    boolean hasAllLinks = isSearched && members.reflectsLinks() && members.outOfReach().isEmpty();
    if (isAlone || (isLinked && hasAllLinks && missing.isEmpty())) {
      show.run();
      end(true);
      return;
    }
    if (isSilent() || (localNode.isRefused() && !isLinked)) {
      boolean isTaught = missing.size() < links.all().size();
      if (!over.isDone()) {
        show.run();
      }
      if (isTaught && !members.outOfReach().isEmpty()) {
        LOG.atWarn()
            .addKeyValue("nodes", String.join(", ", members.outOfReach()))
            .log(
                "starting without the subscriptions and registrations of nodes that this node"
                    + " cannot reach");
      }
      if (isTaught || !isLinked) {
        end(isTaught);
        return;
      }
      over.complete(false); // The node starts, but is not ready while its linked nodes hang.
    }
    awaited = describe(missing);
    again(() -> begin(show));
  }

  /** Returns whether the wait has passed without progress, and no catch-up is running. */
  private boolean isSilent() {
    long now = clock.getAsLong();
    silence += Math.min(now - lastCheck, CHECK_MAX);
    lastCheck = now;
    long sum = durable.learned() + links.all().stream().mapToLong(NodeLink::taught).sum();
    if (sum > taught) { // Relinking to a hung node is not progress.
      taught = sum;
      silence = 0;
    }
    return silence > waitNanos && !durable.isCatchingUp();
  }

  private String describe(List<NodeLink> missing) {
    Set<String> names = new TreeSet<>(members.outOfReach());
    missing.forEach(link -> names.add(link.peer().node().name()));
    return names.isEmpty()
        ? "other nodes"
        : String.join(", ", names) + ", " + durable.learned() + " entries so far";
  }

  private void again(Runnable check) {
    Future<?> _ = links.eventLoop().schedule(check, CHECK_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Sets the node ready first, so that a thread that has waited finds it ready. */
  private void end(boolean isWhereItBelongs) {
    isReady = true;
    over.complete(isWhereItBelongs);
  }

  /** Stops waiting. */
  void end() {
    end(false);
  }

  /** Returns whether some node has sent this one its whole state, or no node is reachable. */
  boolean isReady() {
    return isReady;
  }

  /**
   * Blocks until the wait ends. Returns whether this node has caught up, or is rightly alone.
   *
   * @param news receives periodic progress messages
   */
  boolean await(Consumer<String> news) throws InterruptedException {
    return await(over, news);
  }

  /** Blocks until the nodes with complete snapshots have also sent the routes of new realms. */
  void awaitRoutes(Consumer<String> news) throws InterruptedException {
    CompletableFuture<Boolean> told = new CompletableFuture<>();
    links
        .eventLoop()
        .execute(
            () -> {
              List<NodeLink> asked = links.all().stream().filter(NodeLink::isComplete).toList();
              links.all().forEach(NodeLink::askAgain);
              silence = 0;
              checkRoutes(asked, told);
            });
    await(told, news);
  }

  private void checkRoutes(List<NodeLink> asked, CompletableFuture<Boolean> told) {
    List<NodeLink> missing =
        asked.stream().filter(link -> link.isUp() && !link.isComplete()).toList();
    if (missing.isEmpty() || isSilent()) {
      told.complete(true);
    } else {
      awaited = describe(missing);
      again(() -> checkRoutes(asked, told));
    }
  }

  private boolean await(CompletableFuture<Boolean> outcome, Consumer<String> news)
      throws InterruptedException {
    while (true) {
      try {
        return outcome.get(NEWS_SECONDS, TimeUnit.SECONDS);
      } catch (TimeoutException _) {
        news.accept(awaited);
      } catch (ExecutionException impossible) {
        throw new IllegalStateException(impossible);
      }
    }
  }
}
