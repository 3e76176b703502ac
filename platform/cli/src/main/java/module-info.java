/**
 * The command line and the load generator. Its commands reach a node as clients. Other modules can
 * add commands.
 *
 * <p>Start here: {@link io.starling.cli.launch.CommandLines} and {@link
 * io.starling.cli.launch.CommandSet}.
 */
module io.starling.cli {
  requires static transitive org.jspecify;
  requires transitive info.picocli;
  requires transitive io.starling.client;
  requires transitive io.starling.kit;
  requires transitive io.starling.wamp;
  requires io.starling.administration;
  requires io.starling.documents;
  requires io.starling.settings;
  requires io.starling.store;
  requires org.snakeyaml.engine;

  exports io.starling.cli;
  exports io.starling.cli.launch;

  opens io.starling.cli to
      info.picocli;
  opens io.starling.cli.apply to
      info.picocli;
  opens io.starling.cli.bench to
      info.picocli;
  opens io.starling.cli.events to
      info.picocli;
  opens io.starling.cli.identity to
      info.picocli;
  opens io.starling.cli.launch to
      info.picocli;
  opens io.starling.cli.messaging to
      info.picocli;
  opens io.starling.cli.operations to
      info.picocli;
  opens io.starling.cli.tasks to
      info.picocli;
}
