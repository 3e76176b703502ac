package io.starling.distribution.stored;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.CallRequest;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.client.auth.Authentication;
import io.starling.documents.json.Json;
import io.starling.node.testing.TestNode;
import io.starling.simulator.InVirtualTime;
import io.starling.testing.FullTier;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens the tasks that a release has stored. They expire in a year, so the clock is virtual. */
@FullTier
@InVirtualTime
class StoredTasksTest {
  @ParameterizedTest
  @ValueSource(strings = {"tasks1", "tasks2", "bridge1", "bridge2", "kafka1"})
  void finishedTasksKeepTheirOutcomeAndTheOthersContinue(String release, @TempDir Path directory)
      throws Exception {
    Path sample = Path.of("src/test/resources/stored", release, "tasks");
    Map<?, ?> told = StoredSamplesTest.told(sample);
    Map<?, ?> ids = (Map<?, ?>) told.get("ids");
    StoredSamplesTest.copy(sample.resolve("data"), directory.resolve("data"));
    Thread.sleep(
        Duration.between(Instant.now(), Instant.ofEpochSecond((Long) told.get("written") + 60)));

    try (TestNode node = TestNode.start(directory, "realms: " + Json.write(told.get("realms")))) {
      WampClient ann = node.join("com.example.shop", Authentication.wampCra("ann", "open sesame"));
      List<Object> attempted = new CopyOnWriteArrayList<>();
      ann.register(
              "shop.export",
              call -> {
                attempted.add(call.args().getFirst());
                return "after "
                    + ((Map<?, ?>) call.details().attributes().get("x_task")).get("checkpoint");
              })
          .join();

      assertThat(outcome(ann, ids.get("completed"))).containsExactly("first row", "all rows");
      assertThat(outcome(ann, ids.get("failed")))
          .containsExactly("first row", "shop.error.no_paper");
      assertThat(outcome(ann, ids.get("canceled"))).containsExactly("wamp.error.canceled");
      assertThat(outcome(ann, ids.get("running"))).containsExactly("first row", "after 1");
      assertThat(outcome(ann, ids.get("waiting"))).containsExactly("after null");
      assertThat(attempted).containsExactlyInAnyOrder("running", "waiting");
      ids.forEach(
          (key, id) ->
              assertThat(startAgain(ann, key)).isEqualTo(Map.of("id", id, "created", false)));
    }
  }

  /** Waits for a task, and returns its output followed by its result or its error. */
  private static List<Object> outcome(WampClient client, Object id) {
    List<Object> outcome = new ArrayList<>();
    Object last =
        client
            .tasks()
            .attach((String) id)
            .follow(
                update -> {
                  outcome.clear();
                  update.output().forEach(item -> outcome.add(item.value()));
                })
            .handle(
                (result, failure) ->
                    failure == null ? result.value() : ((WampException) failure).uri())
            .join();
    outcome.add(last);
    return outcome;
  }

  private static Object startAgain(WampClient client, Object key) {
    return client
        .call(
            CallRequest.to("starling.task.start")
                .withArgs("shop.export", List.of(key), Map.of())
                .withKwargs(Map.of("key", key)))
        .join()
        .value();
  }
}
