package io.starling.node;

import static org.awaitility.Awaitility.await;

import io.starling.administration.AdminProcedures;
import io.starling.cluster.port.ClusterCounter;
import io.starling.kit.Condition;
import io.starling.node.admin.MonitoringInternals;
import io.starling.node.features.NodeContext;
import io.starling.node.storage.Administration;
import io.starling.router.Router;
import io.starling.router.RouterLoop;
import io.starling.router.port.NodeChannel;
import io.starling.router.port.RemoteRoutes;
import io.starling.security.directory.SecurityDirectory;
import io.starling.store.Clock;
import io.starling.store.Store;
import io.starling.store.Transaction;
import io.starling.transport.tls.ServedTls;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/** Gives the tests of other modules access to parts that a {@link Node} does not publish. */
public final class NodeInternals {

  private NodeInternals() {}

  public static AdminProcedures procedures(Node node) {
    return administration(node).procedures();
  }

  public static List<Condition> conditions(Node node) {
    return node.admin.monitoring().alarms().conditions();
  }

  /** Returns the names of the node's own alarms. It needs no event loop. */
  public static List<String> alarms(Node node) {
    return node.admin.monitoring().alarms().now().stream()
        .map(alarm -> alarm.condition().name())
        .toList();
  }

  /** Blocks every event loop permanently, as a deadlock does. */
  public static void stallLoops(Node node) {
    onEachLoop(node, _ -> new Semaphore(0).acquireUninterruptibly());
  }

  /** Returns the context from which the features take their secrets and settings. */
  public static NodeContext context(Node node) {
    return node.features.context();
  }

  /** Returns the certificates in use, by the names of listeners, including the cluster's. */
  public static Map<String, ServedTls> servedTls(Node node) {
    Map<String, ServedTls> all = new HashMap<>(node.listeners.transport().servedTls());
    all.put("cluster", node.cluster.node().servedTls());
    return all;
  }

  public static SecurityDirectory directory(Node node) {
    return administration(node).directory();
  }

  /**
   * Returns once every event that was published so far is queued for its subscribers. A response to
   * a later request then follows those events. Without this, a response can overtake an event that
   * is still in the mailbox of the subscriber's loop.
   */
  public static void awaitDelivery(Node node) {
    // The router's own events pass two mailboxes: the first loop's, and then the subscriber's.
    for (int hop = 0; hop < 2; hop++) {
      Semaphore delivered = new Semaphore(0);
      int loops =
          onEachLoop(node, loop -> loop.afterDelivery(NodeChannel.NO_REALM, delivered::release));
      await().until(() -> delivered.availablePermits() == loops);
    }
  }

  /**
   * Returns once another node acts on a node's stored changes and events so far. A response does
   * not prove that. An administrative call waits only for another node's disk, and a token request
   * or an ordinary publication does not wait for other nodes at all.
   */
  public static void awaitSpread(Node from, Node to) {
    Clock written = store(from).view().sharedClock();
    await().until(() -> store(to).view().sharedClock().covers(written));
    store(to).commit(new Transaction()).join(); // The store's listeners run before this completes.
    awaitDelivery(from);
  }

  /** Returns the folder of each {@code StoredData} that the node and its features declare. */
  public static Set<String> dataFolders(Node node) {
    return node.storage.data().folders();
  }

  public static Router router(Node node) {
    return node.listeners.router();
  }

  /** Returns the port through which the router announces its routes. */
  public static RemoteRoutes otherNodes(Node node) {
    return node.cluster.node().routes();
  }

  public static long count(Node node, ClusterCounter counter) {
    return node.cluster.node().counters().get(counter);
  }

  /** Returns the page for Prometheus. */
  public static String metrics(Node node) {
    return MonitoringInternals.metrics(node.admin.monitoring());
  }

  public static boolean isFenced(Node node) {
    return node.cluster.isFenced();
  }

  /** Returns a key that follows from the login secret, as generated webhook keys do. */
  public static byte[] derivedKey(Node node) {
    return administration(node).loginSecret().hmac("test");
  }

  public static UUID id(Node node) {
    return administration(node).nodeId();
  }

  public static Store store(Node node) {
    return administration(node).store();
  }

  public static Administration administration(Node node) {
    return node.storage.administration();
  }

  /** Runs an action once for each event loop, on its thread, and returns the number of loops. */
  private static int onEachLoop(Node node, Consumer<RouterLoop> action) {
    Router router = node.listeners.router();
    for (int i = 0; i < router.loops(); i++) {
      RouterLoop loop = router.loop(i);
      node.listeners.transport().executors().get(i).execute(() -> action.accept(loop));
    }
    return router.loops();
  }
}
