package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.node.Node;
import io.starling.node.NodeInternals;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.node.testing.TestNode;
import io.starling.simulator.InVirtualTime;
import io.starling.testing.LongTier;
import io.starling.transport.tls.SelfSigned;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The remedies for alarms about a node's configuration, limits, listeners and threads. */
@LongTier
@InVirtualTime
class NodeRemediesTest extends AlarmScenarios {
  @ParameterizedTest
  @ValueSource(strings = {"delete documents", "delete users", "raise the limit"})
  void storedDataIsDeletedOrItsQuotaRaised(String remedy) throws Exception {
    Host host = start(1, "limits.store-per-realm=64KiB");
    createRealm();
    for (int i = 0; !fleet.hasAlarm("store_quota_reached .*another 30 days"); i++) {
      change("user.add", Map.of("username", "n" + i));
      change("policy.load", Map.of("name", "n" + i, "uri", "com.n" + i, "wait", "1s"));
      Thread.sleep(Duration.ofSeconds(1));
    }

    switch (remedy) {
      case "delete documents" -> deleteTen("policy");
      case "delete users" -> {
        deleteTen("user");
        host.skewClock(Duration.ofDays(30));
      }
      default -> restart(host, "limits.store-per-realm=128KiB");
    }
    awaitHealth();
  }

  private void deleteTen(String kind) throws InterruptedException {
    for (int i = 0; i < 10; i++) {
      change(kind + ".delete", "n" + i);
    }
  }

  @Test
  void aCorrectedConfigurationIsReloaded() throws Exception {
    String realm = "realms: [{uri: shop, event_history: [%s], tools: [%s]}]";
    String wrong = realm.formatted("{uri: com.a.*}, {uri: com.b, full: refuse}", "{title: Price}");
    String right =
        realm.formatted(
            "{uri: com.a., match: prefix}, {uri: com.b, full: refuse, durable: true}",
            "{title: Price, procedure: com.price}");
    Path file = folder.resolve("starling.yaml");
    try (TestNode started = TestNode.start(folder, wrong)) {
      Node node = started.node();
      node.reloadFrom(() -> Configurations.load(ConfigurationSources.none().withFile(file)));
      Thread.sleep(Duration.ofSeconds(2));
      assertThat(NodeInternals.alarms(node))
          .contains("config_mistake", "history_matches_nothing", "document_unusable");

      Files.writeString(file, Files.readString(file).replace(wrong, right));
      node.reload();
      Thread.sleep(Duration.ofSeconds(2));
      assertThat(NodeInternals.alarms(node)).isEmpty();
    }
  }

  @Test
  void aHistoryAboveTheLimitIsDeleted() throws Exception {
    Host host = start(1);
    createRealm();
    change("history.set", Map.of("uri", ORDERS));
    change("history.set", Map.of("uri", Deployment.RETURNS));
    restart(host, "limits.histories-per-realm=1");
    awaitAlarms("too_many_histories");

    change("history.delete", ORDERS);
    awaitHealth();
  }

  @Test
  void aLargerBudgetTakesTheSameLoad() throws Exception {
    Host host = start(1, "limits.memory-budget=16MiB");
    createRealm();
    change("history.set", Map.of("uri", ORDERS));
    assertThat(exceedsBudget(host)).isTrue();

    restart(host, "limits.memory-budget=64MiB");
    assertThat(exceedsBudget(host)).isFalse();
  }

  private boolean exceedsBudget(Host host) throws InterruptedException {
    WampClient client = join(host);
    for (int i = 0; i < 40; i++) {
      client
          .publish(PublishRequest.to(ORDERS).withArgs("x".repeat(250_000)).withAcknowledge())
          .join();
      Thread.sleep(Duration.ofMillis(500));
      if (fleet.hasAlarm("memory_budget_reached .*")) {
        return true;
      }
    }
    return false;
  }

  @Test
  void aNodeGetsTheSameBudgetAsTheOthers() throws Exception {
    Host small = start(2, "presence.state-size=16KiB");
    createRealm();
    change("grant.create", Deployment.grant(Application.USER, "starling.presence.join"));
    restart(small, "limits.memory-budget=16MiB");
    for (int i = 0; i < 20; i++) {
      WampClient client = join(fleet.hosts.getFirst());
      for (int room = 0; room < 30; room++) {
        client
            .call("starling.presence.join", "com.room." + room, Map.of("note", "x".repeat(15_000)))
            .join();
      }
    }
    awaitAlarms("presence_incomplete");

    restart(small);
    awaitHealth();
  }

  @Test
  void aNodeWithAStuckEventLoopIsRestarted() throws Exception {
    Host host = start(1);
    NodeInternals.stallLoops(host.node());
    Thread.sleep(Duration.ofSeconds(10));
    assertThat(NodeInternals.alarms(host.node())).contains("thread_stalled");

    host.kill();
    host.start();
    awaitHealth();
  }

  @Test
  void aListenerIsResumed() throws Exception {
    Host host = start(1);
    fleet.call(host, "listener.suspend", "mqtt");
    awaitAlarms("listener_suspended");

    fleet.call(host, "listener.resume", "mqtt");
    awaitHealth();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCertificateFileIsReplaced(boolean hasEnded) throws Exception {
    writeCertificate(Duration.ofMinutes(hasEnded ? 1 : 60));
    start(
        1,
        "listeners.mqtt.tls.certificate=" + folder.resolve("certificate.pem"),
        "listeners.mqtt.tls.key=" + folder.resolve("key.pem"));
    awaitAlarms(hasEnded ? "certificate_ended" : "certificate_ends_soon");

    writeCertificate(Duration.ofDays(90));
    awaitHealth();
  }

  private void writeCertificate(Duration valid) throws Exception {
    SelfSigned made = SelfSigned.make("CN=node", valid, List.of());
    writePem("certificate.pem", "CERTIFICATE", made.certificate().getEncoded());
    writePem("key.pem", "PRIVATE KEY", made.key().getEncoded());
  }

  private void writePem(String file, String type, byte[] content) throws IOException {
    Files.writeString(
        folder.resolve(file),
        "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
            .formatted(type, Base64.getMimeEncoder().encodeToString(content)));
  }
}
