package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What {@code backup load} does to the data that a backup does not contain. */
class BackupLoadTest extends NodeCommands {

  private static final String TOPIC = "com.shop.open";

  @Test
  void aReplacedRealmKeepsItsRetainedEvents() {
    done("backup", "create", "all");
    try (WampClient client = WampClient.connect(url(), "realm1").join()) {
      client.publish(PublishRequest.to(TOPIC).withArgs(1).withRetain().withAcknowledge()).join();
    }
    stop();

    Path data = directory.resolve("data");
    CommandRun load =
        CommandRun.of("backup", "load", data + "/backups/all", "--force", "--data-dir=" + data);
    assertThat(load.err()).isEmpty();

    start();
    try (WampClient client = WampClient.connect(url(), "realm1").join()) {
      assertThat(client.call("starling.retained.list", TOPIC).join().args())
          .containsExactly(List.of(TOPIC));
    }
  }
}
