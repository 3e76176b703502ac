package io.starling.events.consumer;

import static io.starling.events.consumer.ConsumerNode.PROCEDURE;
import static io.starling.events.consumer.ConsumerNode.billing;
import static io.starling.events.consumer.ConsumerNode.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallResult;
import io.starling.client.ClientConfig;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.client.auth.Authentication;
import io.starling.kit.testing.SmallNode;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A consumer can do what its creator can do, and no more. */
@Timeout(90)
@FullTier
class ConsumerPermissionsTest {

  private final ConsumerNode shop = new ConsumerNode();

  @AfterEach
  void stop() {
    shop.close();
  }

  private void grantCall(String user, String procedure) {
    grant(user, "wamp.call", procedure);
  }

  private void grant(String user, String permission, String uri) {
    Map<String, ?> grant = Map.of("roles", user, "permissions", List.of(permission), "uri", uri);
    shop.root().call("starling.grant.create", "shop", grant).join();
  }

  private void publish(long number, Set<String> excludedRoles, Set<String> eligibleRoles) {
    shop.history.publish(
        Payload.of(List.of(number), Map.of()),
        new Receivers(null, null, excludedRoles, null, null, eligibleRoles));
  }

  @Test
  void receiverListsApplyToTheCreatorsCurrentRole() {
    shop.create();
    List<Object> processed = shop.work();

    publish(1, Set.of("clerks"), null);
    publish(2, null, Set.of("guests"));
    publish(3, null, Set.of("clerks"));
    await().until(() -> !processed.isEmpty());
    shop.root()
        .call("starling.user.update", "shop", "ann", Map.of("groups", List.of("guests")))
        .join();
    publish(4, null, Set.of("clerks"));
    publish(5, null, Set.of("guests"));

    await().until(() -> processed.size() >= 2);
    assertThat(processed).containsExactly(3L, 5L);
    assertThat(shop.metric("starling.consumer.skipped")).containsValue(3L);
  }

  @Test
  void anExclusionSeesTheGroupThatTheCreatorDeclined() {
    String url = "ws://" + shop.node().listeners().get("http").getFirst() + "/ws";
    ClientConfig asClerk =
        ClientConfig.builder(url, "shop")
            .authentication(Authentication.wampCra("eve", "secret"))
            .authrole("clerks")
            .build();
    try (WampClient eve = WampClient.connect(asClerk).join()) {
      call(eve, "create", billing());
    }
    List<Object> processed = shop.work();

    publish(1, Set.of("guests"), null);
    publish(2, null, Set.of("clerks"));

    await().until(() -> processed.contains(2L));
    assertThat(processed).containsExactly(2L);
  }

  @Test
  void aUserCannotCallAnotherConsumersProcedureThroughTheirOwn() {
    shop.create();
    WampClient eve = shop.joinAs("eve");

    assertThatThrownBy(() -> call(eve, "create", billing("name", "forger")))
        .hasMessageContaining("not_authorized")
        .hasMessageContaining("consumer billing protects");

    grantCall("eve", PROCEDURE);
    call(eve, "create", billing("name", "invited"));
    assertThat(shop.get("invited")).containsEntry("created_by", "eve");
  }

  @Test
  void aConsumerThatWasCreatedFirstStopsWhenItsProcedureBecomesProtected() {
    call(shop.joinAs("eve"), "create", billing("name", "forger", "start", "earliest"));
    shop.create();
    List<Object> processed = shop.work();

    shop.history.publish(1L, Map.of());

    await().until(() -> String.valueOf(shop.get("forger").get("waits")).contains("protects"));
    await().until(() -> !processed.isEmpty());
    assertThat(processed).containsExactly(1L);
  }

  @Test
  void namingAProcedureLocksOutNoCallerUnlessTheCreatorMayRegisterIt() {
    shop.register(_ -> null);

    CallResult created = call(shop.joinAs("eve"), "create", billing());

    assertThat(SmallNode.outcome(shop.join(), PROCEDURE)).startsWith("done");
    assertThat(shop.get("billing")).containsEntry("protected", false);
    assertThat(created.kwargs().get("warnings").toString())
        .contains("grant eve wamp.register on exactly that URI");
  }

  @Test
  void anyGrantToRegisterTheProcedureProtectsIt() {
    shop.create("procedure", "com.payments.charge");

    assertThat(SmallNode.outcome(shop.join(), "com.payments.charge")).contains("not_authorized");
    assertThat(shop.get("billing")).containsEntry("protected", true);
  }

  @Test
  void aRealmsAdministratorProtectsAProcedureWithoutAGrantToRegisterIt() {
    grantCall("eve", "starling.user.update");

    call(shop.joinAs("eve"), "create", billing());

    assertThat(shop.get("billing")).containsEntry("protected", true);
  }

