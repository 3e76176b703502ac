package io.starling.kit.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.starling.kit.RealmStore;
import io.starling.kit.document.Document;
import io.starling.kit.testing.FakeCluster;
import io.starling.router.port.Capability;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.MemorySecrets;
import io.starling.wamp.uri.Uri;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JobRunnerTest {

  private final FakeCluster cluster = new FakeCluster("a");

  private static Stream<String> owners(JobRunner<String, Job> runner) {
    return IntStream.range(0, 50)
        .mapToObj(i -> runner.owner(new Document<>(Uri.of("shop"), "job" + i, "", false)));
  }

  @Test
  void anOlderNodeOwnsNoJobUntilItIsUpgraded() {
    JobRunner<String, Job> runner =
        new JobRunner<>(
            cluster,
            new RealmStore(
                null, null, null, null, new MemorySecrets(new SecurityDirectory()), null, null),
            "test",
            (_, _) -> fail("not started"));
    runner.require(new Capability(12));

    cluster.link("b", 11);
    cluster.setNodes(Set.of("a", "b", "c"));
    cluster.link("c", 11);
    assertThat(owners(runner)).containsOnly("a");

    cluster.link("b", 12);
    assertThat(owners(runner)).containsOnly("a", "b");
  }
}
