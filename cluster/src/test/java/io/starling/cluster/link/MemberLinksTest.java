package io.starling.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import io.starling.cluster.link.TestNode.SavedMembers;
import io.starling.cluster.port.ClusterMember;
import io.starling.cluster.port.Workers;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;

@FullTier
class MemberLinksTest {

  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @Test
  void allKnowWhoBelongsToTheClusterAndWhoIsUp() throws Exception {
    try (TestNode a = TestNode.named("a").start();
        TestNode b = TestNode.named("b").join(a).start()) {
      TestNode c = TestNode.named("c").join(b).start();
      awaitMembers(a, "a up", "b up", "c up");
      awaitMembers(b, "a up", "b up", "c up");
      awaitMembers(c, "a up", "b up", "c up");
      c.close();
      awaitMembers(a, "a up", "b up", "c down");
      awaitMembers(b, "a up", "b up", "c down");
      assertThat(Stream.concat(a.news.forAll.stream(), b.news.forAll.stream()))
          .containsOnlyOnce("c DOWN");
    }
  }

  @Test
  void nodesLearnEachOthersZones() throws Exception {
    try (TestNode a = TestNode.named("a").zone("east").start();
        TestNode _ = TestNode.named("b").zone("east").join(a).start();
        TestNode c = TestNode.named("c").join(a).start()) {
      a.awaitLinks("b", "c");
      c.awaitLinks("a", "b");

      assertThat(a.node("b").isInSameZone()).isTrue();
      assertThat(a.node("c").zone()).isEmpty();
      assertThat(c.node("b").zone()).isEqualTo("east");
      assertThat(c.node("b").isInSameZone()).isFalse();
    }
  }

  @Test
  void aNodeFindsTheMembersAgainThatItKnew() throws Exception {
    SavedMembers memory = new SavedMembers();
    UUID id = UUID.randomUUID();
    try (TestNode a = TestNode.named("a").start()) {
      try (TestNode b = TestNode.named("b").id(id).memory(memory).join(a).start()) {
        awaitMembers(b, "a up", "b up");
      }
      awaitMembers(a, "a up", "b down");
      try (TestNode b = TestNode.named("b").id(id).memory(memory).start()) {
        awaitMembers(b, "a up", "b up");
        awaitMembers(a, "a up", "b up");
      }
    }
  }

  @Test
  @Execution(CONCURRENT)
  void oneOfTheOthersTellsThatANodeIsBack() throws Exception {
    UUID lowest = new UUID(0, 1);
    try (TestNode b = TestNode.named("b").start();
        TestNode c = TestNode.named("c").join(b).start()) {
      try (TestNode a = TestNode.named("a").id(lowest).join(b).start()) {
        awaitMembers(a, "a up", "b up", "c up");
      }
      awaitMembers(b, "a down", "b up", "c up");
      awaitMembers(c, "a down", "b up", "c up");
      b.news.forAll.clear();
      c.news.forAll.clear();

      try (TestNode _ = TestNode.named("a").id(lowest).join(b).start()) {
        awaitMembers(b, "a up", "b up", "c up");
        awaitMembers(c, "a up", "b up", "c up");
        assertThat(Stream.concat(b.news.forAll.stream(), c.news.forAll.stream()))
            .containsExactly("a UP");
      }
    }
  }

  @Test
  void membersOfAnotherClusterDoNotCount() throws Exception {
    SavedMembers memory = new SavedMembers();
    UUID id = UUID.randomUUID();
    try (TestNode a = TestNode.named("a").start();
        TestNode b = TestNode.named("b").id(id).memory(memory).join(a).start()) {
      awaitMembers(b, "a up", "b up");
    }
    try (TestNode b = TestNode.named("b").id(id).memory(memory).cluster("other").start()) {
      awaitMembers(b, "b up");
    }
  }

  @Test
  void aForgottenNodeCannotComeBack() throws Exception {
    SavedMembers memory = new SavedMembers();
    UUID id = UUID.randomUUID();
    try (TestNode a = TestNode.named("a").start()) {
      try (TestNode b = TestNode.named("b").id(id).memory(memory).join(a).start()) {
        awaitMembers(b, "a up", "b up");
      }
      awaitMembers(a, "a up", "b down");
      a.mesh.forget(id);
      awaitMembers(a, "a up");
      try (TestNode b = TestNode.named("b").id(id).memory(memory).join(a).start()) {
        await().atMost(PATIENCE).until(() -> b.news.exclusion != null);
        assertThat(b.news.exclusion).contains("start with an empty data directory");
        assertThat(b.mesh.awaitMembers(news -> {})).isFalse();
      }
      try (TestNode b = TestNode.named("b").id(id).memory(memory).join(a).start()) {
        assertThat(b.mesh.awaitMembers(news -> {})).isFalse();
        assertThat(b.self().refused()).contains("start with an empty data directory");
      }
    }
  }

  @Test
  void aNodeThatLeavesIsGoneEverywhere() throws Exception {
    try (TestNode a = TestNode.named("a").start();
        TestNode b = TestNode.named("b").join(a).start()) {
      awaitMembers(a, "a up", "b up");
      awaitMembers(b, "a up", "b up");
      b.mesh.forget(b.mesh.members().getFirst().id());
      awaitMembers(a, "a up");
      await().atMost(PATIENCE).until(() -> b.news.exclusion != null);
    }
  }

  @Test
  void workersChangeWhenANodeJoinsBeginsToStopAndIsGone() throws Exception {
    int newest = Hello.Versions.OURS.max();
    try (TestNode a = TestNode.named("a").start()) {
      try (TestNode b = TestNode.named("b").join(a).start()) {
        awaitWorkers(a, new Workers(Set.of("a", "b"), Set.of(), Set.of()));
        await().atMost(PATIENCE).until(() -> a.news.links.contains("b speaks " + newest));
        await().atMost(PATIENCE).until(() -> b.news.links.contains("a speaks " + newest));

        b.mesh.leave();

        awaitWorkers(a, new Workers(Set.of("a", "b"), Set.of("b"), Set.of()));
        awaitWorkers(b, new Workers(Set.of("a", "b"), Set.of("b"), Set.of()));
      }
      awaitWorkers(a, new Workers(Set.of("a"), Set.of(), Set.of()));
    }
  }

  private static void awaitWorkers(TestNode node, Workers expected) {
    await().atMost(PATIENCE).until(() -> node.news.workers, expected::equals);
  }

  private static void awaitMembers(TestNode node, String... members) {
    await()
        .atMost(PATIENCE)
        .until(
            () -> node.mesh.members().stream().map(MemberLinksTest::text).sorted().toList(),
            List.of(members)::equals);
    // The listener is told after the list has changed, in the same task of the cluster's loop.
    node.standStill(new CountDownLatch(0));
  }

  private static String text(ClusterMember member) {
    return member.name() + (member.up() ? " up" : " down");
  }
}
