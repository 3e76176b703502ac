package io.starling.events.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.ExitCode;
import io.starling.cli.testing.CommandRun;
import io.starling.documents.json.Json;
import io.starling.node.testing.Commands;
import io.starling.node.testing.NodeCommands;
import io.starling.testing.FullTier;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Histories of the realm that a node in development mode has, by commands. */
@Timeout(60)
@FullTier
class HistoryCommandTest extends NodeCommands {

  private static final String TOPIC = "com.example.log";

  private void publish(String text) {
    CommandRun run =
        Commands.run("publish", TOPIC, text, "--acknowledge", "--url", url(), "--realm", "realm1");
    assertThat(run.code()).isEqualTo(ExitCode.DONE);
  }

  private Map<?, ?> history() {
    return (Map<?, ?>) Json.read(done("history", "get", "realm1", TOPIC, "--json").strip());
  }

  @Test
  void eventsAreStoredUntilTheyAreCleared() {
    assertThat(done("history", "set", "realm1", TOPIC, "--time", "7d").lines())
        .anyMatch(line -> line.matches("uri +" + TOPIC))
        .anyMatch(line -> line.matches("size +16MiB"))
        .anyMatch(line -> line.matches("time +7d"));
    publish("one");
    publish("two");

    assertThat(history().get("stored_events")).isEqualTo(2L);
    assertThat((Long) history().get("oldest_at")).isPositive();
    List<String> list = done("history", "list", "realm1").lines().toList();
    assertThat(list.getFirst()).startsWith("URI").contains("STORED");
    assertThat(String.join("\n", list)).contains("accept.history").contains(TOPIC);

    assertThat(done("history", "clear", "realm1", TOPIC)).isEqualTo("2\n");
    assertThat(history().get("stored_events")).isEqualTo(0L);
    publish("three");
    assertThat(history().get("stored_events")).isEqualTo(1L);

    done("history", "set", "realm1", TOPIC, "--events", "5");
    assertThat(history().get("time")).isEqualTo("7d");
    assertThat(history().get("stored_events")).as("a change keeps the events").isEqualTo(1L);

    assertThat(run("history", "delete", "realm1", TOPIC).err()).contains("1 event", "--force");
    assertThat(run("history", "delete", "realm1", TOPIC, "--force").err()).contains("discarded");
    assertThat(done("history", "list", "realm1", "--json")).doesNotContain(TOPIC);
  }

  @Test
  void aMistakeIsNamed() {
    CommandRun run = run("history", "set", "realm1", TOPIC, "--size", "10B");
    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
    assertThat(run.err())
        .contains("size: 10 is not allowed; allowed: ")
        .contains("1KiB to 1024GiB");
  }
}
