package io.starling.distribution.cli;

import io.starling.cli.CommandFailure;
import io.starling.cli.ExitCode;
import io.starling.cli.Terminal;
import io.starling.distribution.cache.ClassCaches;
import io.starling.distribution.cache.ClassCaches.Kind;
import io.starling.distribution.cache.ClassCaches.Training;
import io.starling.kit.CodeLocation;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code starling cache}. */
@Command(
    name = "cache",
    description =
        "Creates this installation's class caches. They make nodes and commands start"
            + " faster. Runs a temporary node on loopback for a few seconds.")
final class CacheCommand implements Callable<Integer> {
  private final Terminal terminal;

  @Option(
      names = "--node-only",
      description = "Creates only the node's cache, and none for the other commands.")
  private boolean nodeOnly;

  @Option(
      names = "--full",
      description =
          "Trains for a few minutes, with two nodes. New nodes then need less CPU time for their"
              + " first clients.")
  private boolean full;

  @Option(
      names = "--node-options",
      paramLabel = "OPTIONS",
      description =
          "The node's JVM options. Pass them if they set the heap size or the garbage"
              + " collector.")
  private String nodeOptions = "";

  CacheCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws InterruptedException {
    Path home = CodeLocation.of(CacheCommand.class).resolve("../..").normalize();
    Set<Kind> kinds = nodeOnly ? EnumSet.of(Kind.NODE) : EnumSet.allOf(Kind.class);
    Training training = full ? Training.FULL : Training.QUICK;
    try {
      for (Path cache : new ClassCaches(home).create(kinds, training, nodeOptions)) {
        terminal.print("Created " + cache);
      }
      return ExitCode.DONE;
    } catch (AccessDeniedException e) {
      throw new CommandFailure("starling: no permission to write to " + e.getFile());
    } catch (IOException e) {
      throw new CommandFailure("starling: cannot create the class caches: " + e.getMessage());
    }
  }
}
