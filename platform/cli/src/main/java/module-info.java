/**
 * The command line and the load generator. Its commands reach a node as clients. Other modules can
 * add commands.
 *
 * <p>Start here: {@link io.starling.cli.CommandLines} and {@link io.starling.cli.CommandSet}.
 */
module io.starling.cli {
  requires static transitive org.jspecify;
  requires transitive info.picocli;
  requires transitive io.starling.client;
  requires transitive io.starling.kit;
  requires transitive io.starling.wamp;
  requires HdrHistogram;
  requires io.starling.administration;
  requires io.starling.documents;
  requires io.starling.settings;
  requires io.starling.store;
  requires org.snakeyaml.engine;

  exports io.starling.cli;

  opens io.starling.cli to
      info.picocli;
}
