package io.starling.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.starling.client.ClientConfig;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The installed Starling as a process, with free loopback ports and temporary data. Unlike {@link
 * StarlingTest}, it has all features, such as logins, histories and tasks, and works on Java 21.
 *
 * {@snippet :
 * try (StarlingProcess node = StarlingProcess.builder().realmFile(Path.of("realm.yaml")).start()) {
 *   WampClient ada = node.connect("shop", Authentication.password("ada", "open sesame"));
 * }
 * }
 *
 * <p>It can be used from any thread. It is killed at the latest when this JVM shuts down.
 */
public final class StarlingProcess implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final String READY_FILE = "ready.json";
  private static final String LOG_FILE = "node.log";
  private static final String JAVA_OPTIONS = "STARLING_JAVA_OPTS";
  private static final String CONFIGURATION =
      """
      listeners:
        http: {bind: '127.0.0.1:0'}
        admin-http: {bind: '127.0.0.1:0'}
        raw-tcp: {bind: '127.0.0.1:0'}
      """;

  /** The options of a node. */
  public static final class Builder {
    private final List<Path> realmFiles = new ArrayList<>();
    private final List<String> options = new ArrayList<>();
    private String program = "starling";

    private Builder() {}

    /** Sets Starling's folder. The default is {@code STARLING_HOME}, or else the {@code PATH}. */
    public Builder home(Path folder) {
      program = folder.toAbsolutePath().resolve("bin/starling").toString();
      return this;
    }

    /**
     * Adds a file for {@code starling apply}. Files are applied in order. Without any, the node has
     * the open realm {@code realm1}.
     */
    public Builder realmFile(Path file) {
      realmFiles.add(file.toAbsolutePath());
      return this;
    }

    /** Sets a key of the node's configuration, as {@code starling start --set} does. */
    public Builder set(String key, String value) {
      options.add("--set=" + key + "=" + value);
      return this;
    }

    /**
     * Starts the node, and waits until it serves its realms.
     *
     * @throws IllegalStateException with Starling's output, if it cannot start or refuses a file
     */
    public StarlingProcess start() {
      StarlingProcess node = new StarlingProcess(program);
      try {
        node.start(this);
        return node;
      } catch (RuntimeException e) {
        node.close();
        throw e;
      }
    }
  }

  private final String program;
  private final Path directory = unchecked(() -> Files.createTempDirectory("starling-test-"));
  private final List<Process> processes = new CopyOnWriteArrayList<>();
  private final List<WampClient> clients = new CopyOnWriteArrayList<>();
  private final Thread shutdownHook = new Thread(this::destroy, "starling-process-cleanup");

  private StarlingProcess(String program) {
    this.program = program;
  }

  /** Returns a builder with the default options. */
  public static Builder builder() {
    String home = System.getenv("STARLING_HOME");
    return home == null || home.isEmpty() ? new Builder() : new Builder().home(Path.of(home));
  }

  private void start(Builder builder) {
    Runtime.getRuntime().addShutdownHook(shutdownHook);
    String realms =
        builder.realmFiles.isEmpty() ? "[{uri: realm1, security_enabled: false}]" : "[]";
    Path configuration =
        unchecked(
            () ->
                Files.writeString(
                    directory.resolve("starling.yaml"), CONFIGURATION + "realms: " + realms));
    Path ready = directory.resolve(READY_FILE);
    ProcessBuilder command =
        command(List.of("start", "--config=" + configuration, "--ready-file=" + ready));
    command.command().addAll(builder.options);
    Process node =
        launch(
            command.redirectErrorStream(true).redirectOutput(directory.resolve(LOG_FILE).toFile()));

    long began = System.nanoTime();
    while (!Files.exists(ready)) {
      if (exitsWithin(node, POLL_INTERVAL) || System.nanoTime() - began > TIMEOUT.toNanos()) {
        throw failure(node, log());
      }
    }
    builder.realmFiles.forEach(file -> run("apply", file.toString()));
  }

  /** Returns the WebSocket URL for clients. */
  public URI url() {
    return urlOf("http");
  }

  /**
   * Connects a {@linkplain ClientConfig#recommended recommended} client, which closes with the
   * node.
   */
  public WampClient connect(String realm, Authentication login) {
    ClientConfig config =
        ClientConfig.recommended(List.of(url().toString()), realm).authentication(login).build();
    WampClient client = WampClient.connect(config).join();
    clients.add(client);
    return client;
  }

  /**
   * Runs an administration command on the node, such as {@code run("task", "list", "shop")}.
   *
   * @return its standard output
   * @throws IllegalStateException with its output, if it fails
   */
  public String run(String... arguments) {
    Path output = unchecked(() -> Files.createTempFile(directory, "command", ".out"));
    Path errors = Path.of(output + ".err");
    ProcessBuilder command = command(List.of(arguments));
    command.command().add("--url=" + urlOf("admin-http"));
    Process process =
        launch(command.redirectOutput(output.toFile()).redirectError(errors.toFile()));
    if (!exitsWithin(process, TIMEOUT) || process.exitValue() != 0) {
      throw failure(process, read(output) + read(errors));
    }
    return read(output);
  }

  /** Returns the running node's log. */
  public String log() {
    return read(directory.resolve(LOG_FILE));
  }

  /** Closes the clients from {@link #connect}, kills the node and deletes its data. */
  @Override
  public void close() {
    try {
      clients.forEach(WampClient::close);
    } finally {
      destroy();
    }
    try {
      Runtime.getRuntime().removeShutdownHook(shutdownHook);
    } catch (IllegalStateException ignored) {
      // The JVM is shutting down, which is when Spring closes the beans of its tests.
    }
  }

  private synchronized void destroy() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
    if (!Files.exists(directory)) {
      return;
    }
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private URI urlOf(String listener) {
    Matcher address =
        Pattern.compile("\"" + listener + "\":\"([^\"]+)\"")
            .matcher(read(directory.resolve(READY_FILE)));
    if (!address.find()) {
      throw new IllegalStateException("the listener " + listener + " must have one address");
    }
    return URI.create("ws://" + address.group(1) + "/ws");
  }

  private ProcessBuilder command(List<String> arguments) {
    ProcessBuilder command = new ProcessBuilder(program);
    command.command().addAll(arguments);
    command.command().add("--data-dir=" + directory.resolve("data"));
    // The shell's variables configure another node, or name another router or login.
    command
        .environment()
        .keySet()
        .removeIf(name -> name.startsWith("STARLING_") && !name.equals(JAVA_OPTIONS));
    // A test is over before the optimizing compiler pays off.
    command.environment().putIfAbsent(JAVA_OPTIONS, "-XX:TieredStopAtLevel=1");
    return command;
  }

  private Process launch(ProcessBuilder command) {
    try {
      Process process = command.start();
      processes.add(process);
      process.getOutputStream().close();
      return process;
    } catch (IOException e) {
      throw new IllegalStateException(
          "cannot run " + program + ". Set STARLING_HOME to Starling's folder.", e);
    }
  }

  private IllegalStateException failure(Process process, String output) {
    String outcome =
        process.isAlive()
            ? " timed out after " + TIMEOUT.toSeconds() + " s"
            : " exited with " + process.exitValue();
    return new IllegalStateException(program + outcome + ":\n" + output);
  }

  private static boolean exitsWithin(Process process, Duration time) {
    return unchecked(() -> process.waitFor(time.toMillis(), MILLISECONDS));
  }

  private static String read(Path file) {
    return new String(unchecked(() -> Files.readAllBytes(file)), UTF_8);
  }

  private interface Blocking<T> {
    T get() throws IOException, InterruptedException;
  }

  private static <T> T unchecked(Blocking<T> action) {
    try {
      return action.get();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting for Starling", e);
    }
  }
}
