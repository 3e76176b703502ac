/**
 * Serves GraphQL: queries and mutations are calls, and subscriptions are topics.
 *
 * <p>Start here: {@link io.starling.graphql.GraphqlProvider}.
 */
@SuppressWarnings("requires-automatic") // graphql-java has no module descriptor.
module io.starling.graphql {
  requires static transitive org.jspecify;
  requires transitive io.starling.kit;
  requires transitive io.starling.settings;
  requires com.github.benmanes.caffeine;
  requires com.graphqljava;
  requires info.picocli;
  requires io.netty.buffer;
  requires io.netty.codec.http;
  requires io.netty.common;
  requires io.netty.transport;
  requires io.starling.administration;
  requires io.starling.cli;
  requires io.starling.client;
  requires io.starling.documents;
  requires io.starling.router;
  requires io.starling.security;
  requires io.starling.transport;
  requires io.starling.wamp;
  requires org.slf4j;

  exports io.starling.graphql;
}
