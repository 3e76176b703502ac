package io.starling.mqtt.persistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.mqtt.persistent.state.Owner;
import io.starling.security.directory.NameHistory;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Nodes a and b delete and recreate a user during a network partition. The old user still logs in
 * on c and d, with the client id that the new user has.
 */
@ParameterizedClass
@ValueSource(longs = {1, 2, 3})
final class RecreatedUserTest {

  private static final NameHistory OLD = new NameHistory(1, 0, 1);

  private final SimulatedCluster cluster;
  private final SimulatedCluster.Node a;
  private final SimulatedCluster.Node b;
  private final SimulatedCluster.Node c;
  private final SimulatedCluster.Node d;
  private final SimulatedDevice oldUser;
  private SimulatedDevice newUser;
  private NameHistory recreated;

  RecreatedUserTest(long seed) {
    cluster = new SimulatedCluster(new Random(seed), 4, 2);
    a = cluster.nodes().get(0);
    b = cluster.nodes().get(1);
    c = cluster.nodes().get(2);
    d = cluster.nodes().get(3);
    oldUser = deviceOf(OLD);
  }

  @BeforeEach
  void partition() {
    cluster.run(3000);
    cluster.nodes().forEach(node -> node.learn("ann", OLD, false));
    cluster.partition(Set.of(c, d));
    cluster.run(15_000);
  }

  @Test
  void theNewUsersSessionOutlivesALaterConnectionOfTheOldUser() {
    recreateAndQueue();
    visit(oldUser, c);

    heal();

    assertThatTheNewUserGetsOnlyTheirMessage();
    assertThat(cluster.losses()).isEmpty();
  }

  @Test
  void anOldUserWhoStaysConnectedOrReconnectsGetsNothing() {
    recreateAndQueue();
    connect(oldUser, c);

    heal();
    connect(oldUser, d);

    assertThat(oldUser.received()).isEmpty();
    assertThatTheNewUserGetsOnlyTheirMessage();
  }

  @Test
  void theSessionSurvivesIfTheDeletionArrivesBeforeIt() {
    recreateAndQueue();
    visit(oldUser, c);
    spreadTheDeletion();

    heal();

    assertThatTheNewUserGetsOnlyTheirMessage();
  }

  @Test
  void anUndecidedConflictSurvivesARestartOfAllNodes() {
    recreateAndQueue();
    connect(oldUser, c);
    cluster.nodes().forEach(node -> node.learn("ann", OLD, false));
    heal();
    assertThat(oldUser.received()).isEmpty();

    cluster.nodes().forEach(SimulatedCluster.Node::kill);
    cluster.nodes().forEach(SimulatedCluster.Node::start);
    cluster.run(15_000);

    assertThatTheNewUserGetsOnlyTheirMessage();
  }

  @Test
  void theNewUserInheritsNeitherQueuedNorUnacknowledgedMessages() {
    connect(oldUser, c);
    oldUser.withholdNextAcknowledgement();
    publish("unacknowledged", c);
    oldUser.sleep(true);
    publish("queued", c);
    recreateAndQueue();

    heal();

    assertThatTheNewUserGetsOnlyTheirMessage();
    assertThat(cluster.losses()).isEqualTo(Map.of(Loss.SESSION_ENDED, 2L));
  }

  @Test
  void aMessageThatTheOldUserLeftUnacknowledgedLastIsNotRepeated() {
    visit(oldUser, c);
    publish("unacknowledged", c);
    recreateAndQueue();
    oldUser.withholdNextAcknowledgement();
    visit(oldUser, c);

    heal();

    assertThatTheNewUserGetsOnlyTheirMessage();
  }

  @Test
  void aDeletionByAClockThatWasAheadCostsTheNewUserNoMessage() {
    recreateAndQueue(a.process().latestMillis() + 60_000);

    heal();
    cluster.run(120_000);

    assertThatTheNewUserGetsOnlyTheirMessage();
  }

  @Test
  void deletingTheSessionFreesTheClientIdIfTheNewUserWasLost() {
    recreateAndQueue();
    visit(oldUser, c);

    assertThatADeletionFreesTheClientId();
  }

  @Test
  void deletingTheSessionFreesTheClientIdAfterTheOldUsersSessionHasEnded() {
    recreateAndQueue();
    visit(oldUser, c);
    deleteSession();

    assertThatADeletionFreesTheClientId();
  }

  private void assertThatADeletionFreesTheClientId() {
    cluster.nodes().forEach(node -> node.learn("ann", OLD, true));
    heal();

    deleteSession();

    SimulatedDevice device = deviceOf(OLD);
    connect(device, a);
    publish("later", b);
    assertThat(device.received()).containsExactly("q1 later 1");
    assertThat(cluster.losses()).isEqualTo(Map.of(Loss.SESSION_ENDED, 1L));
  }

  private void deleteSession() {
    c.process().execute(store -> store.delete(oldUser.id(), _ -> {}));
    cluster.run(3000);
  }

  private SimulatedDevice deviceOf(NameHistory user) {
    Owner owner = new Owner("realm", 0, "ann", "device", user.heldSinceMillis(), "user");
    return new SimulatedDevice(cluster, owner, "t/#", 1);
  }

  private void recreateAndQueue() {
    recreateAndQueue(a.process().latestMillis());
  }

  private void recreateAndQueue(long millis) {
    recreated = new NameHistory(millis, millis, millis);
    a.learn("ann", recreated, false);
    b.learn("ann", recreated, false);
    newUser = deviceOf(recreated);
    visit(newUser, a);
    publish("new", a);
  }

  private void connect(SimulatedDevice device, SimulatedCluster.Node node) {
    device.connect(node);
    cluster.run(5000);
  }

  private void visit(SimulatedDevice device, SimulatedCluster.Node node) {
    connect(device, node);
    device.sleep(true);
    cluster.run(1000);
  }

  /** Waits for longer than the clocks of two nodes can differ. */
  private void publish(String clientId, SimulatedCluster.Node node) {
    SimulatedDevice publisher = new SimulatedDevice(cluster, clientId, "none", 1);
    connect(publisher, node);
    publisher.publish(1);
    cluster.run(5000);
    assertThat(publisher.acknowledged()).hasSize(1);
  }

  private void heal() {
    cluster.partition(Set.of());
    cluster.run(15_000);
  }

  private void spreadTheDeletion() {
    cluster.nodes().forEach(node -> node.learn("ann", recreated, true));
    cluster.run(3000);
  }

  private void assertThatTheNewUserGetsOnlyTheirMessage() {
    spreadTheDeletion();
    assertThat(cluster.nodes())
        .allSatisfy(node -> assertThat(newUser.filtersOn(node)).containsExactly("t/#"));
    connect(newUser, d);
    assertThat(newUser.received()).containsExactly("q1 new 1");
  }
}
