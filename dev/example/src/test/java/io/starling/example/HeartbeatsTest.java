package io.starling.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the feature in a real node, which finds it on the class path. */
@FullTier
class HeartbeatsTest {

  @Test
  void aLoadedHeartbeatIsPublished(@TempDir Path directory)
      throws IOException, InterruptedException {
    String realms = "realms: [{uri: shop, security_enabled: false}]\n";
    try (TestNode node = TestNode.start(directory, realms, "node.name=a")) {
      BlockingQueue<List<?>> beats = new LinkedBlockingQueue<>();
      node.join("shop", Authentication.anonymous())
          .subscribe("starling.heartbeat", event -> beats.add(event.args()))
          .join();

      node.administrator()
          .call("starling.heartbeat.load", "shop", "{name: watchdog, interval: 100ms}")
          .join();

      assertThat(beats.poll(60, TimeUnit.SECONDS)).isEqualTo(List.of("watchdog", "a"));
    }
  }
}
