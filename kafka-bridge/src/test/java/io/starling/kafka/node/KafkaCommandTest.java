package io.starling.kafka.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.ExitCode;
import io.starling.cli.testing.CommandRun;
import io.starling.node.testing.NodeCommands;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The commands of the bridge to Kafka, at a node whose broker never answers. */
@Timeout(120)
@FullTier
class KafkaCommandTest extends NodeCommands {

  private static final String RULES =
      """
      {"id": "shop",
       "subscriptions": [{"match": {"realm": "realm1", "topic": "com.shop.sold"},
         "action": {"topic": "orders", "key": "{{event.kwargs.id}}"}}]}
      """;

  private final ServerSocket silent = silent();

  private static ServerSocket silent() {
    try {
      return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @AfterEach
  void closeBroker() throws IOException {
    silent.close();
  }

  @Override
  protected List<String> settings() {
    List<String> settings = new ArrayList<>(super.settings());
    settings.add("kafka.clients.default.brokers=127.0.0.1:" + silent.getLocalPort());
    return settings;
  }

  private String file(String text) throws IOException {
    return Files.writeString(directory.resolve("rules.json"), text).toString();
  }

  @Test
  void rulesAreLoadedTriedPausedAndDeleted() throws IOException {
    assertThat(done("kafka", "load", file(RULES))).contains("shop");
    assertThat(done("kafka", "test", "com.shop.sold", "5", "--kwarg", "id=7", "--json"))
        .contains("\"topic\":\"orders\"", "\"key\":\"7\"");
    assertThat(done("kafka", "test", "com.shop.lost")).startsWith("RULES").doesNotContain("shop");
    done("kafka", "pause", "shop");
    assertThat(done("kafka", "status")).contains("shop");
    assertThat(done("kafka", "get", "shop", "--json")).contains("com.shop.sold");

    done("kafka", "delete", "shop");

    assertThat(done("kafka", "list")).doesNotContain("shop");
  }

  @Test
  void aFaultIsToldWithItsLine() throws IOException {
    CommandRun run = run("kafka", "load", file(RULES.replace("event.kwargs", "request.kwargs")));

    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
    assertThat(run.err()).contains("(line 3): request is not known");
  }
}