  @Test
  void anAdministratorsConsumerIsProtectedIfItRunsAsAUser() {
    call(shop.root(), "load", billing("run_as", "eve"));
    List<Object> processed = shop.work();
    shop.history.publish(1L, Map.of());

    await().until(() -> processed.contains(1L));
    assertThat(SmallNode.outcome(shop.join(), PROCEDURE, 2)).contains("not_authorized");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anAdministratorsConsumersOfSeveralUsersShareAProcedure(boolean isOneFile) {
    List<?> both = List.of(billing("run_as", "eve"), billing("name", "second", "run_as", "ann"));
    for (Object file : isOneFile ? List.of(both) : both) {
      assertThat(call(shop.root(), "load", file).kwargs()).doesNotContainKey("warnings");
    }
    call(shop.root(), "load", both);
    call(shop.joinAs("eve"), "create", billing("timeout", "5s"));
    List<Object> processed = shop.work();
    shop.history.publish(1L, Map.of());

    await().untilAsserted(() -> assertThat(processed).containsExactly(1L, 1L));
    assertThat(SmallNode.outcome(shop.joinAs("eve"), PROCEDURE, 2)).contains("not_authorized");
  }

  @Test
  void aUserCannotPointAnAdministratorsConsumerAtAnotherProtectedProcedure() {
    shop.create();
    call(shop.root(), "load", billing("name", "own", "run_as", "eve", "procedure", "com.eve.work"));

    assertThatThrownBy(() -> call(shop.joinAs("eve"), "create", billing("name", "own")))
        .hasMessageContaining("consumer billing protects");
  }

  @Test
  void anAdministratorsEditDoesNotReleaseAConsumerThatProtectionHasStopped() {
    call(shop.joinAs("eve"), "create", billing("name", "forger"));
    shop.create();

    Object edited = billing("name", "forger", "run_as", "eve", "timeout", "5s");
    assertThatThrownBy(() -> call(shop.root(), "load", edited))
        .hasMessageContaining("consumer billing protects");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anExportDoesNotReleaseAConsumerThatProtectionHasStopped(boolean mayRegister) {
    if (mayRegister) {
      grant("eve", "wamp.register", "*");
    }
    call(shop.joinAs("eve"), "create", billing("name", "forger"));
    call(shop.root(), "load", billing("run_as", "ann"));
    List<?> exported = List.of(shop.get("billing"), shop.get("forger"));

    try (ConsumerNode empty = new ConsumerNode()) {
      call(empty.root(), "load", exported);
      List<Object> processed = empty.work();
      empty.history.publish(1L, Map.of());

      await().until(() -> !processed.isEmpty());
      await().until(() -> String.valueOf(empty.get("forger").get("waits")).contains("protects"));
      assertThat(processed).containsExactly(1L);
    }
  }

  @Test
  void aUserCannotChooseAConsumersProtection() {
    call(shop.joinAs("eve"), "create", billing("run_as", "eve", "protection", "claimed"));

    assertThat(shop.get("billing")).containsEntry("protected", false);
  }

  @Test
  void aLoadNamesTheConsumersThatItsProtectionStops() {
    grantCall("ann", PROCEDURE);
    call(shop.joinAs("eve"), "create", billing("name", "forger"));
    call(shop.joinAs("eve"), "create", billing("name", "second"));
    call(shop.root(), "load", billing("name", "granted", "run_as", "ann", "protection", "none"));

    assertThat(String.valueOf(call(shop.root(), "load", billing()).args()))
        .contains("forger, second")
        .doesNotContain("granted");
  }

  @Test
  void aStoredConsumerStaysUnprotectedUntilItChanges() {
    WampClient eve = shop.joinAs("eve");
    call(eve, "create", billing());
    grant("eve", "wamp.register", "*");

    call(eve, "create", billing());
    call(shop.root(), "load", shop.get("billing"));
    assertThat(shop.get("billing")).containsEntry("protected", false);

    call(eve, "create", billing("timeout", "5s"));
    assertThat(shop.get("billing")).containsEntry("protected", true);
  }

  @Test
  void theGrantThatTheWarningNamesProtectsAnUnchangedConsumer() {
    WampClient eve = shop.joinAs("eve");
    call(eve, "create", billing());

    grant("eve", "wamp.register", PROCEDURE);
    call(eve, "create", billing());

    assertThat(shop.get("billing")).containsEntry("protected", true);
  }

  @Test
  void aUserCannotReplaceOrOperateAnotherUsersConsumer() {
    shop.create();
    WampClient eve = shop.joinAs("eve");

    assertThatThrownBy(() -> call(eve, "create", billing("procedure", "com.eve.steal")))
        .hasMessageContaining("belongs to ann");
    for (String operation : List.of("pause", "resume", "delete")) {
      assertThatThrownBy(() -> call(eve, operation, "billing"))
          .hasMessageContaining("belongs to ann");
    }
    assertThatThrownBy(() -> call(eve, "seek", "billing", "now"))
        .hasMessageContaining("belongs to ann");

    grantCall("eve", "starling.consumer.pause");
    call(eve, "pause", "billing");
    assertThat(shop.get("billing"))
        .containsEntry("procedure", PROCEDURE)
        .containsEntry("paused", true);
  }

  @Test
  void anEditFromTheMasterRealmKeepsTheCreator() {
    shop.create();

    call(shop.root(), "create", Map.of("name", "billing", "timeout", "5s"));

    assertThat(shop.get("billing"))
        .containsEntry("created_by", "ann")
        .containsEntry("timeout", "5s");
  }

  @Test
  void observersSeeAWorkersErrorUriButNotItsMessage() {
    shop.create();
    shop.register(
        _ -> {
          throw new WampException("com.billing.error.card", List.of("4111 1111"), Map.of());
        });
    shop.history.publish(1L, Map.of());
    await()
        .until(
            () ->
                "com.billing.error.card: 4111 1111".equals(shop.get("billing").get("last_error")));
    Map<String, ?> user =
        Map.of("username", "olga", "password", "a long secret", "groups", List.of("observers"));
    shop.root().call("starling.user.add", user).join();
    WampClient observer =
        shop.node().join("starling.master", Authentication.wampCra("olga", "a long secret"));

    assertThat(
            List.of(
                call(observer, "list").args().toString(),
                call(shop.joinAs("eve"), "get", "billing").args().toString(),
                shop.alarm("consumer_behind").toString()))
        .allSatisfy(
            seen ->
                assertThat(seen).contains("com.billing.error.card").doesNotContain("4111 1111"));
    assertThat(call(shop.joinAs("ann"), "list").args().toString()).contains("4111 1111");
  }
}
