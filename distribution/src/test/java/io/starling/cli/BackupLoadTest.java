package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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

  @Test
  void aRestoredRealmKeepsItsBridge() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
      String url = "ws://127.0.0.1:" + silent.getLocalPort() + "/ws";
      String bridge =
          "{name: b, urls: ['" + url + "'], realms: [{uri: realm1, topics: [{uri: t}]}]}";
      done("bridge", "load", Files.writeString(directory.resolve("b.yaml"), bridge).toString());
      done("backup", "create", "bridged");
      stop();

      Path data = directory.resolve("data");
      CommandRun.of("backup", "load", data + "/backups/bridged", "--force", "--data-dir=" + data);

      start();
      String status =
          await()
              .atMost(Duration.ofMinutes(1))
              .until(
                  () -> String.valueOf(done("bridge", "status")), it -> !it.contains("starting"));
      assertThat(status).contains("down").doesNotContain("blocked");
      done("bridge", "delete", "b");
    }
  }
}
