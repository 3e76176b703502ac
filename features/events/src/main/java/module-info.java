/**
 * Events on disk: the retained ones, the histories that outlive the node, and those who are called
 * with their events.
 *
 * <p>Start here: {@link io.starling.events.EventFeature}, {@link
 * io.starling.events.consumer.ConsumerFeature}.
 */
module io.starling.events {
  requires static transitive org.jspecify;
  requires transitive io.starling.administration;
  requires transitive io.starling.kit;
  requires transitive io.starling.router;
  requires transitive io.starling.settings;
  requires transitive io.starling.wamp;
  requires io.netty.buffer;
  requires io.starling.cluster;
  requires io.starling.documents;
  requires io.starling.security;
  requires transitive io.starling.store;
  requires org.slf4j;
  requires roaringbitmap;

  exports io.starling.events;
  exports io.starling.events.consumer;
  exports io.starling.events.provider;
}
