package io.starling.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.starling.documents.json.Json;
import io.starling.node.testing.HttpGet;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import java.io.IOException;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the packaged daemon, and the packaged client against it. */
@FullTier
class StarlingIT {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir private Path directory;
  private final Deque<PackagedCommand> started = new ArrayDeque<>();

  @AfterEach
  void killWhatIsLeft() {
    started.forEach(PackagedCommand::close);
  }

  @Test
  void callsAndEventsOfTheTerminalGoThroughADaemonThatStopsCleanly() throws Exception {
    PackagedCommand daemon = daemon();
    Map<?, ?> listeners = readyListeners(daemon);
    String url = "ws://" + listeners.get("http") + "/ws";
    String raw = "rs://" + listeners.get("raw-tcp");
    assertThat(daemon.output()).contains(url, raw, "realm1", "development mode");

    PackagedCommand subscriber =
        command("subscribe", "com.example", "--match=prefix", "--count=2", "--url", url);
    PackagedCommand echo = command("register", "com.example.echo", "--echo", "--url", raw);
    PackagedCommand shell = command("register", "com.example.cat", "--exec", "cat", "--url", url);
    PackagedCommand failing =
        command("register", "com.example.fail", "--exec", "echo sorry >&2; exit 3", "--url", url);
    awaitRemark(subscriber, "subscribed");
    for (PackagedCommand callee : List.of(echo, shell, failing)) {
      awaitRemark(callee, "registered");
    }

    PackagedCommand call =
        run(0, "call", "com.example.echo", "2", "hello", "--kwarg", "a=[true]", "--url", url);
    assertThat(call.output()).isEqualTo("{\"args\":[2,\"hello\"],\"kwargs\":{\"a\":[true]}}\n");

    PackagedCommand fed = run(0, "call", "com.example.cat", "7", "--url", raw, "--serializer=cbor");
    assertThat(fed.output())
        .isEqualTo(
            "{\"args\":[{\"procedure\":\"com.example.cat\",\"args\":[7],\"kwargs\":{}}],"
                + "\"kwargs\":{}}\n");

    PackagedCommand failed = run(1, "call", "com.example.fail", "--url", url);
    assertThat(failed.errors())
        .isEqualTo(
            "{\"error\":\"starling.error.command_failed\",\"args\":[\"sorry\"],"
                + "\"kwargs\":{\"exit_code\":3}}\n");
    assertThat(failed.output()).isEmpty();

    PackagedCommand unknown = run(1, "call", "com.example.unknown", "--url", url);
    assertThat(unknown.errors()).contains("\"error\":\"wamp.error.no_such_procedure\"");

    run(0, "publish", "com.example.topic", "1", "--url", raw, "--serializer=msgpack");
    PackagedCommand published =
        run(0, "publish", "com.example.topic", "2", "--acknowledge", "--url", url);
    assertThat(published.output()).matches("\\{\"publication\":\\d+}\n");
    assertThat(subscriber.exitCode()).isZero();
    assertThat(subscriber.output().lines().toList())
        .satisfiesExactly(
            first -> assertThat(first).contains("\"com.example.topic\"", "\"args\":[1]"),
            second -> assertThat(second).contains("\"com.example.topic\"", "\"args\":[2]"));

    String admin = "http://" + listeners.get("admin-http");
    assertThat(HttpGet.of(admin + "/ready").statusCode()).isEqualTo(200);
    assertThat(HttpGet.of(admin + "/metrics").body().lines())
        .contains("starling_calls_total 3.0")
        .as("the JDK, which sleeps at its limit, allocates no chunk of Netty's memory")
        .anyMatch(it -> it.matches("jvm_buffer_memory_used_bytes.id=\"direct\". \\d{1,6}\\.0"))
        .anyMatch(it -> it.matches("jvm_buffer_memory_used_bytes.id=\"netty\". [1-9].*"));

    daemon.terminate();

    assertThat(daemon.exitCode()).as(daemon.errors()).isZero();
    assertThat(daemon.readyFile()).doesNotExist();
    for (PackagedCommand callee : List.of(echo, shell, failing)) {
      assertThat(callee.exitCode()).isEqualTo(1);
      assertThat(callee.errors()).contains("wamp.error.network_failure");
    }
  }

