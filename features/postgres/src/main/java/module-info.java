/**
 * Publishes the rows of PostgreSQL outbox tables.
 *
 * <p>Start here: {@link io.starling.postgres.PostgresProvider}.
 */
@SuppressWarnings("requires-automatic") // PostgreSQL's driver has no module descriptor.
module io.starling.postgres {
  requires static transitive org.jspecify;
  requires transitive io.starling.kit;
  requires transitive io.starling.settings;
  requires info.picocli;
  requires io.netty.buffer;
  requires io.starling.administration;
  requires io.starling.cli;
  requires io.starling.documents;
  requires io.starling.router;
  requires io.starling.security;
  requires io.starling.wamp;
  requires java.sql;
  requires org.postgresql.jdbc;
  requires org.slf4j;

  exports io.starling.postgres;
}
