/**
 * Connects Kafka topics to WAMP realms. A node loads this module, with Kafka's client library, only
 * if a Kafka connection is configured.
 *
 * <p>Start here: {@link io.starling.kafka.KafkaBridge}.
 */
module io.starling.kafka {
  requires static transitive org.jspecify;
  requires transitive io.starling.router;
  requires transitive io.starling.administration;
  requires transitive io.starling.kit;
  requires transitive io.starling.kafka.feature;
  requires transitive io.starling.security;
  requires transitive io.starling.wamp;
  requires io.starling.documents;
  requires io.starling.settings;
  requires io.starling.store;
  requires org.slf4j;

  exports io.starling.kafka;
}
