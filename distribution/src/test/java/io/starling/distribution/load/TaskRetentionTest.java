package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.REALM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.CallRequest;
import io.starling.client.SessionListener;
import io.starling.client.WampClient;
import io.starling.simulator.InVirtualTime;
import io.starling.testing.FullTier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator frees a realm that finished tasks have filled. */
@FullTier
@InVirtualTime
class TaskRetentionTest {

  private static final String JOB = "com.job";
  private static final String REFUSED = "tasks_refused shop: .*";

  @TempDir private Path folder;
  private Fleet fleet;
  private WampClient client;

  @BeforeEach
  void startNode() throws Exception {
    fleet = new Fleet(folder, 0, new Random(1));
    Host host = fleet.start(Host.member(folder, 0, 0).configure("tasks.realm-size=1MiB"));
    fleet.awaitReady(host);
    fleet.cluster.change("realm.create", Deployment.realm(Application.USER));
    fleet.cluster.change("grant.create", REALM, Deployment.grant(Application.USER, "wamp.call"));
    loadPolicy("job", JOB, "24h");
    client = fleet.cluster.join(host, REALM, Application.USER, new SessionListener() {});
    client.register(JOB, _ -> "done").join();
  }

  @Test
  void eachRemedyOfTheAlarmMakesRoom() throws Exception {
    fillUntilTheAlarmSays("'starling task delete shop --state completed'");
    fleet.cluster.call(
        fleet.hosts.getFirst(),
        CallRequest.to("starling.realm.task.delete_many")
            .withArgs(REALM)
            .withKwargs(Map.of("state", "completed")));
    fleet.awaitNoAlarm(REFUSED);

    fillUntilTheAlarmSays("shorten the policies' tasks.keep");
    loadPolicy("job", JOB, "10s");
    fleet.awaitNoAlarm(REFUSED);

    assertThat(get(startLargeTask())).contains(JOB);
  }

  @Test
  void aWiderPolicyDeletesNoTaskOfAPausedOne() throws Exception {
    Object task = startLargeTask();
    fleet.await("a result", () -> get(task).contains("completed"));
    loadPolicy("all", "com.", "1s");

    fleet.cluster.change("policy.pause", REALM, "job");
    Thread.sleep(Duration.ofSeconds(15));

    assertThat(get(task)).contains("completed");
  }

  private void fillUntilTheAlarmSays(String remedy) throws InterruptedException {
    startLargeTask();
    startLargeTask();
    assertThatThrownBy(this::startLargeTask).hasMessageContaining("limit_exceeded");
    fleet.awaitAlarm(REFUSED + remedy + ".*");
  }

  private void loadPolicy(String name, String prefix, String keep) throws InterruptedException {
    String policy = "name: %s\nuri: %s\nmatch: prefix\ndurable: true\ntasks: {keep: %s}";
    fleet.cluster.change("policy.load", REALM, policy.formatted(name, prefix, keep));
  }

  private Object startLargeTask() {
    List<String> args = List.of("x".repeat(200_000));
    return ((Map<?, ?>) client.call("starling.task.start", JOB, args).join().value()).get("id");
  }

  private String get(Object task) {
    return String.valueOf(client.call("starling.task.get", task).join().value());
  }
}
