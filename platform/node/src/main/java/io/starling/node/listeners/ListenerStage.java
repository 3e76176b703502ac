package io.starling.node.listeners;

import io.starling.cluster.ClusterNode;
import io.starling.kit.Extensions;
import io.starling.kit.Feature;
import io.starling.node.cluster.ClusterStage;
import io.starling.node.config.Configuration;
import io.starling.node.config.EffectiveConfiguration;
import io.starling.node.config.ListenerSettings;
import io.starling.node.features.FeatureStage;
import io.starling.node.features.OperatorFeed;
import io.starling.node.host.CloseStack;
import io.starling.node.host.NodeException;
import io.starling.node.monitoring.ClusterConditions;
import io.starling.node.storage.Administration;
import io.starling.node.storage.Logins;
import io.starling.node.storage.StorageStage;
import io.starling.router.Router;
import io.starling.router.history.api.HistoryStorage;
import io.starling.router.policy.CallPolicies;
import io.starling.router.port.Descriptions;
import io.starling.router.port.Limits;
import io.starling.router.port.Ports;
import io.starling.router.port.RemoteRoutes;
import io.starling.router.port.Tracer;
import io.starling.security.authentication.CookieLogins;
import io.starling.security.authorization.DirectoryAuthorizer;
import io.starling.security.authorization.ProtectedProcedures;
import io.starling.transport.NettyTransport;
import java.io.IOException;
import java.time.Duration;

/** The fourth stage of a node: the router, its event loops, and the listeners that lead to it. */
public record ListenerStage(Router router, NettyTransport transport, OpenListeners sockets) {

  /** Starts the event loops. No listener is open yet. */
  public static ListenerStage open(
      EffectiveConfiguration effective,
      StorageStage storage,
      ClusterStage cluster,
      FeatureStage features,
      String version,
      CloseStack stack) {
    Configuration configuration = storage.configuration();
    Limits limits = configuration.limits().ofRouter();
    int loops = configuration.transport().loops();
    DirectoryAuthorizer authorizer =
        new DirectoryAuthorizer(
            storage.administration().directory(),
            features.all().extensions().get(ProtectedProcedures.class, ProtectedProcedures.NONE));
    Router router =
        new Router(
            limits,
            ports(storage, cluster, features.all(), authorizer),
            Router.Randomness.secure(),
            loops == 0 ? defaultLoops(Runtime.getRuntime().availableProcessors()) : loops,
            System.nanoTime());
    authorizer.onDecidingChange(router::rightsChanged);
    connect(router, storage, features);

    NettyTransport transport = NettyTransport.start(router, limits, Wiring.transport(effective));
    stack.push(
        CloseStack.Layer.TRANSPORT,
        () -> transport.close(Duration.ZERO, configuration.limits().parting()));
    features.context().transport().complete(transport);

    OpenListeners sockets =
        new OpenListeners(
            configuration, transport, features.all(), cluster.gate(), storage.path(), version);
    features.readiness().follow(features.facts(), sockets::isNodeSuspended);
    return new ListenerStage(router, transport, sockets);
  }

  private static Ports ports(
      StorageStage storage,
      ClusterStage cluster,
      Feature features,
      DirectoryAuthorizer authorizer) {
    Administration administration = storage.administration();
    Logins logins = storage.logins();
    administration.procedures().explain(authorizer);
    return new Ports(
        administration.directory(),
        cluster.gate().guard(logins.port(), administration.masterRealm(), logins.origin()),
        authorizer,
        administration.procedures().and(features.services()),
        cluster.node() == null ? RemoteRoutes.NONE : cluster.node().routes(),
        features.outlet(),
        features.extensions().get(Descriptions.class, Descriptions.NONE),
        administration.values(),
        features.extensions().get(Tracer.class, Tracer.NONE),
        features.extensions().get(CallPolicies.class, new CallPolicies()));
  }

  private static void connect(Router router, StorageStage storage, FeatureStage features) {
    Administration administration = storage.administration();
    Extensions extensions = features.all().extensions();
    OperatorFeed feed = features.context().operatorEvents();
    router.keepHistories(extensions.get(HistoryStorage.class, HistoryStorage.NONE));
    router.keepIdsTo(administration.loginSecret().hmac("ids"));
    feed.publishWith(
        (topic, event) -> router.client().publish(administration.masterRealm(), topic, event));
    router.reportTo(feed);
    storage.logins().authenticator().reportTo(feed);
    administration.follow(router);
    administration.procedures().findCalleesWith(router::isRegistered);
    router.logSlowCalls(storage.configuration().log().slowCalls());
    router.measure(storage.configuration().metrics().procedures());
    storage.logins().serve(router, extensions.get(CookieLogins.class, CookieLogins.NONE));
  }

  /**
   * Returns all processors but one, which is left for the kernel's networking, the JIT compiler and
   * the garbage collector. Two processors get one loop. Messages then never switch threads, which
   * costs a third less than with two loops.
   */
  private static int defaultLoops(int processors) {
    return Math.clamp(processors - 1, 1, Router.LOOPS_MAX);
  }

  /** Opens the cluster listener, and lets administrative changes wait for other nodes. */
  public void openCluster(ClusterNode node, Administration administration) {
    try {
      node.start(router, transport);
    } catch (IOException e) {
      throw new NodeException("listener cluster: " + e.getMessage(), e);
    }
    administration.procedures().awaitHolders(node::awaitHolders);
    administration.procedures().nameAbsentNodes(() -> ClusterConditions.absent(node));
    sockets.opened(ListenerSettings.Type.CLUSTER.toString(), node.addresses());
  }
}
