package io.starling.node.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.cli.Terminal;
import io.starling.cli.launch.CommandLines;
import io.starling.cli.launch.CommandSet;
import io.starling.cli.testing.CommandRun;
import io.starling.node.cli.InstalledCommands;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Runs {@code starling} in this process, with the commands of the features on the class path. */
public final class Commands {

  private Commands() {}

  public static CommandRun run(String... line) {
    return CommandRun.of(InstalledCommands.SET, line);
  }

  /** Returns the exit code, a space, and all output. */
  public static String offline(String... line) {
    return offline(InstalledCommands.SET, line);
  }

  private static String offline(CommandSet commands, String... line) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream both = new PrintStream(output, true, UTF_8);
    int code = CommandLines.run(commands, new Terminal(both, both, false), line);
    return code + " " + output.toString(UTF_8);
  }

  /** Logs in with the bootstrap token of a node that was started in {@code directory}. */
  public static String on(TestNode node, Path directory, String... line) {
    return on(InstalledCommands.SET, node, directory, line);
  }

  public static String on(CommandSet commands, TestNode node, Path directory, String... line) {
    String url = "ws://" + node.node().listeners().get("admin-http").getFirst() + "/ws";
    Stream<String> login =
        Stream.of("--url", url, "--data-dir", directory.resolve("data").toString());
    return offline(commands, Stream.concat(Stream.of(line), login).toArray(String[]::new));
  }
}
