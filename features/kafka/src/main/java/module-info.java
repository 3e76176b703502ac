/**
 * The settings and procedures of the Kafka bridge. Every node loads this module. The module {@code
 * io.starling.kafka}, which uses Kafka's libraries, is loaded only when a connection is configured.
 *
 * <p>Start here: {@link io.starling.kafka.feature.KafkaFeature}.
 */
module io.starling.kafka.feature {
  requires static transitive org.jspecify;
  requires transitive io.starling.administration;
  requires transitive io.starling.kit;
  requires transitive io.starling.router;
  requires transitive io.starling.security;
  requires transitive io.starling.settings;
  requires transitive io.starling.store;
  requires transitive io.starling.wamp;
  requires info.picocli;
  requires io.starling.cli;
  requires org.slf4j;

  exports io.starling.kafka.feature;
}
