/** The HTTP API gateway: it turns requests into WAMP calls, as API specifications describe. */
module io.starling.gateway {
  requires static transitive org.jspecify;
  requires transitive io.starling.router;
  requires transitive io.starling.transport;
  requires transitive io.starling.wamp;
  requires info.picocli;
  requires io.netty.buffer;
  requires io.netty.codec;
  requires io.netty.codec.http;
  requires io.netty.common;
  requires io.netty.transport;
  requires io.starling.cli;
  requires io.starling.documents;
  requires transitive io.starling.administration;
  requires transitive io.starling.kit;
  requires transitive io.starling.security;
  requires transitive io.starling.settings;
  requires org.slf4j;

  exports io.starling.gateway.api;
  exports io.starling.gateway.oauth;
}
