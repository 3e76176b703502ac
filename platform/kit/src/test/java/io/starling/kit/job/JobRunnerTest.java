package io.starling.kit.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.starling.kit.ClusterNodes;
import io.starling.kit.RealmStore;
import io.starling.kit.assignment.LiveNodes;
import io.starling.kit.document.Document;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.MemorySecrets;
import io.starling.wamp.uri.Uri;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JobRunnerTest {

  private ObjIntConsumer<String> link = (_, _) -> {};
  private Consumer<LiveNodes> follower = _ -> {};

  @SuppressWarnings("unchecked") // The types of the methods' parameters.
  private ClusterNodes node() {
    return (ClusterNodes)
        Proxy.newProxyInstance(
            ClusterNodes.class.getClassLoader(),
            new Class<?>[] {ClusterNodes.class},
            (_, method, arguments) ->
                switch (method.getName()) {
                  case "nodeName" -> "a";
                  case "onLink" -> link = (ObjIntConsumer<String>) arguments[0];
                  case "followNodes" -> follower = (Consumer<LiveNodes>) arguments[0];
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }

  private static Stream<String> owners(JobRunner<String, Job> runner) {
    return IntStream.range(0, 50)
        .mapToObj(i -> runner.owner(new Document<>(Uri.of("shop"), "job" + i, "", false)));
  }

  @Test
  void anOlderNodeOwnsNoJobUntilItIsUpgraded() {
    JobRunner<String, Job> runner =
        new JobRunner<>(
            node(),
            new RealmStore(null, null, new MemorySecrets(new SecurityDirectory()), null, null),
            "test",
            null,
            (_, _) -> fail("not started"));
    runner.requireProtocol(8);

    link.accept("b", 7);
    follower.accept(LiveNodes.of(Set.of("a", "b", "c")));
    link.accept("c", 7);
    assertThat(owners(runner)).containsOnly("a");

    link.accept("b", 8);
    assertThat(owners(runner)).containsOnly("a", "b");
  }
}
