package io.starling.node.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.ExitCode;
import io.starling.cli.launch.CommandSet;
import io.starling.cli.testing.CommandRun;
import io.starling.node.Node;
import io.starling.node.cli.InstalledCommands;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Tests of commands at a node that nobody has administered before. */
public abstract class NodeCommands {

  @TempDir protected Path directory;
  protected Node node;

  @BeforeEach
  protected void start() {
    node =
        Node.start(
            Configurations.load(ConfigurationSources.none().withSettings(settings())), "test");
  }

  /** What is set of the node. */
  protected List<String> settings() {
    return List.of(
        "node.data-dir=" + directory.resolve("data"),
        "security.pbkdf-iterations=5000",
        "security.argon-memory=1MiB",
        "listeners.http.bind=127.0.0.1:0",
        "listeners.admin-http.bind=127.0.0.1:0",
        "listeners.raw-tcp.bind=127.0.0.1:0");
  }

  /** The commands that {@link #run} knows. */
  protected CommandSet commands() {
    return InstalledCommands.SET;
  }

  @AfterEach
  protected void stop() {
    node.drain();
  }

  /** Where clients and commands find the node. */
  protected String url() {
    return "ws://" + node.listeners().get("http").getFirst() + "/ws";
  }

  /** Runs a command as the administrator of a new node. */
  protected CommandRun run(String... arguments) {
    List<String> all = new ArrayList<>(Arrays.asList(arguments));
    all.addAll(List.of("--url", url(), "--data-dir", directory.resolve("data").toString()));
    return CommandRun.of(commands(), all.toArray(String[]::new));
  }

  /** What a command has printed that did its work. */
  protected String done(String... arguments) {
    CommandRun run = run(arguments);
    // On a busy machine, a long command reports its progress.
    assertThat(run.err().replaceAll("(?m)^starling: .* \\.\\.\\. \\d+ s\\R", "")).isEmpty();
    assertThat(run.code()).isEqualTo(ExitCode.DONE);
    return run.out();
  }

  /** Runs a command that must fail with an error. */
  protected void failed(String error, String... arguments) {
    CommandRun run = run(arguments);
    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
    assertThat(run.err()).contains(error);
  }

  protected Path file(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text);
  }

  /** Creates the realm {@code com.shop}, in which ann may call. */
  protected void makeShop() throws IOException {
    done("realm", "create", "com.shop", "--auth", "wampcra", "--description", "A shop");
    done("group", "add", "com.shop", "staff");
    done(
        "user",
        "add",
        "com.shop",
        "ann",
        "--group",
        "staff",
        "--password-file",
        file("password", "open sesame\n").toString());
    done("source", "add", "com.shop", "--user", "all", "--auth", "wampcra");
    done(
        "grant",
        "create",
        "com.shop",
        "--role",
        "staff",
        "--permission",
        "wamp.call",
        "--uri",
        "com.shop.",
        "--match",
        "prefix");
  }
}
