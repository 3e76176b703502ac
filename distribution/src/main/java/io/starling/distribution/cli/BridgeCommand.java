package io.starling.distribution.cli;

import io.starling.bridge.BridgeFeature;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling bridge}. */
@Command(name = "bridge", description = "Loads and checks bridges to other clusters.")
final class BridgeCommand {

  private final Terminal terminal;

  BridgeCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Command(name = "load", description = "Opens the bridge that a file describes.")
  int load(
      @Mixin AdminOptions admin,
      @Option(names = "--strict", description = "Takes unknown keys for errors.") boolean strict,
      @Parameters(paramLabel = "FILE") Path file) {
    return admin.run("bridge.load", List.of(Documents.read(file)), Map.of("strict", strict));
  }

  @Command(
      name = "check",
      description = "Says without a node whether a file with a bridge is right, or all faults.")
  int check(@Mixin DocumentCheck check) {
    return check.run(terminal, BridgeFeature::check);
  }

  @Command(name = "list", description = "Lists the bridges; with --json in full.")
  int list(@Mixin AdminOptions admin) {
    return admin.run("bridge.list", List.of(), "name", "urls");
  }

  @Command(name = "get", description = "Prints a bridge as it was loaded, without secrets.")
  int get(@Mixin AdminOptions admin, @Parameters(paramLabel = "NAME") String name) {
    return admin.run("bridge.get", List.of(name));
  }

  @Command(name = "delete", description = "Closes a bridge for ever.")
  int delete(@Mixin AdminOptions admin, @Parameters(paramLabel = "NAME") String name) {
    return admin.run("bridge.delete", List.of(name));
  }

  @Command(name = "status", description = "Shows which bridges are open, and why others are not.")
  int status(@Mixin AdminOptions admin) {
    return admin.run(
        "bridge.status",
        List.of(),
        "bridge",
        "realm",
        "node",
        "state",
        "since",
        "waits",
        "problem",
        "refused");
  }

  @Command(name = "pause", description = "Closes a bridge until it is resumed.")
  int pause(@Mixin AdminOptions admin, @Parameters(paramLabel = "NAME") String name) {
    return admin.run("bridge.pause", List.of(name));
  }

  @Command(name = "resume", description = "Opens a bridge that was paused.")
  int resume(@Mixin AdminOptions admin, @Parameters(paramLabel = "NAME") String name) {
    return admin.run("bridge.resume", List.of(name));
  }
}
