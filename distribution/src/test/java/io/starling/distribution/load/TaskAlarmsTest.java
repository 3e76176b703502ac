package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.REALM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.CallRequest;
import io.starling.client.RegisterRequest;
import io.starling.client.SessionListener;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.simulator.InVirtualTime;
import io.starling.testing.FullTier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The alarms about failed and blocked tasks end when an operator does what they say. */
@FullTier
@InVirtualTime
class TaskAlarmsTest {

  private static final String JOB = "com.job";
  private static final String FAILED = "tasks_failed com.job in shop: .*";

  @TempDir private Path folder;
  private final List<Object> done = new ArrayList<>();
  private Fleet fleet;
  private WampClient client;
  private boolean isBroken;

  @Test
  void onlyUnreadFailuresRaiseTheAlarmAndAreRetried() throws Exception {
    start(2);
    isBroken = true;
    Object abandoned = startTask("abandoned");
    Object polled = startTask("polled");
    Object followed = startTask("followed");
    startWorker();
    try (WampClient leaving = join()) {
      follow(leaving, abandoned);
      Thread.sleep(Duration.ofMillis(500));
    }
    follow(client, followed).join();
    Thread.sleep(Duration.ofSeconds(2));
    client.call("starling.task.get", polled).join();
    client.call("starling.task.list").join();
    administer("inspect", Map.of(), abandoned);

    fleet.awaitAlarm(FAILED);
    assertThat(fleet.hasAlarm("durable_data_lost.*")).isFalse();
    restartAll();
    fleet.awaitAlarm(
        FAILED + "a task has failed.*'starling task inspect shop " + abandoned + "'.*");
    isBroken = false;
    startWorker();
    obey("retry");

    fleet.awaitNoAlarm(FAILED);
    fleet.await("the task has run", () -> !done.isEmpty());
    assertThat(done).containsExactly("abandoned");
  }

  @Test
  void aDeletedUsersTaskCannotBeRetriedButDeleted() throws Exception {
    start(1);
    Object task = startTask("orphan");
    fleet.cluster.change("user.delete", REALM, Application.USER);
    fleet.awaitAlarm(FAILED);

    assertThatThrownBy(() -> administer("retry", Map.of(), task))
        .hasMessageContaining("was deleted, so it can never run; delete the task");
    obey("delete");
    fleet.awaitNoAlarm(FAILED);
  }

  @Test
  void heldTasksWaitAcrossRestartsUntilTheyAreReleased() throws Exception {
    start(2);
    administer("hold", Map.of("procedure", JOB));
    Object retried = startTask("retried");
    administer("cancel", Map.of(), retried);
    restartAll();
    startWorker();
    startTask("new");
    assertThat(administer("retry", Map.of(), retried)).contains("reason=held");

    fleet.awaitAlarm("tasks_blocked shop: .*'starling task release'.*");
    assertThat(done).isEmpty();
    administer("release", Map.of());
    fleet.awaitNoAlarm("tasks_blocked .*");
    fleet.await("both tasks have run", () -> done.size() == 2);
  }

  @Test
  void aNewRealmInheritsNoHold() throws Exception {
    start(1);
    administer("hold", Map.of());
    startTask("old");
    assertThat(administer("status", Map.of())).contains("state=paused");
    assertThatThrownBy(() -> administer("release", Map.of("procedure", JOB)))
        .hasMessageContaining("release them together");
    fleet.cluster.change("realm.delete", REALM);
    createRealm();
    startWorker();
    startTask("new");

    fleet.await("the task has run", () -> done.contains("new"));
  }

  private void start(int nodes) throws Exception {
    fleet = new Fleet(folder, nodes, new Random(1));
    createRealm();
  }

  private void createRealm() throws InterruptedException {
    fleet.cluster.change("realm.create", Deployment.realm(Application.USER));
    fleet.cluster.change("grant.create", REALM, Deployment.grant(Application.USER, "wamp.call"));
    fleet.cluster.change(
        "policy.load",
        REALM,
        Map.of(
            "name",
            "job",
            "uri",
            JOB,
            "durable",
            true,
            "tasks",
            Map.of("retry_errors", true, "attempts", 1)));
    client = join();
  }

  private void restartAll() throws InterruptedException {
    for (Host host : List.copyOf(fleet.hosts)) {
      fleet.awaitReady(fleet.start(fleet.kill(host)));
    }
    client = join();
  }

  private WampClient join() {
    return fleet.cluster.join(
        fleet.hosts.getLast(), REALM, Application.USER, new SessionListener() {});
  }

  private void startWorker() {
    join()
        .register(
            RegisterRequest.of(JOB),
            call -> {
              if (isBroken) {
                throw new WampException("com.error.broken", "broken");
              }
              return done.add(call.args().getFirst());
            })
        .join();
  }

  private Object startTask(String name) {
    CallRequest start =
        CallRequest.to("starling.task.start")
            .withArgs(JOB, List.of(name))
            .withKwargs(Map.of("delay", "2s"));
    return ((Map<?, ?>) client.call(start).join().value()).get("id");
  }

  private static CompletableFuture<?> follow(WampClient follower, Object task) {
    return follower.call(
        CallRequest.to("starling.task.follow").withArgs(task).withProgress(_ -> {}));
  }

  /** Makes the call of a command that the alarm advises. */
  private void obey(String verb) {
    assertThat(fleet.alarms().toString())
        .contains("'starling task " + verb + " shop --procedure com.job --unread'");
    assertThat(administer(verb + "_many", Map.of("procedure", JOB, "unread", true)))
        .contains("ed=1,");
  }

  private String administer(String verb, Map<String, ?> keywords, Object... args) {
    CallRequest request =
        CallRequest.to("starling.realm.task." + verb)
            .withArgs(Stream.concat(Stream.of(REALM), Stream.of(args)).toArray())
            .withKwargs(keywords);
    return String.valueOf(fleet.cluster.call(fleet.hosts.getFirst(), request).value());
  }
}
