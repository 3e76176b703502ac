package io.starling.node;

import io.starling.cluster.ClusterNode;
import io.starling.cluster.durable.Replicator;
import io.starling.cluster.port.MemberListener;
import io.starling.cluster.port.NodeIdentity;
import io.starling.cluster.port.OwnGeneration;
import io.starling.node.config.Configuration;
import io.starling.node.host.MemberFile;
import io.starling.node.host.NodeException;
import io.starling.node.monitoring.ClusterConditions;
import io.starling.router.Router;
import io.starling.security.authentication.Lockouts;
import io.starling.security.authentication.LoginSecret;
import io.starling.transport.NettyTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** What the configuration means to the cluster; apart, so that a node alone does not load it. */
final class ClusterWiring {
  private ClusterWiring() {}

  /** Returns the node's part in the cluster that the configuration names; it has no socket yet. */
  static ClusterNode create(
      Configuration configuration,
      Administration kept,
      Path data,
      OwnGeneration generation,
      Lockouts lockouts,
      MemberListener listener,
      String version) {
    Replicator replicator = new Replicator(kept.store());
    lockouts.tell(replicator::notice, replicator::noticeSoon);
    replicator.onNotice(notice -> lockouts.hear(notice, System.nanoTime()));
    ClusterNode node =
        ClusterNode.create(
            configuration.cluster(),
            List.of(Wiring.tcpAddresses(Objects.requireNonNull(configuration.clusterListener()))),
            new NodeIdentity(
                configuration.node().name(),
                kept.nodeId(),
                kept.starts(),
                version,
                Objects.requireNonNullElse(configuration.cluster().zone(), "")),
            MemberFile.in(data),
            generation,
            listener,
            replicator);
    LoginSecret secret = kept.loginSecret();
    // An administrator's session must not commit a waiting node to a key of its own.
    node.keepIdsTo(() -> secret.isStored() ? secret.hmac("ids") : new byte[0]);
    return node;
  }

  /** Opens the cluster listener, and lets administrative changes wait for other nodes. */
  static void start(
      ClusterNode node, Router router, NettyTransport transport, Administration administration) {
    try {
      node.start(router, transport);
    } catch (IOException e) {
      throw new NodeException("listener cluster: " + e.getMessage(), e);
    }
    administration.procedures().awaitHolders(node::awaitHolders);
    administration.procedures().nameAbsentNodes(() -> ClusterConditions.absent(node));
  }
}
