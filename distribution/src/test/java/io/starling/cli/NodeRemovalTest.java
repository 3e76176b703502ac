package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.cli.testing.CommandRun;
import io.starling.distribution.cli.AllCommands;
import io.starling.events.testing.EventNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The commands that remove nodes. The history {@code com.single} has no replicas. */
@Timeout(240)
@FullTier
class NodeRemovalTest {

  private static final String SINGLE = "com.single";

  @TempDir private Path folder;

  private EventNode node(String name) throws IOException {
    return new EventNode(folder, name, "");
  }

  private static void stop(EventNode stopped, EventNode observer) {
    stopped.stop();
    await().until(() -> observer.done("cluster members").contains("down"));
  }

  @Test
  void aNodeWithTheOnlyReplicaIsNotSafeToStopButCanLeaveFromAnotherNode() throws IOException {
    try (EventNode a = node("a").start();
        EventNode b = node("b").start(a)) {
      b.publish("com.shop.orders", "on both");
      assertThat(a.done("cluster safe-to-stop b --wait")).contains("b is safe to stop");
      b.publish(SINGLE, "only on b");

      CommandRun check = b.run("cluster safe-to-stop");
      assertThat(check.code()).isEqualTo(ExitCode.FAILED);
      assertThat(check.out()).contains("b is not safe to stop", "com.single in shop has 1 item");
      assertThat(check.out()).contains("starling cluster leave b");
      assertThat(a.run("cluster safe-to-stop x").err()).contains("no cluster member");

      CommandRun left = a.run("cluster leave b");
      assertThat(left.code()).as(left.err()).isEqualTo(ExitCode.DONE);
      assertThat(left.err()).contains("b: checking the replicas");
      assertThat(left.out()).containsPattern("state +left");
      assertThat(a.done("cluster members --json")).doesNotContain("\"b\"");
      b.stop();
      assertThat(a.read(SINGLE)).containsExactly("only on b");
      assertThat(a.run("cluster safe-to-stop").out())
          .contains("no other node is up")
          .doesNotContain("cluster leave");
    }
  }

  @Test
  void aPossibleLastHolderIsForgottenOnlyByForceAndCanBringItsDataBack() throws IOException {
    try (EventNode a = node("a").start();
        EventNode b = node("b").start(a)) {
      b.publish(SINGLE, "only on b");
      stop(b, a);

      assertThat(a.run("cluster leave b").err()).contains("b is down");
      assertThat(a.run("cluster forget b").err())
          .contains("could lose data", SINGLE, "--force")
          .doesNotContain("com.shop");
      String warnings = a.run("cluster forget b --force").err();
      assertThat(warnings).contains("forced: ", SINGLE);
      await().until(() -> !a.done("cluster members").contains("down"));

      String setting = warnings.replaceAll("(?s).*node.rejoin=([-\\w]+).*", "rejoin: $1");
      try (EventNode again = node("b", setting).start(a)) {
        again.done("cluster leave");
      }
      await().untilAsserted(() -> assertThat(a.read(SINGLE)).containsExactly("only on b"));
    }
  }

  @Test
  void aNodeThatIsRefusedAcceptsEventsAgain() throws IOException {
    try (EventNode a = node("a").start();
        EventNode b = node("b").start(a)) {
      stop(b, a);

      assertThat(a.run("cluster leave").err()).contains("store changes", "stays in the cluster");

      a.publish(SINGLE, "accepted");
      b.start(a).done("cluster leave a");
      a.stop();
      assertThat(b.read(SINGLE)).containsExactly("accepted");
    }
  }

  private EventNode onNewDisk(String name) throws IOException {
    EventNode node = new EventNode(Files.createTempDirectory(folder, name), name, "");
    Files.writeString(
        node.configuration, Files.readString(node.configuration).replace("copies: 1", "copies: 2"));
    return node;
  }

  @Test
  void aNodeThatLeavesTakesTheMemberThatItReplacedAlong() throws IOException {
    try (EventNode a = onNewDisk("a").start();
        EventNode old = onNewDisk("b").start(a)) {
      old.publish("com.shop.orders", "kept");
      stop(old, a);

      try (EventNode b = onNewDisk("b").start(a)) {
        await().until(() -> !Files.exists(b.data.resolve("joining")));
        assertThat(a.done("cluster members")).containsPattern("b +replaced").contains("forget ID");
        b.done("cluster leave");
        await().until(() -> !a.done("cluster members --json").contains("\"b\""));
      }

      assertThat(a.read("com.shop.orders")).containsExactly("kept");
      assertThat(a.run("cluster leave").err()).contains("a is the last member");
    }
  }

  private EventNode node(String name, String nodeSetting) throws IOException {
    EventNode node = node(name);
    Files.writeString(
        node.configuration,
        Files.readString(node.configuration).replace("node: {", "node: {" + nodeSetting + ", "));
    return node;
  }

  @Test
  void onlyAnotherInstanceJoinsWithTheVolumeOfANodeThatHasLeft() throws IOException {
    try (EventNode a = node("a").start();
        EventNode b = node("b", "instance: one").start(a)) {
      b.publish(SINGLE, "before");
      a.done("cluster leave b");
      b.stop();
      assertThatThrownBy(() -> b.start(a)).hasMessageContaining("has left the cluster");

      try (EventNode again = node("b", "instance: two").start(a)) {
        again.publish(SINGLE, "after");
      }

      try (EventNode rescheduled = node("b", "instance: three").start(a)) {
        await()
            .untilAsserted(
                () -> assertThat(rescheduled.read(SINGLE)).containsExactly("before", "after"));
      }
    }
  }

  @Test
  void nodesThatStopTogetherHandTheirEventsToTheOneThatStays() throws IOException {
    String setting = "hand-over-on-stop: 60s";
    try (EventNode a = node("a").start();
        EventNode b = node("b", setting).start(a);
        EventNode c = node("c", setting).start(a);
        EventNode d = node("d", setting).start(a)) {
      List<EventNode> removed = List.of(b, c, d);
      List<String> topics = List.of(SINGLE, "com.shop.orders");
      topics.forEach(topic -> removed.forEach(node -> node.publish(topic, "kept")));

      try (ExecutorService together = Executors.newVirtualThreadPerTaskExecutor()) {
        removed.forEach(node -> together.execute(node::stop));
      }

      for (String topic : topics) {
        await()
            .untilAsserted(
                () -> assertThat(a.run("history read shop " + topic).out().lines()).hasSize(3));
      }
      await().until(() -> a.run("cluster safe-to-stop b").code() == ExitCode.DONE);
      a.with(AllCommands.SET).done("backup create all");
      for (String name : List.of("b", "c", "d")) {
        await().until(() -> a.run("cluster forget " + name).code() == ExitCode.DONE);
      }
    }
  }
}
