package io.starling.node.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.cli.CommandFailure;
import io.starling.cli.ExitCode;
import io.starling.cli.Terminal;
import io.starling.node.host.ReadyFile;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code starling health}, for container health checks and other probes that run a command. */
@Command(
    name = "health",
    description =
        "Checks whether a local node is ready. Exits with code 1 if it is not."
            + " Needs no login.")
final class HealthCommand implements Callable<Integer> {
  private static final String LISTENER = "admin-http";
  private static final String ADDRESS = "127.0.0.1:18081";
  private static final int ANSWER_MAX = 1_000;

  private final Terminal terminal;

  @Option(
      names = "--ready-file",
      paramLabel = "FILE",
      defaultValue = "${env:STARLING_READY_FILE}",
      description =
          "The node's ready file. Default: STARLING_READY_FILE. Without a file, the"
              + " command contacts the node at "
              + ADDRESS
              + ".")
  private @Nullable Path readyFile;

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      defaultValue = "5s",
      description = "How long to wait for a response. Default: ${DEFAULT-VALUE}.")
  private Duration timeout = Duration.ZERO;

  @Option(
      names = "--serving",
      description = "Succeed as soon as the node serves clients, even if replicas are missing.")
  private boolean onlyServing;

  HealthCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() {
    String address = address();
    URI uri = URI.create("http://" + address + (onlyServing ? "/serving" : "/ready"));
    try {
      HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
      connection.setConnectTimeout((int) timeout.toMillis());
      connection.setReadTimeout((int) timeout.toMillis());
      boolean isReady = connection.getResponseCode() == HttpURLConnection.HTTP_OK;
      try (InputStream body = isReady ? connection.getInputStream() : connection.getErrorStream()) {
        terminal.print(body == null ? "" : new String(body.readNBytes(ANSWER_MAX), UTF_8).strip());
      }
      return isReady ? ExitCode.DONE : ExitCode.FAILED;
    } catch (IOException e) {
      throw new CommandFailure("starling: no node answers at " + uri + ": " + e.getMessage());
    }
  }

  private String address() {
    if (readyFile == null) {
      return ADDRESS;
    }
    try {
      List<String> addresses = ReadyFile.read(readyFile).get(LISTENER);
      if (addresses == null) {
        throw new CommandFailure(
            "starling: cannot check readiness, because the node has no listener named " + LISTENER);
      }
      return addresses.getFirst(); // A wildcard address also reaches this machine.
    } catch (IOException _) {
      throw new CommandFailure(
          "starling: no node is ready, because there is no ready file at " + readyFile);
    }
  }
}
