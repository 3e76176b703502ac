package io.starling.distribution.cli;

import io.starling.cli.AdminOptions;
import io.starling.cli.DocumentCheck;
import io.starling.cli.Documents;
import io.starling.cli.PayloadOptions;
import io.starling.cli.Terminal;
import io.starling.kafka.feature.KafkaProvider;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling kafka}. */
@Command(name = "kafka", description = "Loads and checks Kafka rules.")
final class KafkaCommand {

  private final Terminal terminal;

  KafkaCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Command(name = "load", description = "Loads the rules in a file on all nodes.")
  int load(
      @Mixin AdminOptions admin,
      @Option(names = "--strict", description = "Treats unknown keys as errors.") boolean strict,
      @Parameters(paramLabel = "FILE") Path file) {
    return admin.run("kafka.load", List.of(Documents.read(file)), Map.of("strict", strict));
  }

  @Command(
      name = "check",
      description = "Validates the rules in a file, and lists all errors. Needs no node.")
  int check(@Mixin DocumentCheck check) {
    return check.run(terminal, new KafkaProvider().kinds().getFirst()::check);
  }

  @Command(
      name = "list",
      description = "Lists the loaded rule documents. Use --json for full details.")
  int list(@Mixin AdminOptions admin) {
    return admin.run("kafka.list", List.of(), "id", "kind");
  }

  @Command(name = "get", description = "Prints a rule document as it was loaded.")
  int get(@Mixin AdminOptions admin, @Parameters(paramLabel = "ID") String id) {
    return admin.run("kafka.get", List.of(id));
  }

  @Command(name = "delete", description = "Deletes a rule document on all nodes.")
  int delete(@Mixin AdminOptions admin, @Parameters(paramLabel = "ID") String id) {
    return admin.run("kafka.delete", List.of(id));
  }

  @Command(name = "status", description = "Shows a node's statistics for the rules.")
  int status(@Mixin AdminOptions admin) {
    return admin.run(
        "kafka.status",
        List.of(),
        "id",
        "paused",
        "sent",
        "received",
        "send_errors",
        "unreadable",
        "last_error");
  }

  @Command(
      name = "pause",
      description = "Pauses reading from Kafka for a rule document, on all nodes.")
  int pause(@Mixin AdminOptions admin, @Parameters(paramLabel = "ID") String id) {
    return admin.run("kafka.pause", List.of(id));
  }

  @Command(name = "resume", description = "Resumes reading from Kafka where it was paused.")
  int resume(@Mixin AdminOptions admin, @Parameters(paramLabel = "ID") String id) {
    return admin.run("kafka.resume", List.of(id));
  }

  @Command(
      name = "test",
      description = "Shows the records that the rules would produce for an event. Sends nothing.")
  int test(
      @Mixin AdminOptions admin,
      @Mixin PayloadOptions payload,
      @Option(
              names = "--from",
              paramLabel = "REALM",
              defaultValue = "realm1",
              description = "The event's realm.")
          String realm) {
    Map<String, @Nullable Object> event = new LinkedHashMap<>();
    event.put("realm", realm);
    event.put("topic", payload.uri());
    event.put("args", payload.payload().args());
    event.put("kwargs", payload.payload().kwargs());
    return admin.run(
        "kafka.test",
        List.of(event),
        "rules",
        "topic",
        "partition",
        "key",
        "headers",
        "value",
        "error");
  }
}
