package io.starling.node;

import io.starling.cluster.ClusterNode;
import io.starling.kit.Feature;
import io.starling.node.config.Configuration;
import io.starling.node.data.Readiness;
import io.starling.router.Router;
import io.starling.transport.NettyTransport;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a node that serve clients. Monitoring, the admin endpoint and the drain work on
 * them.
 *
 * @param configuration without the realms, which belong to the {@link Administration}
 * @param version of this software
 * @param data the data directory
 * @param cluster null if the node runs alone
 */
record NodeParts(
    Configuration configuration,
    String version,
    Path data,
    Readiness readiness,
    Administration administration,
    Logins logins,
    Feature features,
    ClusterData storedData,
    @Nullable ClusterNode cluster,
    Router router,
    NettyTransport transport,
    OpenListeners listeners) {

  /** Returns the node's name. */
  String name() {
    return configuration.node().name();
  }
}
