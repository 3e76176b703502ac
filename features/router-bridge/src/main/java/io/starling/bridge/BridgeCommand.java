package io.starling.bridge;

import io.starling.bridge.document.BridgeKind;
import io.starling.cli.AdminOptions;
import io.starling.cli.DocumentCommand;
import io.starling.cli.Terminal;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code starling bridge}. */
@Command(name = "bridge", description = "Manages bridges to other clusters.")
final class BridgeCommand extends DocumentCommand {

  BridgeCommand(Terminal terminal) {
    super(terminal, new BridgeKind());
  }

  @Override
  protected Map<String, String> descriptions() {
    return Map.of(
        "status", "Shows the state and the backlog of each bridge, and why it is down or blocked.",
        "pause", "Disconnects a bridge until it is resumed.",
        "resume", "Reconnects a paused bridge.");
  }

  @Override
  protected List<String> statusColumns() {
    return List.of(
        "bridge",
        "realm",
        "node",
        "state",
        "since",
        "pending",
        "oldest_pending_seconds",
        "rate",
        "lost",
        "skipped",
        "problem",
        "refused");
  }

  @Command(
      name = "skip",
      description = "Drops the refused durable event that blocks a bridge. It is counted as lost.")
  int skip(@Mixin AdminOptions admin, @Parameters(paramLabel = "NAME") String name) {
    return admin.run("bridge.skip", List.of(name));
  }
}
