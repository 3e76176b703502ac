package io.starling.contracts;

import io.starling.cli.AdminOptions;
import io.starling.cli.ClientOptions;
import io.starling.cli.CommandFailure;
import io.starling.cli.DocumentCommand;
import io.starling.cli.Documents;
import io.starling.cli.ExitCode;
import io.starling.cli.Terminal;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.contracts.model.Contract;
import io.starling.contracts.schema.ContractDiff;
import io.starling.contracts.schema.Difference;
import io.starling.documents.json.Json;
import io.starling.wamp.text.FailureText;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling contract}. */
@Command(
    name = "contract",
    description = "Manages contracts, which describe procedures and topics.")
final class ContractCommand extends DocumentCommand {

  ContractCommand(Terminal terminal) {
    super(terminal, new ContractKind());
  }

  @Override
  protected Map<String, String> descriptions() {
    return Map.of("load", "Creates or replaces a contract. A breaking change needs --force.");
  }

  @Override
  protected List<String> statusColumns() {
    return List.of("name", "off", "warn", "enforce", "problem");
  }

  @Command(
      name = "diff",
      description =
          "Lists the changes between two contract files. Exits with 1 unless all are known to be"
              + " safe. Needs no node.")
  int diff(
      @Parameters(paramLabel = "OLD", description = "The earlier contract file.") Path old,
      @Parameters(paramLabel = "NEW", description = "The changed contract file.") Path next) {
    Contract before = compared(old);
    Contract after = compared(next);
    if (before == null || after == null) {
      return ExitCode.USAGE;
    }
    List<Difference> differences = ContractDiff.of(before, after);
    differences.forEach(difference -> terminal().print(difference.toString()));
    if (differences.isEmpty()) {
      terminal().print("no procedure or topic has changed");
    }
    return differences.stream().allMatch(Difference::isSafe) ? ExitCode.DONE : ExitCode.FAILED;
  }

  @Command(
      name = "export",
      description =
          "Prints all of a realm's contracts and descriptions as one document, including"
              + " the descriptions from connected callees.")
  int export(
      @Mixin AdminOptions admin,
      @Parameters(paramLabel = "REALM") String realm,
      @Option(
              names = "--format",
              paramLabel = "FORMAT",
              defaultValue = "contract",
              description = "The output format: contract or asyncapi. Default: ${DEFAULT-VALUE}.")
          String format) {
    try (AdminOptions.Session session = admin.session()) {
      Object document = session.call("contract.export", List.of(realm), Map.of("format", format));
      terminal()
          .print(
              admin.isJson()
                  ? Json.write(document)
                  : Documents.yaml(asText(document)).stripTrailing());
    }
    return ExitCode.DONE;
  }

  /** Returns a value whose binary parts are written as in WAMP's JSON. */
  private static @Nullable Object asText(@Nullable Object value) {
    if (value instanceof Map<?, ?> map) {
      Map<Object, @Nullable Object> copy = new LinkedHashMap<>();
      map.forEach((key, member) -> copy.put(key, asText(member)));
      return copy;
    }
    if (value instanceof List<?> list) {
      List<@Nullable Object> copy = new ArrayList<>();
      list.forEach(item -> copy.add(asText(item)));
      return copy;
    }
    return value instanceof byte[] bytes ? "\0" + Base64.getEncoder().encodeToString(bytes) : value;
  }

  @Command(
      name = "violations",
      description = "Lists the senders whose messages have violated a contract, on all nodes.")
  int violations(@Mixin AdminOptions admin, @Parameters(paramLabel = "REALM") String realm) {
    return admin.run(
        "contract.violation.list",
        List.of(realm),
        "uri",
        "part",
        "sender",
        "mode",
        "count",
        "problem");
  }

  @Command(
      name = "mock",
      description = "Answers calls and publishes events with a contract file's examples.")
  int mock(
      @Mixin ClientOptions client,
      @Parameters(paramLabel = "FILE", description = "The contract file.") Path file,
      @Option(
              names = "--interval",
              paramLabel = "DURATION",
              defaultValue = "5s",
              description =
                  "The time between two events of a topic, or 0s for no events. Default:"
                      + " ${DEFAULT-VALUE}.")
          Duration interval) {
    Contract contract = contract(file);
    if (contract == null) {
      return ExitCode.USAGE;
    }
    Mock mock = new Mock(contract);
    client.serve(
        terminal(),
        connected ->
            CompletableFuture.allOf(
                    contract.procedures().stream()
                        .map(it -> connected.register(it.uri(), call -> mock.answer(it, call)))
                        .toArray(CompletableFuture<?>[]::new))
                .thenRun(
                    () -> {
                      terminal().print("serving the examples of " + contract.name());
                      if (interval.isPositive()) {
                        publish(connected, mock, 0, interval);
                      }
                    }));
    return ExitCode.DONE;
  }

  private void publish(WampClient client, Mock mock, long round, Duration interval) {
    if (client.closed().isDone()) {
      return;
    }
    for (PublishRequest event : mock.events(round)) {
      var _ =
          client
              .publish(event)
              .whenComplete(
                  (_, failure) -> {
                    if (failure != null) {
                      terminal().complain(event.topic() + ": " + FailureText.of(failure));
                    }
                  });
    }
    CompletableFuture.delayedExecutor(interval.toMillis(), TimeUnit.MILLISECONDS)
        .execute(() -> publish(client, mock, round + 1, interval));
  }

  /** Treats an unreadable file as invalid, because exit code 1 means a breaking change. */
  private @Nullable Contract compared(Path file) {
    try {
      return contract(file);
    } catch (CommandFailure unreadable) {
      terminal().complain(String.valueOf(unreadable.getMessage()));
      return null;
    }
  }

  /** Returns null after printing the file's errors. */
  private @Nullable Contract contract(Path file) {
    try {
      return Contract.read(
          Documents.read(file), it -> terminal().complain("warning: " + file + ": " + it));
    } catch (IllegalArgumentException invalid) {
      String.valueOf(invalid.getMessage())
          .lines()
          .forEach(it -> terminal().complain(file + ": " + it));
      return null;
    }
  }
}
