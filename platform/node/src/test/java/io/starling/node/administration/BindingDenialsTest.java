package io.starling.node.administration;

import static io.starling.node.testing.TestNode.outcome;
import static java.util.Collections.singletonMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.ClientConfig;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Receivers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Ann is in staff and contractors, and tries to leave the contractors' restrictions behind. */
@Timeout(120)
@FullTier
class BindingDenialsTest {

  private static final String REALMS =
      """
      realms:
        - uri: desk
          authmethods: [wampcra, ticket, password]
          dynamic_authenticator: {procedure: desk.login, authmethods: [password], timeout: 1m}
          groups: [{name: staff}, {name: outsiders}, {name: contractors, groups: [outsiders]}]
          users:
            - {username: ann, password: secret, groups: [staff, contractors]}
            - {username: service, password: secret}
          sources:
            - {usernames: all, authmethod: wampcra}
            - {usernames: all, authmethod: ticket}
            - {usernames: all, authmethod: password}
          event_history: [{uri: desk.news., match: prefix}]
          grants:
            - {roles: [service], permissions: [wamp.register, wamp.publish], uri: "*"}
            - {roles: [service], permissions: [wamp.register], uri: desk.login}
            - {roles: [service], permissions: [wamp.call], uri: wamp.session.kill_by_authrole}
            - {roles: [staff], permissions: [wamp.subscribe], uri: desk., match: prefix}
            - {roles: [staff], permissions: [wamp.call, starling.issue], uri: "*"}
            - {roles: [contractors], permissions: [wamp.subscribe], uri: agency}
            - {roles: [contractors], permissions: [wamp.subscribe], uri: desk.payroll, effect: deny}
            - {roles: [outsiders], permissions: [wamp.subscribe], uri: 'desk.{authid}', effect: deny}
      """;
  private static final Authentication ANN = Authentication.wampCra("ann", "secret");

  private static TestNode first;
  private static TestNode second;
  private static WampClient admin;
  private static WampClient service;

  @BeforeAll
  static void start(@TempDir Path one, @TempDir Path two) throws IOException {
    first = TestNode.start(one, REALMS, TestNode.clustered("a"));
    second = TestNode.start(two, REALMS, TestNode.joining("b", first));
    admin = first.administrator();
    first
        .join("desk", Authentication.wampCra("service", "secret"))
        .register("desk.login", _ -> Map.of("roles", List.of("staff", "contractors")))
        .join();
    service = second.join("desk", Authentication.wampCra("service", "secret"));
  }

  @AfterAll
  static void stop() {
    second.close();
    first.close();
  }

  @AfterEach
  void removeTheKey() {
    setBinding(null);
  }

  private static void setBinding(@Nullable Boolean isBinding) {
    admin.call("starling.realm.update", "desk", singletonMap("binding_denials", isBinding)).join();
  }

  private static WampClient annAsStaff(String way) {
    if (way.equals("ticket")) {
      CallRequest issue =
          CallRequest.to("starling.ticket.issue").withKwargs(Map.of("roles", List.of("staff")));
      Map<?, ?> issued = (Map<?, ?>) first.join("desk", ANN).call(issue).join().value();
      return first.join("desk", Authentication.ticket("ann", (String) issued.get("ticket")));
    }
    return WampClient.connect(
            ClientConfig.builder(
                    "ws://" + first.node().listeners().get("http").getFirst() + "/ws", "desk")
                .authentication(
                    way.equals("external") ? Authentication.password("ann", "any") : ANN)
                .authrole("staff")
                .build())
        .join();
  }

  private static List<String> topicsOf(WampClient client) {
    return Stream.of("desk.lunch", "desk.payroll", "desk.ann", "agency")
        .filter(
            topic -> client.subscribe(topic, _ -> {}).handle((_, error) -> error == null).join())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"authrole", "ticket", "external"})
  void choosingARoleRemovesOnlyGrants(String way) {
    try (WampClient ann = annAsStaff(way)) {
      assertThat(topicsOf(ann)).containsExactly("desk.lunch");

      setBinding(false);
      assertThat(topicsOf(ann)).containsExactly("desk.lunch", "desk.payroll", "desk.ann");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"authrole", "ticket", "external"})
  void anExcludedGroupHidesLiveAndStoredEventsOfAnotherNode(String way) {
    String topic = "desk.news." + way;
    List<Object> events = new CopyOnWriteArrayList<>();
    try (WampClient ann = annAsStaff(way)) {
      long id = ann.subscribe(topic, event -> events.addAll(event.args())).join().id();

      await()
          .until(
              () -> {
                publishExcluding("contractors", topic);
                publishExcluding("outsiders", topic);
                publishExcluding("guests", topic);
                return events.size() >= 2;
              });

      assertThat(events).containsOnly("not for guests");
      assertThat(outcome(ann, "wamp.subscription.get_events", id))
          .contains("not for guests")
          .doesNotContain("contractors", "outsiders");
    }
  }

  private static void publishExcluding(String group, String topic) {
    service
        .publish(
            PublishRequest.to(topic)
                .withArgs("not for " + group)
                .withRetain()
                .withReceivers(
                    new Receivers(null, null, Set.of(group), null, null, Set.of("staff"))))
        .join();
  }

  @ParameterizedTest
  @CsvSource({"all, staff", "all, outsiders", "ticket, contractors", "external, outsiders"})
  void killingAGroupEndsTheSessionsOfAllItsMembers(String way, String group) {
    try (WampClient ann = way.equals("all") ? first.join("desk", ANN) : annAsStaff(way)) {
      assertThat(kill("guests")).isZero();
      assertThat(kill(group)).isPositive();
      await().until(() -> ann.closed().isDone());
    }
  }

  private static long kill(String group) {
    return (Long) service.call("wamp.session.kill_by_authrole", group).join().value();
  }

  @Test
  void aNewParentGroupAppliesToOpenSessions() {
    try (WampClient ann = annAsStaff("authrole")) {
      publishExcluding("vendors", "desk.prices");
      await().until(() -> outcome(ann, "starling.topic.get", "desk.prices").contains("not for"));

      admin.call("starling.group.add", "desk", Map.of("name", "vendors")).join();
      admin
          .call("starling.group.update", "desk", "outsiders", Map.of("groups", List.of("vendors")))
          .join();

      await().until(() -> !outcome(ann, "starling.topic.get", "desk.prices").contains("not for"));
    }
  }

  @Test
  void theKeyAppliesToOpenSessions() {
    setBinding(false);
    try (WampClient ann = annAsStaff("authrole")) {
      publishExcluding("contractors", "desk.motto");
      await().until(() -> outcome(ann, "starling.topic.get", "desk.motto").contains("not for"));

      setBinding(true);

      await().until(() -> !outcome(ann, "starling.topic.get", "desk.motto").contains("not for"));
      assertThat(topicsOf(ann)).containsExactly("desk.lunch");
    }
  }

  @Test
  void aBackupAndAnExportHaveTheKey() {
    setBinding(false);
    admin
        .call("starling.backup.create", Map.of("filename", "desk", "realms", List.of("desk")))
        .join();
    setBinding(true);

    admin.call("starling.backup.restore", "desk").join();

    assertThat(outcome(admin, "starling.realm.export", "desk")).contains("binding_denials=false");
  }
}
