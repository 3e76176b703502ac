package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.ORDERS;
import static io.starling.distribution.load.Deployment.REALM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.RegisterRequest;
import io.starling.client.WampClient;
import io.starling.simulator.InVirtualTime;
import io.starling.testing.LongTier;
import io.starling.wamp.message.InvocationPolicy;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The remedies for alarms about consumers, callees, services and bridges. */
@LongTier
@InVirtualTime
class DeliveryRemediesTest extends AlarmScenarios {
  private static final RegisterRequest SHARED =
      RegisterRequest.of(Deployment.PROCEDURE).withInvoke(InvocationPolicy.ROUNDROBIN);

  private Host startConsumer(String whenFull) throws Exception {
    Host host = start(1, "consumers.late-after=10s");
    createRealm();
    change(
        "history.set",
        Map.of("uri", ORDERS, "durable", true, "copies", 1, "events", 10, "full", whenFull));
    change(
        "consumer.create",
        Map.of("name", "billing", "topic", ORDERS, "procedure", Deployment.PROCEDURE));
    return host;
  }

  private void publish(Host host, int events) throws InterruptedException {
    try (Visit at = new Visit(fleet.cluster, host)) {
      for (int i = 0; i < events; i++) {
        at.publish(PublishRequest.to(ORDERS).withArgs(i));
        Thread.sleep(Cluster.REPLICATION);
      }
    }
  }

  private void startCallee(Host host) {
    join(host).register(SHARED, _ -> "done").join();
  }

  @ParameterizedTest
  @ValueSource(strings = {"start a worker", "delete the consumer", "raise the limit"})
  void aFullHistoryTakesPublicationsAgain(String remedy) throws Exception {
    Host host = startConsumer("refuse");
    assertThatThrownBy(() -> publish(host, 100)).hasMessageContaining("is full");
    awaitAlarms("history_full", "consumer_behind");

    switch (remedy) {
      case "start a worker" -> startCallee(host);
      case "delete the consumer" -> fleet.cluster.change("consumer.delete", REALM, "billing");
      default -> change("history.set", Map.of("uri", ORDERS, "events", 1000));
    }
    fleet.awaitNoAlarm("history_full .*");
    publish(host, 1);
    startCallee(host);
    fleet.awaitNoAlarm("consumer_behind .*");
    assertThat(fleet.hasAlarm("durable_data_lost .*")).isEqualTo(remedy.startsWith("delete"));
  }

  @Test
  void aLossIsReportedForAnHourAfterItsCauseIsRemoved() throws Exception {
    Host host = startConsumer("drop_oldest");
    change("consumer.pause", "billing");
    publish(host, 100);
    awaitAlarms("durable_data_lost");

    change("history.set", Map.of("uri", ORDERS, "events", 1000));
    Thread.sleep(Duration.ofSeconds(30));
    host.skewClock(Duration.ofMinutes(58));
    publish(host, 100);
    awaitAlarms("durable_data_lost");
    awaitHealth();
  }

  @Test
  void aCalleeIsStartedForWaitingCalls() throws Exception {
    Host host = start(1);
    createRealm();
    change("policy.load", Map.of("name", "billing", "uri", Deployment.PROCEDURE, "wait", "2s"));
    WampClient caller = join(host);
    assertThatThrownBy(caller.call(Deployment.PROCEDURE)::join)
        .hasMessageContaining("no_such_procedure");
    awaitAlarms("policy_calls_unserved");

    startCallee(host);
    caller.call(Deployment.PROCEDURE).join();
    awaitHealth();
  }

  @Test
  void aWorkerIsStartedForBlockedTasks() throws Exception {
    Host host = start(1);
    createRealm();
    change("policy.load", ItemKind.JOB_POLICY);
    join(host).call("starling.task.start", ItemKind.JOB).join();
    fleet.awaitAlarm("tasks_blocked .*start a worker.*");

    startWorker();
    awaitHealth();
  }

  @Test
  void anEjectedCalleeIsRestarted() throws Exception {
    Host host = start(1);
    createRealm();
    change(
        "policy.load",
        Map.of(
            "name",
            "billing",
            "uri",
            Deployment.PROCEDURE,
            "eject",
            Map.of("time", "1h", "max_time", "1h")));
    startCallee(host);
    WampClient hung = join(host);
    hung.register(SHARED, _ -> new CompletableFuture<>()).join();
    WampClient caller = join(host);
    for (int i = 0; i < 12; i++) {
      caller
          .call(CallRequest.to(Deployment.PROCEDURE).withTimeout(Duration.ofSeconds(2)))
          .exceptionally(_ -> null)
          .join();
    }
    awaitAlarms("policy_callee_ejected");

    hung.close();
    startCallee(host);
    awaitHealth();
  }

  @Test
  void aServiceBehindTheGatewayIsStarted() throws Exception {
    Host gateway =
        start(
            1,
            "listeners.http.enabled=true",
            "listeners.http.bind=127.0.0.1:4000",
            "outbound.allow=127.0.0.1/32");
    fleet.cluster.change("realm.create", Map.of("uri", REALM, "security_enabled", false));
    fleet.call(
        gateway,
        "api.load",
        """
        id: shop
        realm_uri: shop
        versions:
          v1:
            base_path: /shop
            paths:
              /state: {get: {action: {type: forward, host: "http://127.0.0.1:4001", path: /ready}}}
        """);
    assertThat(get(4000, "/shop/state")).startsWith("HTTP/1.1 50");
    awaitAlarms("service_away");

    new Host(folder, "service", 1, false)
        .configure("listeners.admin-http.enabled=true", "listeners.admin-http.bind=127.0.0.1:4001")
        .start();
    assertThat(get(4000, "/shop/state")).startsWith("HTTP/1.1 20");
    Thread.sleep(Duration.ofSeconds(2));
    assertThat(fleet.alarms()).isEmpty();
  }

  @Test
  void aClonedSiteIsRebuiltFromItsExport() throws Exception {
    Host site = new Host(folder, "site", 0, false);
    Host centre = new Host(folder, "centre", 1, false);
    fleet = new Fleet(folder, 0, new Random());
    fleet.start(site);
    fleet.cluster.change("realm.create", Deployment.realm(Deployment.BRIDGE_USER));
    Map<String, ?> bridge = Deployment.bridgeTo(centre, Map.of("uri", ORDERS));
    fleet.cluster.change("bridge.load", bridge);
    awaitAlarms("bridge_down");
    centre.copyDiskOf(site);
    centre.start();
    awaitAlarms("bridge_cloned_realm");

    Object exported = fleet.call(site, "realm.export", REALM);
    site.stop();
    site.wipe();
    site.start();
    fleet.cluster.change("realm.apply", exported);
    fleet.cluster.change("bridge.load", bridge);
    awaitHealth();
  }
}
