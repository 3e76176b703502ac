/**
 * Bridges realms to other clusters, or to other WAMP routers.
 *
 * <p>Start here: {@link io.starling.bridge.BridgeFeature}.
 */
module io.starling.bridge {
  requires static transitive org.jspecify;
  requires transitive io.starling.administration;
  requires transitive io.starling.kit;
  requires transitive io.starling.router;
  requires transitive io.starling.settings;
  requires info.picocli;
  requires io.netty.handler;
  requires io.netty.transport;
  requires io.starling.cli;
  requires io.starling.client;
  requires io.starling.documents;
  requires io.starling.security;
  requires io.starling.transport;
  requires io.starling.wamp;
  requires org.slf4j;

  exports io.starling.bridge;
}
