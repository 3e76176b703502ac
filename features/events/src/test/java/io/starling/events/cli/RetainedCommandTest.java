package io.starling.events.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.PublishRequest;
import io.starling.events.testing.EventNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
@FullTier
class RetainedCommandTest {

  private static List<?> topics(EventNode node) {
    return (List<?>)
        node.client().call("starling.retained.list", "", Map.of("match", "prefix")).join().value();
  }

  @Test
  void aPatternIsDeletedOnAllNodes(@TempDir Path folder) throws IOException {
    try (EventNode a = new EventNode(folder, "a", "").start();
        EventNode b = new EventNode(folder, "b", "").start(a)) {
      for (String topic : List.of("org.car.1", "org.car.2", "org.bus.1")) {
        b.publish(PublishRequest.to(topic).withArgs("here").withRetain());
      }
      await().atMost(Duration.ofMinutes(1)).until(() -> topics(a).size() == 3);

      assertThat(a.runAs("reader", "retained delete shop org.bus.1").err())
          .contains("not_authorized");
      assertThat(a.run("retained delete shop org.car.").err()).contains("not a valid topic");
      assertThat(a.run("retained delete shop org.car. --match best").err()).contains("match");
      assertThat(a.done("retained delete shop org.car. --match prefix"))
          .containsPattern("deleted +2");

      assertThat(List.of(topics(a), topics(b))).containsOnly(List.of("org.bus.1"));
    }
  }

  @Test
  void aResetOfRevisionsSurvivesRestartsAndReachesAStoppedNode(@TempDir Path folder)
      throws IOException {
    PublishRequest write = PublishRequest.to("org.car").withArgs("here");
    try (EventNode a = new EventNode(folder, "a", "").start()) {
      try (EventNode b = new EventNode(folder, "b", "").start(a)) {
        b.publish(write.withRevision(1L << 53));
        await().until(() -> topics(a).size() == 1);
      }
      a.done("retained delete shop org.car --reset-revisions");
    }
    try (EventNode a = new EventNode(folder, "a", "").start();
        EventNode b = new EventNode(folder, "b", "").start(a)) {
      await().until(() -> topics(b).isEmpty());
      b.publish(write.withRevision(1));
      await().until(() -> topics(a).size() == 1);
    }
  }
}
