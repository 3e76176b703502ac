/**
 * Realms, sessions, dealer, broker and meta API as a state machine. It has no sockets, clock or
 * threads: the time is an argument, and effects are queued as outputs that the event loop performs.
 */
module io.starling.router {
  requires static transitive org.jspecify;
  requires transitive io.starling.settings;
  requires transitive io.starling.wamp;
  requires transitive org.slf4j;
  requires io.netty.common;
  requires org.jctools.core.jdk11;

  exports io.starling.router;
  exports io.starling.router.diagnostics.traffic;
  exports io.starling.router.heap;
  exports io.starling.router.history.api;
  exports io.starling.router.loop;
  exports io.starling.router.memory;
  exports io.starling.router.policy;
  exports io.starling.router.port;
  exports io.starling.router.quota;
  exports io.starling.router.routing;
  exports io.starling.router.session;
}
