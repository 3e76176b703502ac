package io.starling.example;

import io.starling.cli.DocumentCommand;
import io.starling.cli.Terminal;
import picocli.CommandLine.Command;

/** {@code starling heartbeat}, with the standard subcommands of a document kind. */
@Command(name = "heartbeat", description = "Manages heartbeats.")
final class HeartbeatCommand extends DocumentCommand {

  HeartbeatCommand(Terminal terminal) {
    super(terminal, new HeartbeatKind());
  }
}