  @Test
  @LongTier
  void commandsThatPrintWithoutEndDoSoWhenNobodyReadsAnyMore() throws Exception {
    Map<?, ?> listeners = readyListeners(daemon());
    String url = "ws://" + listeners.get("http") + "/ws";
    Path script =
        Files.writeString(
            directory.resolve("first"), "#!/bin/sh\n" + "\"$0.starling\" \"$@\" | head -n 1\n");
    assertThat(script.toFile().setExecutable(true)).isTrue();
    Files.createSymbolicLink(
        directory.resolve("first.starling"), PackagedCommand.launcher().toAbsolutePath());
    PackagedCommand first =
        PackagedCommand.start(script, directory, "subscribe", "com.example.topic", "--url", url);
    started.addFirst(first);
    awaitRemark(first, "subscribed");

    run(0, "publish", "com.example.topic", "1", "--acknowledge", "--url", url);

    assertThat(first.exitCode()).isZero();
    assertThat(first.output()).contains("\"args\":[1]");
  }

  @Test
  void callInFlightIsAnsweredBeforeTheDaemonStops() throws Exception {
    PackagedCommand daemon = daemon();
    Map<?, ?> listeners = readyListeners(daemon);
    String url = "ws://" + listeners.get("http") + "/ws";
    Path called = directory.resolve("called");
    Path answer = directory.resolve("answer");
    PackagedCommand callee =
        command(
            "register",
            "com.example.slow",
            "--exec",
            "mkfifo " + answer + "; : > " + called + "; cat " + answer,
            "--url",
            url);
    awaitRemark(callee, "registered");
    PackagedCommand call = command("call", "com.example.slow", "--url", url);
    await().atMost(PATIENCE).until(() -> Files.exists(called));

    daemon.terminate();
    String ready = "http://" + listeners.get("admin-http") + "/ready";
    await().atMost(PATIENCE).until(() -> HttpGet.of(ready).statusCode() == 503);
    assertThat(call.isRunning()).isTrue();
    Files.writeString(answer, "\"done\"");

    assertThat(call.exitCode()).as(call.errors()).isZero();
    assertThat(call.output()).isEqualTo("{\"args\":[\"done\"],\"kwargs\":{}}\n");
    assertThat(daemon.exitCode()).isZero();
    assertThat(callee.exitCode()).isEqualTo(1);
  }

  @Test
  @LongTier
  void benchmarksTellWhatTheyMeasuredAlsoWhenTheyAreStopped() throws Exception {
    PackagedCommand daemon = daemon();
    Map<?, ?> listeners = readyListeners(daemon);
    String url = "ws://" + listeners.get("http") + "/ws";
    String pid = String.valueOf(daemon.pid());

    PackagedCommand counted =
        run(0, "bench", "pubsub", "--count=100", "--subscribers=3", "--json", "--url", url);
    assertThat(counted.output()).contains("\"operations\":300,", "\"lost\":0,");
    assertThat(counted.errors()).isEmpty();

    PackagedCommand stopped =
        command(
            "bench",
            "latency",
            "--rate=100",
            "--warmup=off",
            "--duration=1h",
            "--progress",
            "--json",
            "--pid",
            pid,
            "--url",
            url);
    await().atMost(PATIENCE).until(() -> !stopped.errors().isEmpty() || !stopped.isRunning());
    stopped.terminate();
    assertThat(stopped.exitCode()).as(stopped.errors()).isEqualTo(128 + 15);
    assertThat(stopped.output())
        .contains("\"interrupted\":true", "\"errors\":[]")
        .doesNotContain("\"router_cpu_cores\":null");
  }

