package io.starling.distribution.cli;

import io.starling.bridge.BridgeFeature;
import io.starling.cli.AdminOptions;
import io.starling.cli.DocumentCheck;
import io.starling.cli.Documents;
import io.starling.cli.Terminal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling bridge}. */
@Command(name = "bridge", description = "Manages bridges to other clusters.")
final class BridgeCommand {

  private final Terminal terminal;

  BridgeCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Command(name = "load", description = "Creates or replaces a bridge from a file.")
  int load(
      @Mixin AdminOptions admin,
      @Option(names = "--strict", description = "Treats warnings as errors.") boolean strict,
      @Option(
              names = "--force",
              description = "Applies an edit even if it discards waiting durable events.")
          boolean force,
      @Parameters(paramLabel = "FILE") Path file) {
    Map<String, Object> options =
        force ? Map.of("strict", strict, "force", true) : Map.of("strict", strict);
    return admin.run("bridge.load", List.of(Documents.read(file)), options);
  }

  @Command(
      name = "check",
      description = "Validates a bridge file and prints all errors. Needs no running node.")
  int check(@Mixin DocumentCheck check) {
    return check.run(terminal, BridgeFeature::check);
  }

  @Command(name = "list", description = "Lists the bridges. Add --json for the full documents.")
  int list(@Mixin AdminOptions admin) {
    return admin.run("bridge.list", List.of(), "name", "urls");
  }

  @Command(name = "get", description = "Prints a bridge's document, with secrets hidden.")
  int get(@Mixin AdminOptions admin, @Parameters(paramLabel = "NAME") String name) {
    return admin.run("bridge.get", List.of(name));
  }

  @Command(
      name = "delete",
      description = "Deletes a bridge, including its positions in durable topics.")
  int delete(
      @Mixin AdminOptions admin,
      @Option(names = "--force", description = "Deletes it even if durable events are waiting.")
          boolean force,
      @Parameters(paramLabel = "NAME") String name) {
    return admin.run("bridge.delete", List.of(name), force ? Map.of("force", true) : Map.of());
  }

  @Command(
      name = "status",
      description = "Shows the state of each bridge, and why it is down or blocked.")
  int status(@Mixin AdminOptions admin) {
    return admin.run(
        "bridge.status",
        List.of(),
        "bridge",
        "realm",
        "node",
        "state",
        "since",
        "pending",
        "oldest_pending_seconds",
        "rate",
        "lost",
        "problem",
        "refused");
  }

  @Command(name = "pause", description = "Disconnects a bridge until it is resumed.")
  int pause(@Mixin AdminOptions admin, @Parameters(paramLabel = "NAME") String name) {
    return admin.run("bridge.pause", List.of(name));
  }

  @Command(name = "resume", description = "Reconnects a paused bridge.")
  int resume(@Mixin AdminOptions admin, @Parameters(paramLabel = "NAME") String name) {
    return admin.run("bridge.resume", List.of(name));
  }

  @Command(
      name = "skip",
      description = "Drops the refused durable event that blocks a bridge. It is counted as lost.")
  int skip(@Mixin AdminOptions admin, @Parameters(paramLabel = "NAME") String name) {
    return admin.run("bridge.skip", List.of(name));
  }
}
