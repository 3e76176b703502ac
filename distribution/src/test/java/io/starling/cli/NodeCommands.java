package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.distribution.config.ConfigurationSources;
import io.starling.distribution.config.Configurations;
import io.starling.distribution.node.Node;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Tests of commands at a node that nobody has administered before. */
abstract class NodeCommands {

  @TempDir Path directory;
  Node node;

  @BeforeEach
  void start() {
    node =
        Node.start(
            Configurations.load(ConfigurationSources.none().withSettings(settings())), "test");
  }

  /** What is set of the node. */
  List<String> settings() {
    return List.of(
        "node.data-dir=" + directory.resolve("data"),
        "security.pbkdf-iterations=5000",
        "security.argon-memory=1MiB",
        "listeners.http.bind=127.0.0.1:0",
        "listeners.admin-http.bind=127.0.0.1:0",
        "listeners.raw-tcp.bind=127.0.0.1:0");
  }

  @AfterEach
  void stop() {
    node.drain();
  }

  /** Where clients and commands find the node. */
  String url() {
    return "ws://" + node.listeners().get("http").getFirst() + "/ws";
  }

  /** Runs a command as the administrator of a new node. */
  CommandRun run(String... arguments) {
    List<String> all = new ArrayList<>(Arrays.asList(arguments));
    all.addAll(List.of("--url", url(), "--data-dir", directory.resolve("data").toString()));
    return CommandRun.of(all.toArray(String[]::new));
  }

  /** What a command has printed that did its work. */
  String done(String... arguments) {
    CommandRun run = run(arguments);
    // On a busy machine, a long command reports its progress.
    assertThat(run.err().replaceAll("(?m)^starling: .* \\.\\.\\. \\d+ s\\R", "")).isEmpty();
    assertThat(run.code()).isEqualTo(ExitCode.DONE);
    return run.out();
  }
}