  @Test
  void takenAddressesAndFoldersAreNamed() throws Exception {
    PackagedCommand first = daemon();
    Map<?, ?> listeners = readyListeners(first);
    String taken = String.valueOf(listeners.get("http"));

    List<String> there = new ArrayList<>(List.of(arguments("start", "--data-dir", "other")));
    there.add("--set=listeners.http.bind=" + taken);
    PackagedCommand port = run(1, there.toArray(String[]::new));
    assertThat(port.errors()).contains("listener http", taken, "in use");

    PackagedCommand folder = run(1, arguments("start"));
    assertThat(folder.errors())
        .contains("data directory", "in use by another node, process " + first.pid());
  }

  @Test
  void runsThroughASymbolicLink() throws Exception {
    Path link = directory.resolve("link");
    Files.createSymbolicLink(link, PackagedCommand.launcher().toAbsolutePath());

    PackagedCommand version = PackagedCommand.start(link, directory, "version");
    started.add(version);

    assertThat(version.exitCode()).as(version.errors()).isZero();
    assertThat(version.output()).startsWith("starling ");
  }

  @Test
  void textsAndNamesAreUtf8WhateverTheLocaleSays() throws Exception {
    Path script =
        Files.writeString(
            directory.resolve("script"),
            """
            #!/bin/sh
            # Java in this test may not be able to write such a name.
            name=$(printf 'gr\\303\\266\\303\\237e')
            mkdir -p "$name/bin"
            cp "$1/bin/starling" "$name/bin"
            ln -s "$1/lib" "$1/runtime" "$name"
            exec "$name/bin/starling" config show --data-dir "$name"
            """);
    assertThat(script.toFile().setExecutable(true)).isTrue();
    Path tree = PackagedCommand.launcher().toRealPath().getParent().getParent();

    PackagedCommand shown = PackagedCommand.start(script, directory, tree.toString());
    started.add(shown);

    assertThat(shown.exitCode()).as(shown.errors()).isZero();
    assertThat(shown.output()).contains("data-dir: \"gr\u00f6\u00dfe\"");
  }

