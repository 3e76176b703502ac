package io.starling.kafka.feature;

import io.starling.cli.AdminOptions;
import io.starling.cli.DocumentCommand;
import io.starling.cli.PayloadOptions;
import io.starling.cli.Terminal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code starling kafka}. */
@Command(name = "kafka", description = "Loads and checks Kafka rules.")
final class KafkaCommand extends DocumentCommand {

  KafkaCommand(Terminal terminal) {
    super(terminal, new KafkaProvider().kinds().getFirst());
  }

  @Override
  protected Map<String, String> descriptions() {
    return Map.of(
        "status", "Shows the rules' statistics, summed over all nodes.",
        "pause", "Pauses reading from Kafka for a rule document, on all nodes.",
        "resume", "Resumes reading from Kafka at the position where it was paused.");
  }

  @Override
  protected List<String> statusColumns() {
    return List.of(
        "id",
        "paused",
        "sent",
        "pending",
        "received",
        "send_errors",
        "unreadable",
        "lost",
        "skipped_addressed",
        "skipped_relayed",
        "last_error",
        "problem");
  }

  @Command(
      name = "test",
      description = "Shows the records that the rules would produce for an event. Sends nothing.")
  int test(
      @Mixin AdminOptions admin,
      @Mixin PayloadOptions payload,
      @Option(
              names = "--realm",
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
