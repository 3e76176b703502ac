package io.starling.distribution.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.starling.client.CallRequest;
import io.starling.node.NodeInternals;
import io.starling.simulator.InVirtualTime;
import io.starling.simulator.SimulatedProcess;
import io.starling.simulator.Simulation;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A command that changes a data directory is killed at one sync after another. */
@FullTier
@InVirtualTime
class InterruptedCommandsTest extends AlarmScenarios {

  enum Command {
    LOAD,
    LOAD_DRILL("--drill"),
    LOAD_BESIDE_OTHER_REALMS("--force", "--realm", Deployment.REALM),
    LOAD_KEEPING_EVENTS("--force", "--without-events"),
    START_AFTER_LOAD,
    START_TO_REJOIN;

    @SuppressWarnings("ImmutableEnumChecker")
    final String[] options;

    Command(String... options) {
      this.options = options;
    }
  }

  private Host host;
  private Path backup;

  @ParameterizedTest
  @EnumSource(names = {"LOAD", "LOAD_KEEPING_EVENTS"})
  void someKillsLoseNothing(Command command) throws Exception {
    killAtSyncs(command, 7);
  }

  @LongTier
  @ParameterizedTest
  @EnumSource
  void noKillLosesAnything(Command command) throws Exception {
    killAtSyncs(command, 1);
  }

  @Test
  void onlyTheSameLoadFinishesAnInterruptedOne() throws Exception {
    prepare(Command.LOAD);
    assertThat(isKilled(Command.LOAD, 20)).isTrue();

    assertThatThrownBy(() -> host.loadOver(backup, "--force", "--without-events"))
        .hasMessageContainingAll("did not finish", "starling backup load " + backup);
  }

  private void killAtSyncs(Command command, int stride) throws Exception {
    prepare(command);
    for (Host each : fleet.hosts) {
      each.takeSnapshot();
    }
    int syncs = 0;
    for (; isKilled(command, syncs); syncs += stride) {
      Simulation.current().log("killed after " + syncs + " syncs");
      Throwable refusal = catchThrowable(host::start);
      if (refusal != null) {
        assertThat(refusal).hasMessageContaining("starling backup load " + backup);
        host.loadOver(backup, command.options);
        host.start();
      }
      boolean isAsBefore = refusal == null && !hadRealm(command) && !hasRealm();
      if (!isAsBefore) {
        items.expectQueuedAgain();
        assertThat(items.missing(host)).as("missing after %d syncs", syncs).isEmpty();
      }
      reset();
    }
    assertThat(syncs).isGreaterThan(stride);
  }

  private static boolean hadRealm(Command command) {
    return command.compareTo(Command.LOAD_KEEPING_EVENTS) >= 0;
  }

  private boolean hasRealm() {
    return fleet.call(host, "realm.list").toString().contains(Deployment.REALM);
  }

  private void prepare(Command command) throws Exception {
    host = start(command == Command.START_TO_REJOIN ? 2 : 1);
    host.takeSnapshot();
    Set<ItemKind> kinds = EnumSet.allOf(ItemKind.class);
    if (command == Command.LOAD_KEEPING_EVENTS) {
      kinds.removeAll(Set.of(ItemKind.MQTT, ItemKind.SESSION)); // They end with a replaced realm.
    }
    items = new StoredItems(fleet.cluster, kinds);
    items.writeAt(host);
    fleet.call(host, "backup.create", Map.of("filename", "all", "events", true));
    backup = Files.copy(host.backup("all"), folder.resolve("all"));
    host.stop();
    switch (command) {
      case LOAD, LOAD_DRILL -> {
        host.wipe();
        Files.createDirectory(host.data());
      }
      case LOAD_BESIDE_OTHER_REALMS -> host.restoreSnapshot();
      case LOAD_KEEPING_EVENTS -> {}
      case START_AFTER_LOAD -> host.load(backup);
      case START_TO_REJOIN -> removeFromCluster();
    }
  }

  private void removeFromCluster() throws Exception {
    awaitAlarms("node_down");
    fleet.cluster.call(
        fleet.hosts.getFirst(),
        CallRequest.to("starling.cluster.forget")
            .withArgs(host.toString())
            .withKwargs(Map.of("force", true)));
    host.with("rejoin: " + NodeInternals.id(host.node()));
  }

  /** Returns all machines to their snapshots, and starts the other members. */
  private void reset() throws IOException {
    for (Host each : fleet.hosts) {
      each.kill();
      each.restoreSnapshot();
    }
    fleet.hosts.stream().filter(each -> each != host).forEach(Host::start);
  }

  /** Runs a command, and returns false if it has ended before its kill. */
  private boolean isKilled(Command command, int syncs) throws InterruptedException {
    Runnable main =
        switch (command) {
          case START_AFTER_LOAD, START_TO_REJOIN -> host::startHere;
          default -> () -> host.loadOver(backup, command.options);
        };
    SimulatedProcess process = Simulation.current().newProcess("command");
    process.killAfterSyncs(syncs);
    CompletableFuture<?> end = CompletableFuture.runAsync(main, process::start);
    fleet.await("the command's end", () -> end.isDone() || !process.isAlive());
    process.kill();
    assertThat(end).isNotCompletedExceptionally();
    return !end.isDone();
  }
}