  /** The shell writes the bytes. 366 is an o with two dots in Latin-1, and 303 266 in UTF-8. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "$starling" publish a "$latin"             | 2 | cannot decode argument 3: it is not valid UTF-8
          STARLING_AUTHID=$latin "$starling" call a  | 2 | cannot decode STARLING_AUTHID: it is not valid UTF-8
          KEY=$latin start --set secrets.key.env=KEY | 2 | cannot decode KEY: it is not valid UTF-8
          in_ascii publish a "$utf8"                 | 2 | set LC_ALL
          in_ascii config check file.yaml            | 2 | node.data-dir
          OTHER=$latin "$starling" version           | 0 | ``
          "$starling" config show --data-dir "$fffd" | 2 | contains U+FFFD
          """)
  void textThatCannotBeDecodedIsRefusedWithTheCause(String line, int exitCode, String error)
      throws Exception {
    Path script =
        Files.writeString(
            directory.resolve("script"),
            """
            #!/bin/sh
            tree=$1 starling=$1/bin/starling
            latin=$(printf '\\366') utf8=$(printf '\\303\\266') fffd=$(printf '\\357\\277\\275')
            echo "node: {data-dir: $utf8}" >file.yaml
            start() { "$starling" start "$@"; }
            in_ascii() { LC_ALL=C "$tree/runtime/bin/java" -cp "$tree/lib/*" io.starling.distribution.Starling "$@"; }
            """
                + line);
    assertThat(script.toFile().setExecutable(true)).isTrue();
    Path tree = PackagedCommand.launcher().toRealPath().getParent().getParent();

    PackagedCommand command = PackagedCommand.start(script, directory, tree.toString());
    started.add(command);

    assertThat(command.exitCode()).as(command.errors()).isEqualTo(exitCode);
    assertThat(command.errors()).contains(error);
  }

  @Test
  @LongTier
  void aMovedTreeStartsWithItsCache() throws Exception {
    PackagedCommand daemon = daemonOf(copyOfTree(StandardCopyOption.COPY_ATTRIBUTES));

    assertThat(mappedFiles(daemon)).contains("node.aot");
  }

  @Test
  @LongTier
  void aTreeThatItsCacheDoesNotFitStartsWithoutAWord() throws Exception {
    PackagedCommand daemon = daemonOf(copyOfTree());

    assertThat(mappedFiles(daemon)).doesNotContain("node.aot");
    assertThat(daemon.errors()).doesNotContain("aot", "AOT");
    assertThat(daemon.output()).startsWith("Starling ");
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 1})
  void aCommandUsesNoCachedClassesAfterARollbackOrUpgradeInPlace(int days) throws Exception {
    Path tree = copyOfTree(StandardCopyOption.COPY_ATTRIBUTES);
    assertThat(sourceOfMainClass(tree)).endsWith("shared objects file");

    try (DirectoryStream<Path> jars = Files.newDirectoryStream(tree.resolve("lib"), "*.jar")) {
      for (Path jar : jars) {
        Instant built = Files.getLastModifiedTime(jar).toInstant();
        Files.setLastModifiedTime(jar, FileTime.from(built.plus(Duration.ofDays(days))));
      }
    }

    assertThat(sourceOfMainClass(tree)).endsWith(".jar");
  }

  @Test
  void theCacheLogNamesACacheThatIsOutOfDate() throws Exception {
    Path tree = copyOfTree(StandardCopyOption.COPY_ATTRIBUTES);
    Files.setLastModifiedTime(tree.resolve("lib/client.aot"), FileTime.from(Instant.EPOCH));

    assertThat(version(tree, "-Xlog:aot").errors()).contains("client.aot", "starling cache");
    assertThat(version(tree, "").errors()).doesNotContain("client.aot");
  }

  @ParameterizedTest
  @CsvSource({
    "STARLING_JAVA_OPTS, '', 100",
    "STARLING_JAVA_OPTS, -XX:MaxRAMPercentage=75, 300",
    "JDK_JAVA_OPTIONS, -XX:MaxRAMPercentage=20.0, 80",
    "JAVA_TOOL_OPTIONS, -XX:MinRAMPercentage=30, 120"
  })
  void theUsersHeapShareWinsOnASmallMachine(String variable, String option, long mebibytes)
      throws Exception {
    PackagedCommand flags =
        PackagedCommand.start(
            Path.of("/usr/bin/env"),
            directory,
            variable + "=" + option + " -XX:MaxRAM=400m -XX:+PrintFlagsFinal",
            PackagedCommand.launcher().toString(),
            "start",
            "--help");
    started.add(flags);

    assertThat(flags.exitCode()).as(flags.errors()).isZero();
    assertThat(flags.output()).containsPattern(" MaxHeapSize += " + (mebibytes << 20) + " ");
  }

  /** A Java agent that only announces itself. */
  public static final class GreetingAgent {
    private GreetingAgent() {}

    public static void premain(String file) throws IOException {
      Files.createFile(Path.of(file));
    }
  }

  @Test
  void theRuntimeLoadsAJavaAgent() throws Exception {
    Manifest manifest = new Manifest();
    Attributes main = manifest.getMainAttributes();
    main.putValue("Manifest-Version", "1.0");
    main.putValue("Premain-Class", GreetingAgent.class.getName());
    main.putValue(
        "Class-Path",
        GreetingAgent.class.getProtectionDomain().getCodeSource().getLocation().toString());
    Path agent = directory.resolve("agent.jar");
    new JarOutputStream(Files.newOutputStream(agent), manifest).close();
    Path greeting = directory.resolve("greeting");

    version(
        PackagedCommand.launcher().getParent().getParent(), "-javaagent:" + agent + "=" + greeting);

    assertThat(greeting).exists();
  }

