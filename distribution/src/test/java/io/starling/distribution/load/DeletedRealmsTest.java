package io.starling.distribution.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.ClientConfig;
import io.starling.client.PublishRequest;
import io.starling.client.SessionListener;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.NodeInternals;
import io.starling.simulator.InVirtualTime;
import io.starling.testing.FullTier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node keeps nothing of what a realm was doing when it was deleted. */
@FullTier
@InVirtualTime
class DeletedRealmsTest {

  private static final List<String> REALMS = List.of("first", "second", "third");
  private static final Duration REST = Duration.ofSeconds(3);

  private interface Activity {
    void runIn(String realm) throws Exception;
  }

  @TempDir private Path folder;
  private Host host;
  private Cluster cluster;

  @BeforeEach
  void startNode() throws Exception {
    host = new Host(folder, "single", 9, false).configure("security.pbkdf-iterations=5000");
    host.start();
    cluster = new Cluster(List.of(host), new Random(1));
  }

  /** The consumers have an owner, but are too new to have saved their progress. */
  @Test
  void consumersThatWaitForAWorkerLeaveTheHeap() throws Exception {
    String type = "io.starling.events.consumer.running.DurableConsumer";
    long before = liveObjects(type);

    inRealmsThatAreDeleted(
        realm -> {
          for (int i = 0; i < 4; i++) {
            cluster.change(
                "consumer.create",
                realm,
                Map.of(
                    "name", "idle" + i, "topic", Deployment.ORDERS, "procedure", "com.none" + i));
          }
        });

    assertThat(liveObjects(type)).isLessThanOrEqualTo(before);
  }

  /** Another node deletes the realm while a report waits for the owner's slow disk. */
  @Test
  void aReportDoesNotOutliveItsRealm() throws Exception {
    Fleet fleet = new Fleet(folder, 2, new Random(1));
    cluster = fleet.cluster;
    for (int millis = 150; millis < 1_000; millis += 250) {
      fleet.hosts.getLast().process().setSyncDelay(Duration.ofMillis(millis));
      String suffix = "_" + millis;
      inRealmsThatAreDeleted(
          realm -> {
            for (int i = 0; i < 3; i++) {
              String name = "idle" + i + suffix;
              cluster.change(
                  "consumer.create",
                  realm,
                  Map.of("name", name, "topic", Deployment.ORDERS, "procedure", "com." + name));
            }
          });
      fleet.hosts.getLast().process().setSyncDelay(Duration.ZERO);
      Thread.sleep(REST.multipliedBy(2));

      assertThat(NodeInternals.store(fleet.hosts.getLast().node()).view().entries())
          .noneMatch(entry -> entry.key().type().equals("consumer-report"));
    }
  }

  @Test
  void theDecoysForUnknownUsersLeaveTheHeap() throws Exception {
    String type = "io.starling.security.authentication.Decoys$Habits";
    long before = liveObjects(type);

    inRealmsThatAreDeleted(
        realm -> {
          ClientConfig stranger =
              ClientConfig.builder(host.url(), realm)
                  .authentication(Authentication.wampCra("stranger", "a guess"))
                  .build();
          assertThatThrownBy(() -> WampClient.connect(stranger).join())
              .isInstanceOf(CompletionException.class);
          assertThat(cluster.listOnAllNodes("why.login").toString())
              .contains(realm, "no such user");
        });

    assertThat(liveObjects(type)).isLessThanOrEqualTo(before);
  }

  @Test
  void theBacklogsOfAllRulesShareOneLossCount() throws Exception {
    inRealmsThatAreDeleted(
        realm -> {
          String rule =
              "{name: %s, realm: %s, connection: default,"
                  + " out: [{topic: %s, remote: orders, durable: true}]}";
          cluster.change("mqtt_bridge.load", rule.formatted(realm, realm, Deployment.ORDERS));
          try (WampClient app = cluster.join(realm, Application.USER, new SessionListener() {})) {
            app.publish(PublishRequest.to(Deployment.ORDERS).withAcknowledge()).join();
          }
        });

    assertThat(NodeInternals.context(host.node()).storage().losses().all())
        .singleElement()
        .satisfies(count -> assertThat(count.messages()).isEqualTo(REALMS.size()));
  }

  private void inRealmsThatAreDeleted(Activity activity) throws Exception {
    for (String realm : REALMS) {
      Map<String, Object> document = new HashMap<>(Deployment.realm(Application.USER));
      document.put("uri", realm);
      document.put("authmethods", List.of("trust", "wampcra"));
      document.put("event_history", List.of(Map.of("uri", Deployment.ORDERS, "durable", true)));
      cluster.change("realm.create", document);
      cluster.change(
          "source.add",
          realm,
          Map.of("usernames", "all", "authmethod", "wampcra", "cidr", "127.0.0.0/8"));
      activity.runIn(realm);
      cluster.change("realm.delete", realm);
    }
    Thread.sleep(REST);
  }

  private static long liveObjects(String type) throws Exception {
    return ClassHistogram.ofThisJvm().objects().getOrDefault(type, 0L);
  }
}
