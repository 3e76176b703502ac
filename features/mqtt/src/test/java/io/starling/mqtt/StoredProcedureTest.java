package io.starling.mqtt;

import static io.starling.mqtt.Wire.CLEAN;
import static io.starling.mqtt.Wire.RESPONSE_TOPIC;
import static io.starling.mqtt.Wire.SESSION_EXPIRY;
import static io.starling.mqtt.Wire.SUBSCRIPTION_ID;
import static io.starling.mqtt.Wire.packet;
import static io.starling.mqtt.Wire.sized;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.mqtt.Wire.Reply;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A subscription to {@code $rpc/} belongs to its persistent session. */
class StoredProcedureTest {

  private static final String STOP = "$rpc/chargers/one/stop";
  private static final String CALL = "[48,1,{},'chargers.one.stop']";
  private static final String SESSION_PRESENT = "CONNACK 0x100";

  private TestBroker broker = new TestBroker();

  @AfterEach
  void close() {
    broker.close();
  }

  private static TestClient connect(TestBroker node, int flags) {
    TestClient device = node.open(5);
    return device.send(device.connectPacket(flags, sized(SESSION_EXPIRY, 3600L), "one"));
  }

  private TestClient serve(String filter) {
    TestClient device = connect(broker, 0);
    device.output();
    return device.subscribe(filter, 1, SUBSCRIPTION_ID, 7);
  }

  private TestClient resume() {
    TestClient device = connect(broker, 0);
    assertThat(device.received()).containsExactly(SESSION_PRESENT);
    return device;
  }

  private void assertServes(TestClient device) {
    WampPeer caller = broker.wamp().send(CALL);
    Reply request = device.reply();
    assertThat(request).hasToString(STOP + " q1: ");
    assertThat(request.property(SUBSCRIPTION_ID)).hasSize(1);
    device.publish((String) request.property(RESPONSE_TOPIC).getFirst(), "stopped");
    assertThat(caller.received()).containsExactly("[50,1,{},['stopped']]");
  }

  private void assertCallFails() {
    assertThat(broker.wamp().send(CALL).received().getFirst()).contains("no_such_procedure");
  }

  @ParameterizedTest
  @ValueSource(strings = {STOP, "$rpc/chargers/+/stop", "$rpc/chargers/#"})
  void procedureReturnsWithEachConnection(String filter) {
    serve(filter).drop();
    assertCallFails();

    assertServes(resume());
    assertServes(resume());
  }

  @Test
  void procedureSurvivesAPowerCutAndARestore() throws IOException {
    serve(STOP);

    broker = broker.afterPowerCut();
    assertServes(resume());

    broker = broker.restoredFrom(broker.backUp());
    assertServes(resume());
  }

  @Test
  void clientCanSubscribeAgain() {
    serve(STOP).drop();

    assertServes(resume().subscribe(STOP, 1, SUBSCRIPTION_ID, 7));
  }

  @Test
  void cleanStartEndsTheProcedure() {
    serve(STOP).drop();

    connect(broker, CLEAN).drop();
    resume();

    assertCallFails();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void unsubscribeEndsTheProcedureEvenWhileItIsForbidden(boolean isForbidden) {
    serve(STOP).drop();
    broker.deny(_ -> isForbidden);

    assertThat(resume().send(packet(0xA2, (short) 2, sized(), STOP)).received())
        .containsExactly("UNSUBACK 2 00");

    broker.deny(_ -> false);
    resume();
    assertCallFails();
  }

  @Test
  void refusedSubscriptionIsNotStored() {
    WampPeer other = broker.wamp().send("[64,1,{},'chargers.one.stop']");
    assertThat(connect(broker, 0).request(STOP, 1).received())
        .containsExactly("CONNACK", "SUBACK 1 83");
    other.send("[6,{},'wamp.close.normal']");

    resume();

    assertCallFails();
  }

  @Test
  void procedureFollowsTheCurrentPermissions() {
    TestClient first = serve(STOP);

    broker.deny(uri -> uri.text().startsWith("chargers."));
    assertThat(first.isOpen()).isFalse();
    TestClient second = resume();
    assertThat(broker.wamp().send("[48,1,{},'wamp.registration.list']").received().getFirst())
        .contains("'exact':[]");

    broker.deny(_ -> false);
    assertServes(second);
  }

  @Test
  void clientConnectsWhileAnotherHasItsProcedureAndGetsItBackLater() {
    serve(STOP).drop();
    WampPeer other = broker.wamp().send("[64,1,{},'chargers.one.stop']");
    TestClient device = resume();
    broker.advance(Duration.ofSeconds(1));
    broker.advance(Duration.ofSeconds(1));

    other.send("[6,{},'wamp.close.normal']");
    broker.advance(Duration.ofSeconds(1));

    assertServes(device);
  }

  @Test
  void sessionKeepsItsProcedureThroughAConnectionWithMqtt3() {
    serve(STOP).drop();

    assertThat(broker.resume("one").received()).containsExactly(SESSION_PRESENT);
    assertCallFails();

    assertServes(resume());
  }

  @Test
  void eventCannotPoseAsARequest() {
    serve(STOP).drop();

    broker.wamp().send("[16,1,{'acknowledge':true},'$rpc.chargers.one.stop',['forged']]");

    assertServes(resume());
  }

  @Test
  void procedureMovesToAnotherNodeBeforeConnack() {
    try (TwoNodes nodes = new TwoNodes()) {
      nodes.a().store().follow(Set.of("node2"), true);
      nodes.b().store().follow(Set.of("node1"), true);
      nodes.settle();
      TestClient old = connect(nodes.a(), 0).request(STOP, 1);
      nodes.settle();
      WampPeer caller = nodes.a().wamp();

      TestClient moved = connect(nodes.b(), 0);
      nodes.settle();
      caller.send(CALL);
      nodes.settle();

      assertThat(old.isOpen()).isFalse();
      assertThat(moved.received()).containsExactly(SESSION_PRESENT, STOP + " q1: ");
    }
  }
}
