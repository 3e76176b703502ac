/**
 * Links between the nodes of a cluster, and their route exchange. It connects routers through
 * {@link io.starling.router.port.RemoteRoutes}.
 */
module io.starling.cluster {
  requires static transitive org.jspecify;
  requires transitive io.starling.router;
  requires transitive io.starling.settings;
  requires transitive io.starling.store;
  requires transitive io.starling.transport;
  requires transitive io.starling.wamp;
  requires com.github.benmanes.caffeine;
  requires io.netty.buffer;
  requires io.netty.codec;
  requires io.netty.codec.dns;
  requires io.netty.common;
  requires io.netty.handler;
  requires io.netty.resolver.dns;
  requires io.netty.transport;
  requires org.slf4j;

  exports io.starling.cluster;
  exports io.starling.cluster.durable;
  exports io.starling.cluster.port;
  exports io.starling.cluster.wire;
}
