package io.starling.distribution;

import io.starling.testing.PackagedNode;
import io.starling.testing.TierGuard;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The packaged {@code starling} command as a process of its own, with its output in files. */
final class PackagedCommand implements AutoCloseable {
  private static final Path LAUNCHER =
      Path.of(System.getProperty("starling.tree"), "bin", "starling");
  private static final int SECONDS_MAX = 60;

  private final Process process;
  private final Path out;
  private final Path err;

  /** Null unless the command is {@code start}. */
  private final PackagedNode node;

  private PackagedCommand(ProcessBuilder builder, Path out, Path err) throws IOException {
    builder.redirectOutput(out.toFile()).redirectError(err.toFile());
    node = builder.command().indexOf("start") == 1 ? PackagedNode.start(builder) : null;
    process = node == null ? builder.start() : node.process();
    process.getOutputStream().close();
    this.out = out;
    this.err = err;
  }

  /** Starts the command in a directory, which is its user's home as well. */
  static PackagedCommand start(Path directory, String... arguments) throws IOException {
    return start(LAUNCHER, directory, arguments);
  }

  /** Starts the command by another path to its launcher. */
  static PackagedCommand start(Path launcher, Path directory, String... arguments)
      throws IOException {
    return start(launcher, directory, "", List.of(arguments));
  }

  /** Starts a node with a maximum heap size, such as {@code 64m}. */
  static PackagedCommand startWithHeap(String size, Path directory, String... arguments)
      throws IOException {
    return start(LAUNCHER, directory, " -Xmx" + size, List.of(arguments));
  }

  private static PackagedCommand start(
      Path launcher, Path directory, String nodeOptions, List<String> arguments)
      throws IOException {
    TierGuard.requireTier("the packaged command");
    Path out = Files.createTempFile(directory, "out", ".txt");
    Path err = Files.createTempFile(directory, "err", ".txt");
    List<String> line = new ArrayList<>();
    line.add(launcher.toAbsolutePath().toString());
    line.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(line);
    builder.environment().keySet().removeIf(name -> name.startsWith("STARLING"));
    if (line.contains("start")) { // These nodes exit before the optimizing JIT pays off.
      builder
          .environment()
          .put(
              "STARLING_JAVA_OPTS",
              "-XX:TieredStopAtLevel=1 -XX:ActiveProcessorCount=4" + nodeOptions);
    }
    builder.environment().put("HOME", directory.toString());
    builder.environment().put("LC_ALL", "C"); // As cron, systemd and containers have it.
    return new PackagedCommand(builder.directory(directory.toFile()), out, err);
  }

  Map<String, String> awaitListeners() {
    return node.awaitListeners();
  }

  Path readyFile() {
    return node.readyFile();
  }

  /** The packaged launcher. */
  static Path launcher() {
    return LAUNCHER;
  }

  /** Waits for the end and returns the exit code. */
  int exitCode() throws InterruptedException {
    if (!process.waitFor(SECONDS_MAX, TimeUnit.SECONDS)) {
      throw new AssertionError("the command still runs: " + output() + errors());
    }
    return process.exitValue();
  }

  /** Waits for the end, but no longer; returns whether it came. */
  boolean endsWithin(long most, TimeUnit unit) throws InterruptedException {
    return process.waitFor(most, unit);
  }

  boolean isRunning() {
    return process.isAlive();
  }

  long pid() {
    return process.pid();
  }

  /** Sends SIGTERM. */
  void terminate() {
    process.destroy();
  }

  /** Sends SIGSTOP: the process stands still, and nobody is told. */
  void freeze() throws IOException, InterruptedException {
    signal("STOP");
  }

  /** Sends SIGCONT: the process goes on. */
  void thaw() throws IOException, InterruptedException {
    signal("CONT");
  }

  /** Uses the shell's built-in command, because a minimal system has no program {@code kill}. */
  private void signal(String name) throws IOException, InterruptedException {
    int code = new ProcessBuilder("sh", "-c", "kill -" + name + " " + pid()).start().waitFor();
    if (code != 0) {
      throw new AssertionError("kill -" + name + " ended with " + code);
    }
  }

  String output() {
    return read(out);
  }

  String errors() {
    return read(err);
  }

  private static String read(Path file) {
    try {
      return Files.readString(file, StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** Sends SIGKILL. */
  void kill() {
    process.destroyForcibly();
  }

  @Override
  public void close() {
    kill();
  }
}
