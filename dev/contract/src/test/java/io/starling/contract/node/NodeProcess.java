package io.starling.contract.node;

import static java.util.stream.Collectors.joining;
import static org.awaitility.Awaitility.await;

import io.starling.testing.PackagedNode;
import io.starling.testing.TierGuard;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A packaged node with 192 MiB of heap, in a process of its own. */
public final class NodeProcess implements AutoCloseable {

  /** The packaged tree to test. Set {@code starling.home} to test another release. */
  public static final Path HOME =
      Path.of(System.getProperty("starling.home", "../../distribution/target/starling"))
          .toAbsolutePath()
          .normalize();

  /** The collector is fixed, so that costs are the same on every machine. */
  private static final String JVM_OPTIONS =
      "-Xmx"
          + System.getProperty("heap", "192m")
          + " -XX:MarkSweepDeadRatio=0 -XX:+UseG1GC"
          + " -XX:TieredStopAtLevel="
          + Integer.getInteger("starling.jit-level", 1);

  private static final Duration SHUTDOWN = Duration.ofMinutes(3);

  private final Path directory;
  private Process process;
  private Map<?, ?> listeners;

  public NodeProcess(Path directory, String configuration, int processors, String... jvmOptions)
      throws IOException {
    this.directory = directory;
    Files.writeString(directory.resolve("starling.yaml"), configuration);
    Files.writeString(
        directory.resolve("jvm-options"),
        "%s %s -XX:ActiveProcessorCount=%d -cp \"%s\" %s"
            .formatted(
                JVM_OPTIONS,
                String.join(" ", jvmOptions),
                processors,
                classPath(),
                Meter.class.getName()));
    start();
  }

  /** Returns the launcher's class path, so that its class cache fits, followed by the meter. */
  private String classPath() throws IOException {
    Path classes = directory.resolve("meter");
    Path copy = classes.resolve(Meter.class.getName().replace('.', '/') + ".class");
    Files.createDirectories(copy.getParent());
    try (InputStream meter = Meter.class.getResourceAsStream("Meter.class");
        Stream<Path> files = Files.list(HOME.resolve("lib"))) {
      Files.copy(meter, copy);
      Stream<String> jars = files.map(Path::toString).filter(it -> it.endsWith(".jar")).sorted();
      return Stream.concat(jars, Stream.of(classes.toString()))
          .collect(joining(File.pathSeparator));
    }
  }

  void start() throws IOException {
    TierGuard.requireTier("a packaged node");
    String launcher = HOME.resolve("bin/starling").toString();
    ProcessBuilder builder =
        new ProcessBuilder(launcher, "start", "--config=starling.yaml")
            .directory(directory.toFile())
            .redirectError(Redirect.appendTo(directory.resolve("log").toFile()));
    builder.environment().put("STARLING_JAVA_OPTS", "@jvm-options");
    PackagedNode node = PackagedNode.start(builder);
    process = node.process();
    listeners = node.awaitListeners();
  }

  void stop() throws InterruptedException {
    process.toHandle().destroy(); // Process.destroy would close the meter's input.
    if (!process.waitFor(SHUTDOWN.toSeconds(), TimeUnit.SECONDS)) {
      throw new AssertionError("the node does not stop:\n" + endOfLog());
    }
  }

  public InetSocketAddress address(String listener) {
    URI address = URI.create("tcp://" + listeners.get(listener));
    return new InetSocketAddress(address.getHost(), address.getPort());
  }

  public URI url(String scheme, String listener, String path) {
    return URI.create(scheme + "://" + listeners.get(listener) + path);
  }

  /** Returns the node's cost since it started. */
  public Cost cost() {
    String[] words = askMeter('\n');
    return new Cost(Long.parseLong(words[1]), Duration.ofNanos(Long.parseLong(words[2])));
  }

  /** Collects the node's garbage, and returns the bytes that remain on its heap. */
  public long liveHeap() {
    return Long.parseLong(askMeter(Meter.LIVE_HEAP)[1]);
  }

  /** Returns the resident memory that no file backs, in bytes. Only on Linux. */
  public long residentBytes() {
    return new Scanner(read("/proc/" + process.pid() + "/status"))
        .findAll("RssAnon:\\s*(\\d+) kB")
        .mapToLong(line -> Long.parseLong(line.group(1)) << 10)
        .sum();
  }

  private synchronized String[] askMeter(char request) {
    try {
      process.getOutputStream().write(request);
      process.getOutputStream().flush();
      for (String line; (line = process.inputReader().readLine()) != null; ) {
        if (line.startsWith(Meter.PREFIX)) {
          return line.split(" ", -1);
        }
      }
    } catch (IOException _) {
      // The node has exited.
    }
    process.onExit().join();
    throw exited();
  }

  /** Waits until the node has done what it can do, or is evidently busy with retries. */
  public void awaitQuiet() {
    Cost[] previous = {cost()};
    int[] samples = {0};
    await()
        .pollDelay(Duration.ofMillis(100))
        .pollInterval(Duration.ofMillis(100))
        .until(
            () -> {
              Cost now = cost();
              Duration busy = now.minus(previous[0]).cpu();
              previous[0] = now;
              return busy.toMillis() < 10 || ++samples[0] == 30;
            });
  }

  /** Returns the size of the files in the data folder. */
  public long storedBytes() {
    return sizeOf(directory.resolve("data").toFile());
  }

  /** Unlike {@code Files.walk}, this tolerates files that the node deletes in the meantime. */
  private static long sizeOf(File file) {
    File[] children = file.listFiles();
    return children == null
        ? file.length()
        : Stream.of(children).mapToLong(NodeProcess::sizeOf).sum();
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  public void assertAlive() {
    if (!process.isAlive()) {
      throw exited();
    }
  }

  private AssertionError exited() {
    int code = process.exitValue();
    String cause = code == 3 ? " (OutOfMemoryError)" : "";
    return new AssertionError("the node exited with " + code + cause + ":\n" + endOfLog());
  }

  public String read(String file) {
    try {
      return Files.readString(directory.resolve(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public String log() {
    return read("log");
  }

  public String endOfLog() {
    List<String> lines = log().lines().filter(line -> !line.contains(" INFO ")).toList();
    return String.join("\n", lines.subList(Math.max(0, lines.size() - 10), lines.size()));
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
