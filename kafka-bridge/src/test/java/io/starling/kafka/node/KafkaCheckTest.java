package io.starling.kafka.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.ExitCode;
import io.starling.cli.testing.CommandRun;
import io.starling.node.testing.Commands;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code starling kafka check}, which needs neither a node nor Kafka. */
@FullTier
class KafkaCheckTest {

  /** Which realms, connections and names of topics a node has is not known. */
  private static final String RULES =
      """
      {"id": "shop",
       "subscriptions": [{"match": {"realm": "com.shop", "topic": "com.shop.sold"},
         "action": {"topic": "{{kafka.topics.orders}}", "options": {"client_id": "far"}}}]}
      """;

  @TempDir private Path directory;

  private String file(String rules) throws IOException {
    return Files.writeString(directory.resolve("rules.json"), rules).toString();
  }

  private CommandRun check(String rules) throws IOException {
    return Commands.run("kafka", "check", file(rules));
  }

  @Test
  void whatIsRightPasses() throws IOException {
    assertThat(check(RULES).out()).endsWith("rules.json: ok\n");
  }

  @Test
  void allFaultsAreToldWithTheirLines() throws IOException {
    CommandRun run =
        check(RULES.replace("\"shop\"", "null").replace("kafka.topics.orders", "request.topic"));

    assertThat(run.code()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err())
        .contains("id is missing")
        .containsPattern("rules.json:3: \\S+: request is not known");
  }

  @Test
  void unknownKeysAreWarnings() throws IOException {
    String rules = RULES.replace("{\"id\"", "{\"colour\": 1, \"id\"");

    assertThat(check(rules).err()).startsWith("warning: ").contains("colour");
    assertThat(check(rules).code()).isEqualTo(ExitCode.DONE);
    assertThat(Commands.run("kafka", "check", "--strict", file(rules)).code())
        .isEqualTo(ExitCode.USAGE);
  }
}
