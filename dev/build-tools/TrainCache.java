import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Makes the caches of loaded classes that the packaged node and the commands of the client start
 * with (JEP 514): {@code TrainCache TREE make|skip}. It runs the node once, on free ports of
 * loopback, shows it a few clients and stops it; the JVM writes the cache when it ends. One of the
 * clients runs a few commands for the other cache.
 *
 * <p>All start without a cache as well, only later. So whatever goes wrong here is told and does
 * not fail the build. Caches that are newer than all that they were made from are kept; with {@code
 * skip} older ones are deleted and none is made.
 */
final class TrainCache {

  private static final int READY_SECONDS = 60;
  private static final int CLIENT_SECONDS = 30;
  private static final int END_SECONDS = 120;
  private static final Pattern ADDRESS = Pattern.compile("\"([a-z-]+)\":\"(127[.0-9:]+)\"");

  private final Path tree;
  private final Path nodeCache;
  private final Path clientCache;
  private final Path work;

  private TrainCache(Path tree, Path work) {
    this.tree = tree;
    this.nodeCache = tree.resolve("lib/node.aot");
    this.clientCache = tree.resolve("lib/client.aot");
    this.work = work;
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    Path tree = Path.of(args[0]).toAbsolutePath();
    Path work = Files.createTempDirectory("starling-train");
    TrainCache training = new TrainCache(tree, work);
    try {
      if (isNewest(training.nodeCache, tree) && isNewest(training.clientCache, tree)) {
        return;
      }
      training.deleteCaches();
      if (!args[1].equals("skip")) {
        training.train();
      }
    } catch (IOException | UncheckedIOException failed) {
      training.deleteCaches();
      System.err.println("No AOT cache was made, so all will start slower: " + failed);
    } finally {
      delete(work);
    }
  }

  private void deleteCaches() throws IOException {
    Files.deleteIfExists(nodeCache);
    Files.deleteIfExists(clientCache);
  }

  private static boolean isNewest(Path cache, Path tree) throws IOException {
    if (!Files.exists(cache)) {
      return false;
    }
    FileTime made = Files.getLastModifiedTime(cache);
    List<Path> sources =
        new ArrayList<>(
            List.of(tree.resolve("bin/starling"), tree.resolve("runtime").resolve("release")));
    try (Stream<Path> jars = Files.list(tree.resolve("lib"))) {
      jars.filter(file -> file.toString().endsWith(".jar")).forEach(sources::add);
    }
    for (Path source : sources) {
      if (!Files.exists(source) || Files.getLastModifiedTime(source).compareTo(made) > 0) {
        return false;
      }
    }
    return true;
  }

  private void train() throws IOException, InterruptedException {
    Path ready = work.resolve("ready.json");
    Path log = work.resolve("node.log");
    List<String> command =
        new ArrayList<>(List.of("start", "--data-dir", "" + work.resolve("data")));
    command.addAll(List.of("--ready-file", "" + ready));
    for (String listener : List.of("http", "admin-http", "raw-tcp", "cluster")) {
      command.addAll(List.of("--set", "listeners." + listener + ".bind=127.0.0.1:0"));
    }
    // A cluster of one, for which most classes of TLS are loaded too.
    command.addAll(List.of("--set", "cluster.name=training"));
    command.addAll(List.of("--set", "cluster.secret=of a node that lives for seconds"));
    ProcessBuilder builder = starling(command, log);
    // Profiles of a node that only starts would have the methods of its start compiled in full,
    // which
    // takes 10 MB of memory and gains nothing.
    builder
        .environment()
        .put(
            "STARLING_JAVA_OPTS",
            "-XX:+UnlockDiagnosticVMOptions -XX:-AOTRecordTraining -XX:AOTCacheOutput="
                + nodeCache);
    Process node = builder.start();
    try {
      String listeners = awaitReady(node, ready, log);
      client("rs://" + address(listeners, "raw-tcp"));
      client("ws://" + address(listeners, "http") + "/ws");
      commands("ws://" + address(listeners, "http") + "/ws");
      read("http://" + address(listeners, "admin-http") + "/ready");
      read("http://" + address(listeners, "admin-http") + "/metrics");
      node.destroy();
      if (!node.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
        throw new IOException("the node did not end in " + END_SECONDS + " s");
      }
    } finally {
      node.destroyForcibly();
    }
    requireWritten(nodeCache, log);
  }

  private static void requireWritten(Path cache, Path log) throws IOException {
    if (!Files.exists(cache)) {
      throw new IOException("there is no " + cache + "\n" + Files.readString(log));
    }
  }

  private ProcessBuilder starling(List<String> arguments, Path output) {
    List<String> command = new ArrayList<>(List.of("" + tree.resolve("bin/starling")));
    command.addAll(arguments);
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(work.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("STARLING"));
    return builder;
  }

  private static String awaitReady(Process node, Path ready, Path log)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(READY_SECONDS);
    while (!Files.exists(ready)) {
      if (node.waitFor(20, TimeUnit.MILLISECONDS) || System.nanoTime() - deadline > 0) {
        throw new IOException("the node did not get ready\n" + Files.readString(log));
      }
    }
    return Files.readString(ready);
  }

  private static String address(String listeners, String name) throws IOException {
    for (Matcher found = ADDRESS.matcher(listeners); found.find(); ) {
      if (found.group(1).equals(name)) {
        return found.group(2);
      }
    }
    throw new IOException("no listener " + name + " in " + listeners);
  }

  /** Joins, publishes and leaves: most of what the first real client will need. */
  private void client(String url) throws IOException, InterruptedException {
    Path log = work.resolve("client.log");
    Process client =
        starling(
                List.of("publish", "--url", url, "--realm", "realm1", "--acknowledge", "a.b", "1"),
                log)
            .start();
    boolean ended = client.waitFor(CLIENT_SECONDS, TimeUnit.SECONDS);
    client.destroyForcibly();
    if (!ended || client.exitValue() != 0) {
      throw new IOException("a client of " + url + " failed\n" + Files.readString(log));
    }
  }

  /** Runs what people run, in one process, which writes the cache of the client. */
  private void commands(String url) throws IOException, InterruptedException {
    String place = " --url " + url;
    String administrator = place + " --data-dir '" + work.resolve("data") + "'";
    Path script =
        Files.writeString(
            work.resolve("commands"),
            String.join(
                "\n",
                "version",
                "publish a.b 1 --acknowledge" + place,
                "call wamp.session.count" + place,
                "realm list" + administrator,
                "user list starling.master --json" + administrator,
                ""));
    Path log = work.resolve("commands.log");
    ProcessBuilder builder = starling(List.of("-"), log).redirectInput(script.toFile());
    builder
        .environment()
        .put("STARLING_JAVA_OPTS", "-XX:+UseSerialGC -XX:AOTCacheOutput=" + clientCache);
    Process client = builder.start();
    boolean ended = client.waitFor(END_SECONDS, TimeUnit.SECONDS);
    client.destroyForcibly();
    if (!ended || client.exitValue() != 0) {
      throw new IOException("the commands failed\n" + Files.readString(log));
    }
    requireWritten(clientCache, log);
  }

  private static void read(String url) throws IOException {
    URLConnection connection = URI.create(url).toURL().openConnection();
    connection.setConnectTimeout((int) TimeUnit.SECONDS.toMillis(CLIENT_SECONDS));
    connection.setReadTimeout((int) TimeUnit.SECONDS.toMillis(CLIENT_SECONDS));
    try (InputStream body = connection.getInputStream()) {
      body.readAllBytes();
    }
  }

  private static void delete(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
