package io.starling.mqtt;

import static io.starling.mqtt.Wire.bytes;
import static io.starling.mqtt.Wire.packet;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.mqtt.persistent.Loss;
import io.starling.mqtt.persistent.state.Owner;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes of roles and grants apply to queues, and nothing is inherited from a deleted name. */
class AccessChangeTest {

  private TestBroker broker = new TestBroker();

  @AfterEach
  void close() {
    broker.close();
  }

  private TestClient login() {
    TestClient client = broker.open(4);
    return client.send(
        client.connectPacket(Wire.USER | Wire.PASSWORD, bytes(), "device", "ann", "secret"));
  }

  @Test
  void demotedUserGetsNoQueuedEventForTheOldRole() {
    broker.assignRole("admin");
    login().request("news", 1).drop();
    broker
        .wamp()
        .send("[16,1,{'eligible_authrole':['admin']},'news',['for admins']]")
        .send("[16,2,{'exclude_authrole':['guest']},'news',['not for guests']]")
        .send("[16,3,{'eligible_authrole':['admin','guest']},'news',['for both']]");
    broker = broker.afterPowerCut();

    broker.assignRole("guest");

    assertThat(login().received()).containsExactly("CONNACK 0x100", "news q1: for both");
    assertThat(broker.store().losses()).isEqualTo(Map.of(Loss.NOT_AUTHORIZED, 2L));
  }

  @Test
  void userWhoJoinsAnExcludedGroupGetsNoQueuedEvent() {
    broker.assignRole("staff");
    login().request("news", 1).drop();
    broker.wamp().send("[16,1,{'exclude_authrole':['billing']},'news',['not for billing']]");

    broker.assignRole("billing,staff");

    assertThat(login().received()).containsExactly("CONNACK 0x100");
    assertThat(broker.store().losses()).isEqualTo(Map.of(Loss.NOT_AUTHORIZED, 1L));
  }

  @Test
  void declinedGroupExcludesFromAQueuedEvent() {
    broker.assignRole("staff", "billing");
    login().request("news", 1).drop();

    broker.wamp().send("[16,1,{'exclude_authrole':['billing']},'news',['not for billing']]");

    assertThat(login().received()).containsExactly("CONNACK 0x100");
  }

  @Test
  void demotedUserGetsNoQueuedRetainedMessageForTheOldRole() {
    broker.assignRole("admin");
    String retain = "[16,%d,{'retain':true,%s},'news.%1$d',['%s']]";
    broker
        .wamp()
        .send(retain.formatted(1, "'eligible_authrole':['admin']", "for admins"))
        .send(retain.formatted(2, "'exclude_authrole':['guest']", "not for guests"))
        .send(retain.formatted(3, "'eligible_authrole':['admin','guest']", "for both"));
    TestClient device = login().request("news/+", 1);
    assertThat(device.received()).anyMatch(it -> it.matches("news/1 q1.*for admins"));
    device.drop();
    broker = broker.afterPowerCut();

    broker.assignRole("guest");

    assertThat(login().received()).hasSize(2).last().asString().endsWith("for both");
    assertThat(broker.store().losses()).isEqualTo(Map.of(Loss.NOT_AUTHORIZED, 2L));
  }

  @Test
  void promotedUserGetsTheEventsOfTheNewRoleWithoutReconnecting() {
    TestClient device = login().request("news", 1);
    device.output();

    broker.assignRole("admin");
    broker.wamp().send("[16,1,{'eligible_authrole':['admin']},'news',['for admins']]");

    assertThat(device.received()).containsExactly("news q1: for admins");
  }

  @ParameterizedTest
  @ValueSource(strings = {"news", "$share/g/news"})
  void restoredGrantReachesAConnectedClient(String filter) {
    login().request(filter, 1).drop();
    broker.deny(uri -> uri.text().equals("news"));
    TestClient device = login();
    device.output();

    broker.deny(_ -> false);
    broker.client(5).publish(2, 1, "news", "first").publish("news", "second");

    assertThat(device.received()).containsExactly("news q1: first", "news q0: second");
  }

  @ParameterizedTest
  @ValueSource(strings = {"user", "session", "subscription"})
  void newGroupInheritsNoMessageOfADeletedNamesake(String deleted) {
    TestClient member = login().request("$share/g/jobs", 1);
    broker.client(5).publish(2, 1, "jobs", "old");

    switch (deleted) {
      case "user" -> broker.store().deleteUser("ann");
      case "subscription" -> member.send(packet(0xA2, (short) 2, "$share/g/jobs"));
      default -> {
        long id = new Owner("realm1", 0, "ann", "device", 0, "user").id();
        broker.store().execute(store -> store.delete(id, _ -> {}));
      }
    }
    broker.advance(Duration.ofSeconds(2));
    member.drop();

    TestClient newcomer = broker.client(5).request("$share/g/jobs", 1);
    broker.advance(Duration.ofSeconds(2));
    assertThat(newcomer.received()).containsExactly("SUBACK 1 01");
    assertThat(broker.store().losses()).isEqualTo(Map.of(Loss.SESSION_ENDED, 1L));
  }

  @Test
  void recreatedRealmStartsItsSystemTopicsAtZero() {
    broker.client(5).publish("a", "1").publish("a", "2").drop();

    broker.recreateRealm();

    assertThat(broker.client(5).request("$SYS/broker/publish/messages/received", 0).received())
        .endsWith("$SYS/broker/publish/messages/received q0 retained: 0");
  }
}