  private String sourceOfMainClass(Path tree) throws Exception {
    PackagedCommand version = version(tree, "-XX:+UseSerialGC -Xlog:class+load");
    String loaded = Starling.class.getName() + " source:";
    return version.output().lines().filter(line -> line.contains(loaded)).findFirst().orElseThrow();
  }

  private PackagedCommand version(Path tree, String javaOptions) throws Exception {
    PackagedCommand version =
        PackagedCommand.start(
            Path.of("/usr/bin/env"),
            directory,
            "STARLING_JAVA_OPTS=" + javaOptions,
            tree.resolve("bin/starling").toString(),
            "version");
    started.add(version);
    assertThat(version.exitCode()).as(version.errors()).isZero();
    return version;
  }

  @Test
  void anOptionThatExcludesACacheIsNoError() throws Exception {
    String launcher = PackagedCommand.launcher().toString();
    PackagedCommand version =
        PackagedCommand.start(
            Path.of("/usr/bin/env"),
            directory,
            "JDK_JAVA_OPTIONS=-Xshare:auto",
            launcher,
            "version");
    started.add(version);

    assertThat(version.exitCode()).as(version.output() + version.errors()).isZero();
  }

  /** Copies all but the runtime, with new times of modification unless these are asked for. */
  private Path copyOfTree(CopyOption... options) throws IOException {
    Path tree = PackagedCommand.launcher().toRealPath().getParent().getParent();
    assumeThat(tree.resolve("lib/node.aot")).as("only -Pfull creates the class caches").exists();
    Path copy = directory.resolve("a copy");
    Files.createDirectory(copy);
    Files.createSymbolicLink(copy.resolve("runtime"), tree.resolve("runtime"));
    for (String name : List.of("bin", "lib")) {
      Files.createDirectory(copy.resolve(name));
      try (Stream<Path> files = Files.list(tree.resolve(name))) {
        for (Path file : files.toList()) {
          Path target = copy.resolve(tree.relativize(file));
          Files.copy(file, target, options);
          target.toFile().setExecutable(Files.isExecutable(file));
        }
      }
    }
    return copy;
  }

  private PackagedCommand daemonOf(Path tree) throws IOException {
    PackagedCommand daemon =
        PackagedCommand.start(tree.resolve("bin/starling"), directory, arguments("start"));
    started.add(daemon);
    readyListeners(daemon);
    return daemon;
  }

  private static String mappedFiles(PackagedCommand daemon) throws IOException {
    return Files.readString(Path.of("/proc", String.valueOf(daemon.pid()), "maps"));
  }

  private PackagedCommand daemon() throws IOException {
    return command(arguments("start"));
  }

  private static String[] arguments(String... first) {
    List<String> arguments = new ArrayList<>(List.of(first));
    for (String listener : List.of("http", "admin-http", "raw-tcp")) {
      arguments.add("--set");
      arguments.add("listeners." + listener + ".bind=127.0.0.1:0");
    }
    return arguments.toArray(String[]::new);
  }

  private Map<?, ?> readyListeners(PackagedCommand daemon) throws IOException {
    daemon.awaitListeners();
    Map<?, ?> ready = (Map<?, ?>) Json.read(Files.readString(daemon.readyFile()));
    assertThat(ready.get("pid")).isEqualTo(daemon.pid());
    return (Map<?, ?>) ready.get("listeners");
  }

  private static void awaitRemark(PackagedCommand command, String remark) {
    await()
        .atMost(PATIENCE)
        .until(() -> command.errors().contains("\"" + remark + "\"") || !command.isRunning());
    assertThat(command.isRunning()).as(command.errors()).isTrue();
  }

  private PackagedCommand run(int code, String... arguments) throws Exception {
    PackagedCommand command = command(arguments);
    assertThat(command.exitCode()).as(command.errors()).isEqualTo(code);
    return command;
  }

  private PackagedCommand command(String... arguments) throws IOException {
    PackagedCommand command = PackagedCommand.start(directory, arguments);
    started.addFirst(command);
    return command;
  }
}
