/** An example feature: heartbeats that one node of the cluster publishes. */
module io.starling.example {
  requires static transitive org.jspecify;
  requires transitive io.starling.kit;
  requires transitive io.starling.settings;
  requires info.picocli;
  requires io.netty.common;
  requires io.netty.transport;
  requires io.starling.administration;
  requires io.starling.cli;
  requires io.starling.router;
  requires io.starling.security;
  requires io.starling.wamp;

  exports io.starling.example;
}
