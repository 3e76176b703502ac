package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.REALM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.SessionListener;
import io.starling.client.WampClient;
import io.starling.simulator.InVirtualTime;
import io.starling.testing.FullTier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes run without the members that outlived them. All data is of kinds that every node gets. */
@FullTier
@InVirtualTime
class StaleNodeTest {
  private static final Duration NOTICE = Duration.ofSeconds(7);

  @TempDir private Path folder;

  private Fleet fleet;

  private void start(int nodes) throws Exception {
    fleet = new Fleet(folder, nodes, new Random());
    fleet.cluster.change("realm.create", Deployment.realm(Application.USER));
    fleet.cluster.change("grant.create", REALM, Deployment.grant(Application.USER, "wamp.call"));
    fleet.cluster.change(
        "policy.load", REALM, Map.of("name", "job", "uri", "com.job", "durable", true));
    write();
  }

  private void write() throws InterruptedException {
    try (WampClient client =
        fleet.cluster.join(
            fleet.hosts.getLast(), REALM, Application.USER, new SessionListener() {})) {
      client.call("starling.task.start", "com.job").join();
      client
          .publish(PublishRequest.to("com.state").withArgs(1).withRetain().withAcknowledge())
          .join();
    }
    Thread.sleep(Duration.ofSeconds(2));
  }

  /** Leaves only nodes running that have missed a write, and returns the others. */
  private List<Host> startStale(int nodes, int staleNodes) throws Exception {
    start(nodes);
    List<Host> stale = List.copyOf(fleet.hosts.subList(0, staleNodes));
    stale.forEach(fleet::kill);
    Thread.sleep(NOTICE);
    write();
    List<Host> holders = List.copyOf(fleet.hosts);
    holders.forEach(fleet::kill);
    stale.forEach(fleet::start);
    Thread.sleep(NOTICE);
    return holders;
  }

  private void forget(Host member, boolean isForced) throws InterruptedException {
    fleet.cluster.call(
        fleet.hosts.getFirst(),
        CallRequest.to("starling.cluster.forget")
            .withArgs(member.toString())
            .withKwargs(Map.of("force", isForced)));
    Thread.sleep(Duration.ofSeconds(1));
  }

  private void assertNeeds(Host member) {
    assertThatThrownBy(fleet.cluster::backUp)
        .hasMessageContainingAll("incomplete", "task queue", "retained events", "store changes");
    CallRequest withoutEvents =
        CallRequest.to("starling.backup.create")
            .withArgs(Map.of("filename", "store", "events", false));
    assertThat(fleet.cluster.call(fleet.hosts.getFirst(), withoutEvents).kwargs().toString())
        .contains("may be out of date");
    assertThatThrownBy(() -> forget(member, false)).hasMessageContaining("could lose data");
    assertThat(fleet.alarms())
        .anyMatch(it -> it.matches("data_unreachable task.*" + member + ".*"));
  }

  @ParameterizedTest
  @CsvSource({"3, 1", "2, 1", "3, 2"})
  void noBackupIsWholeUntilTheHoldersReturn(int nodes, int staleNodes) throws Exception {
    List<Host> holders = startStale(nodes, staleNodes);
    assertNeeds(holders.getFirst());

    holders.forEach(holder -> Thread.startVirtualThread(() -> fleet.start(holder)));
    assertThat(firstWholeBackup().get("task_records")).isEqualTo(2L);
    fleet.awaitNoAlarm("data_.*");
  }

  @Test
  void aHistoryShowsTheAgeOfEventsThatOnlyAReplicaHas() throws Exception {
    start(2);
    fleet.cluster.change("history.set", REALM, Map.of("uri", "com.state", "durable", true));
    write();
    Object oldest = fleet.cluster.get("history.get", REALM, "com.state").get("oldest_at");

    fleet.kill(fleet.hosts.getLast());
    Thread.sleep(NOTICE);

    assertThat(fleet.cluster.get("history.get", REALM, "com.state").get("oldest_at"))
        .isNotNull()
        .isEqualTo(oldest);
  }

  private Map<?, ?> firstWholeBackup() throws InterruptedException {
    for (int attempt = 0; ; attempt++) {
      try {
        Map<String, ?> backup = Map.of("events", true, "filename", "attempt-" + attempt);
        return (Map<?, ?>) fleet.call(fleet.hosts.getFirst(), "backup.create", backup);
      } catch (CompletionException refusal) {
        assertThat(refusal).hasMessageContaining("incomplete");
        Thread.sleep(10L * attempt);
      }
    }
  }

  @Test
  void eachHolderIsForgottenOnlyByForceAndTheLastOneClaimsNoLoss() throws Exception {
    List<Host> holders = startStale(3, 1);
    fleet.awaitReady(fleet.add());
    Thread.sleep(NOTICE);

    forget(holders.getFirst(), true);
    assertNeeds(holders.getLast());
    assertThat(fleet.hasAlarm("durable_data_lost.*")).isFalse();

    assertThatThrownBy(() -> forget(holders.getLast(), false))
        .hasMessageEndingWith("use --force to accept that risk");
    forget(holders.getLast(), true);
    fleet.awaitNoAlarm("data_.*");
    Thread.sleep(NOTICE);
    assertThat(fleet.hasAlarm("durable_data_lost.*")).isFalse();
    assertThat(fleet.call(fleet.hosts.getFirst(), "why.dropped"))
        .asString()
        .contains("task", "possibly_lost", "no node knows whether");
    assertThat(fleet.cluster.backUp()).exists();
  }

  @Test
  void aFrozenNodeDoesNotKnowWhenTheOtherOneStopped() throws Exception {
    start(2);
    fleet.hosts.getFirst().freeze();
    Thread.sleep(NOTICE);
    write();
    Host holder = fleet.kill(fleet.hosts.getLast());
    fleet.hosts.getFirst().thaw();
    Thread.sleep(NOTICE);

    assertNeeds(holder);
  }

  @ParameterizedTest
  @CsvSource({"2, 1", "4, 2"})
  void nodesThatSawTheOthersFailNeedNothingFromThemEvenAfterARestart(int nodes, int failures)
      throws Exception {
    start(nodes);
    List<Host> failed = List.copyOf(fleet.hosts.subList(0, failures));
    failed.forEach(fleet::kill);
    Thread.sleep(NOTICE);
    List<Host> survivors = List.copyOf(fleet.hosts);
    survivors.forEach(fleet::kill);
    survivors.forEach(fleet::start);
    Thread.sleep(NOTICE);

    assertThat(fleet.cluster.backUp()).exists();
    for (Host member : failed) {
      forget(member, false);
    }
    assertThat(fleet.hasAlarm("(data_unreachable|durable_data_lost).*")).isFalse();
  }
}
