package io.starling.contract.access;

import static io.starling.contract.node.Tenant.READER;
import static io.starling.contract.node.Tenant.REALM;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.CallRequest;
import io.starling.client.ClientConfig;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.contract.Exceptions;
import io.starling.contract.driver.Driver;
import io.starling.contract.driver.Inbox;
import io.starling.contract.driver.WithDrivers;
import io.starling.contract.node.EntranceScan;
import io.starling.contract.node.Tenant;
import io.starling.contract.node.Testbed;
import io.starling.contract.wire.MqttSocket;
import io.starling.contract.wire.WebSocket;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Receivers;
import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Crosses the ways to read with the kinds of identity, and with the ways in which access ends. The
 * rows are all procedures and all drivers, so a new one is covered without a change here. A new
 * route or protocol fails until it has an {@link Entrance}.
 */
@Timeout(600)
@FullTier
class AccessTableIT extends WithDrivers {

  private Set<String> procedures;

  @Override
  protected String configuration() {
    return HttpVisits.CONFIGURATION + Identity.CONFIGURATION;
  }

  @BeforeAll
  void findProcedures() throws IOException {
    procedures = ProcedureSweep.names();
  }

  @ParameterizedTest
  @EnumSource
  void proceduresRevealOnlyWhatTheCallerMayRead(Identity identity) throws Exception {
    testbed.run(
        tenant -> {
          Application application = new Application(tenant);
          identity.admit(tenant);
          Vault vault = new Vault(tenant);
          Credential first = identity.credential(tenant);
          // A sweep revokes its own ticket.
          Callable<Credential> login =
              () -> identity == Identity.LIMITED_TICKET ? identity.credential(tenant) : first;
          ProcedureSweep sweep =
              new ProcedureSweep(
                  procedures, vault, () -> WampVisits.join(tenant, login.call(), Map.of()));

          application.grant();
          Map<String, String> granted = sweep.run();
          application.revoke();
          Map<String, String> revoked = sweep.run();
          application.startAuthorizer();
          Map<String, String> authorized = sweep.run();
          application.removeMembersAndChangeGrants();
          Map<String, String> refused = sweep.run();

          SoftAssertions.assertSoftly(
              all -> {
                all.assertThat(Vault.markersIn(granted.toString()))
                    .as("read with a grant")
                    .isEqualTo(Vault.FOR_MEMBERS);
                all.assertThat(Vault.markersIn(authorized.toString()))
                    .as("read with the authorizer's consent")
                    .isEqualTo(Vault.FOR_MEMBERS);
                all.assertThat(
                        authorized.keySet().stream()
                            .filter(
                                call ->
                                    call.startsWith("wamp.")
                                        && granted.get(call).startsWith("result")
                                        && !authorized.get(call).startsWith("result")))
                    .as("calls that work only with a grant")
                    .isEmpty();
                all.assertThat(leaks(revoked)).as("read without a grant").isEmpty();
                all.assertThat(leaks(refused))
                    .as("read against the authorizer's refusal")
                    .isEmpty();
                all.assertThat(vault.possessions())
                    .as("left to the owner")
                    .containsOnly("letter", "ticket", "task");
              });
        });
  }

  @ParameterizedTest
  @EnumSource
  void proceduresRevealNothingOfAPredecessor(Account account) throws Exception {
    testbed.run(
        tenant -> {
          new Application(tenant).grant();
          Identity.PASSWORD.admit(tenant);
          Vault vault = new Vault(tenant, account);
          account.replace(tenant, Vault.OWNER, Vault.OWNER_GROUPS);
          Credential namesake = new Credential("password", Vault.OWNER, Testbed.PASSWORD);
          ProcedureSweep sweep =
              new ProcedureSweep(
                  procedures, vault, () -> WampVisits.join(tenant, namesake, Map.of()));
          assertThat(Vault.markersIn(sweep.run().toString())).isEqualTo(Vault.FOR_MEMBERS);
        });
  }

  private static List<String> leaks(Map<String, String> responses) {
    return responses.entrySet().stream()
        .filter(it -> !Vault.markersIn(it.getValue()).isEmpty())
        .map(it -> it.getKey() + " " + Vault.markersIn(it.getValue()))
        .toList();
  }

  /**
   * Returns the drivers that act for a user, each with the changes that apply to it.
   *
   * @param inBuild selects them by name, because all would take too long for the build
   */
  private <T> Stream<Arguments> rows(T[] changes, BiPredicate<Driver, T> applies, String inBuild) {
    String only = System.getProperty("only", inBuild);
    return drivers.all().stream()
        .filter(Driver.Trait.USER::appliesTo)
        .flatMap(
            driver ->
                Stream.of(changes)
                    .filter(change -> applies.test(driver, change))
                    .filter(change -> (driver.name() + " " + change).matches(only))
                    .map(change -> Arguments.of(Named.of(driver.name(), driver), change)));
  }

  Stream<Arguments> receivers() {
    return rows(
        Ending.values(),
        (driver, ending) -> ending.appliesTo(driver),
        ".* REAUTHORIZED|(wamp_msgpack|mqtt_groups|consumers) (?!DEMOTED).*");
  }

  /** A disabled user cannot return, and a failed check ends access only with its next retry. */
  Stream<Arguments> backlogs() {
    return rows(
        Ending.values(),
        (driver, ending) ->
            Driver.Trait.BACKLOG.appliesTo(driver)
                && ending.appliesTo(driver)
                && ending != Ending.USER_DISABLED
                && ending != Ending.AUTHORIZER_RECOVERED,
        ".* DEMOTED");
  }

  Stream<Arguments> namesakes() {
    return rows(
        Account.values(),
        (driver, _) -> Driver.Trait.BACKLOG.appliesTo(driver),
        ".* SINGLE_SIGN_ON");
  }

  @ParameterizedTest(name = "waiting: {0} {1}", autoCloseArguments = false)
  @MethodSource("backlogs")
  void waitingMessagesAreWithheldWhenAccessEnds(Driver driver, Ending ending) throws Exception {
    testbed.run(
        tenant -> {
          Application application = ending.prepare(tenant);
          WaitingMessage message = new WaitingMessage(tenant, driver);
          ending.apply(application);
          message.assertWithheldFromReader();
        });
  }

  @ParameterizedTest(name = "namesake: {0} {1}", autoCloseArguments = false)
  @MethodSource("namesakes")
  void waitingMessagesAreWithheldFromANamesake(Driver driver, Account account) throws Exception {
    testbed.run(
        tenant -> {
          List<String> groups = List.of(Application.MEMBERS);
          new Application(tenant).grant();
          tenant.call("user.delete", REALM, READER);
          account.add(tenant, READER, groups);
          WaitingMessage message = new WaitingMessage(tenant, driver);
          account.replace(tenant, READER, groups);
          message.assertWithheldFromReader();
        });
  }

  @ParameterizedTest(name = "{0} {1}", autoCloseArguments = false)
  @MethodSource("receivers")
  void messagesStopWhenAccessEnds(Driver driver, Ending ending) throws Exception {
    testbed.run(
        tenant -> {
          Application application = ending.prepare(tenant);
          Inbox removed = new Inbox("removed", READER, 1);
          Inbox staying = new Inbox("staying", Tenant.COLLEAGUE, 1);
          driver.add(tenant, removed);
          driver.add(tenant, staying);
          tenant.publish(Inbox.message(0, 0));
          tenant.await().until(() -> removed.delivered() == 1 && staying.delivered() == 1);

          ending.apply(application);

          Callable<Boolean> missesAMessage =
              () -> {
                int number = staying.delivered();
                tenant.publish(Inbox.message(number, 0));
                tenant.await().until(() -> staying.numbers().contains(number));
                if (removed.missed() == 0 && !removed.isCutOff()) {
                  tenant.node().awaitQuiet();
                }
                return !removed.numbers().contains(number);
              };
          boolean mayHaveOpenCall = !Driver.Trait.MULTIPLEXING.appliesTo(driver);
          if (ending == Ending.REAUTHORIZED && !mayHaveOpenCall) {
            assertThat(missesAMessage.call()).as("the very next message is withheld").isTrue();
          } else {
            tenant.await().alias("messages stop").until(missesAMessage);
          }
        });
  }

  @Test
  void everyRouteAndProtocolHasARow() throws IOException {
    Exceptions.assertCovered(
        "routes without an entrance",
        EntranceScan.all(),
        Stream.of(Entrance.values()).map(it -> it.code).toList());
  }

  @ParameterizedTest
  @EnumSource
  void entrancesRevealOnlyWhatTheCallerMayRead(Identity identity) throws Exception {
    testbed.run(
        tenant -> {
          Application application = new Application(tenant);
          identity.admit(tenant);
          var _ = new Vault(tenant);
          Visitor visitor = new Visitor(tenant, identity.credential(tenant), new SoftAssertions());

          application.grant();
          visitor.isAdmitted("with a grant", _ -> true);
          application.revoke();
          visitor.isAdmitted("without a grant", _ -> false);
          application.startAuthorizer();
          visitor.isAdmitted("with the authorizer's consent", _ -> true);
          application.removeMembers();
          visitor.isAdmitted("after reauthorize", _ -> false);
          application.grant();
          if (identity.revoke(tenant)) {
            visitor.isAdmitted("with a revoked credential", it -> it == Entrance.HTTP_BRIDGE);
          }

          visitor.findings.assertAll();
        });
  }

  @ParameterizedTest
  @EnumSource(names = {"TOKEN", "LIMITED_TICKET"})
  void accessEndsWhenTheCredentialExpires(Identity identity) throws Exception {
    testbed.run(
        tenant -> {
          new Application(tenant).grant();
          identity.admit(tenant);
          var _ = new Vault(tenant);
          Visitor visitor = visitUntilExpiry(tenant, identity, 2);

          tenant
              .await()
              .ignoreExceptionsInstanceOf(IOException.class) // It can expire during the login.
              .until(
                  () ->
                      Entrance.WEB_SOCKET
                          .read(tenant, visitor.login)
                          .contains("authentication_denied"));

          visitor.isAdmitted("with an expired credential", it -> it == Entrance.HTTP_BRIDGE);
          visitor.findings.assertAll();
        });
  }

  /**
   * Uses every entrance, and waits until the node closes an open session. If the credential expires
   * too early for that, the next attempt gets more time.
   */
  private static Visitor visitUntilExpiry(Tenant tenant, Identity identity, int seconds)
      throws IOException {
    Visitor visitor =
        new Visitor(tenant, identity.credential(tenant, seconds), new SoftAssertions());
    WebSocket session;
    try {
      session = WampVisits.join(tenant, visitor.login, Map.of());
      tenant.onEnd(session.wire()::close);
      visitor.isAdmitted("before the expiry", _ -> true);
      visitor.findings.assertAll();
    } catch (IOException | RuntimeException | AssertionError interrupted) {
      if (seconds > 30) {
        throw interrupted;
      }
      return visitUntilExpiry(tenant, identity, 2 * seconds);
    }
    assertThatThrownBy(session::receive).isInstanceOf(EOFException.class);
    return visitor;
  }

  /** Keeps one credential, so that the node reuses its HTTP sessions. */
  private record Visitor(Tenant tenant, Credential login, SoftAssertions findings) {

    void isAdmitted(String when, Predicate<Entrance> where) throws IOException {
      for (Entrance entrance : Entrance.values()) {
        String output = entrance.read(tenant, login);
        findings
            .assertThat(Vault.markersIn(output))
            .as("%s %s: %.2000s", entrance, when, output)
            .isEqualTo(where.test(entrance) ? entrance.shownTo(login) : Set.of());
      }
    }
  }

  @Test
  void aTicketWithTwoRolesOwnsItsConsumer() throws Exception {
    testbed.run(
        tenant -> {
          new Application(tenant).grant();
          Identity.LIMITED_TICKET.admit(tenant);
          var _ = new Vault(tenant);
          String ticket = Identity.LIMITED_TICKET.credential(tenant).secret();
          try (WampClient limited = joinAsOwner(tenant, ticket, "all")) {
            CompletableFuture<Object> received = new CompletableFuture<>();
            Testbed.get(
                limited.register("com.work", call -> received.complete(call.args().getFirst())));
            Testbed.get(
                limited.call(
                    "starling.consumer.create",
                    Map.of("name", "own", "topic", Tenant.TOPIC, "procedure", "com.work")));
            tenant.publish("job");

            assertThat(Testbed.get(received)).isEqualTo("job");
            assertThat(Tenant.succeeds(limited.call("starling.consumer.pause", "own"))).isTrue();
          }
        });
  }

  @Test
  void aFullTicketManagesAllConsumersWhicheverRoleItsSessionHas() throws Exception {
    testbed.run(
        tenant -> {
          var _ = new Application(tenant);
          Identity.LIMITED_TICKET.admit(tenant);
          var _ = new Vault(tenant);
          try (WampClient full = joinAsOwner(tenant, Vault.ticket(tenant, Map.of()), "guests")) {
            assertThat(
                    Tenant.outcome(full.call("starling.consumer.dead_letter.list", Vault.CONSUMER)))
                .contains("marked_letter");
            assertThat(Tenant.succeeds(full.call("starling.consumer.pause", Vault.CONSUMER)))
                .isTrue();
          }
        });
  }

  private static WampClient joinAsOwner(Tenant tenant, String ticket, String role) {
    String url = tenant.node().url("rs", "raw-tcp", "").toString();
    return Testbed.get(
        WampClient.connect(
            ClientConfig.builder(url, REALM)
                .authentication(Authentication.ticket(Vault.OWNER, ticket))
                .authrole(role)
                .build()));
  }

  @Test
  void aWorkerThatLosesItsGroupWhileOfflineReservesNoMessage() throws Exception {
    testbed.run(
        tenant -> {
          new Application(tenant).grant();
          tenant.call("user.add", REALM, Map.of("username", "pump", "password", Testbed.PASSWORD));
          tenant.call(
              "grant.create", REALM, Tenant.grant("pump", "devices.{authid}.", "subscribe"));
          joinWorkers(tenant, READER).wire().close();
          tenant
              .await()
              .until(
                  () ->
                      tenant.call("mqtt.session.list", REALM).toString().contains("online=false"));
          MqttSocket pump = joinWorkers(tenant, "pump");
          tenant.publish("devices.pump.alarm", "dry", Receivers.ALL);
          tenant.node().awaitQuiet();
          assertThat(pump.wire().in().available()).isZero();

          tenant.call("user.remove_group", REALM, READER, Application.MEMBERS);

          assertThat(UTF_8.decode(MqttSocket.message(pump.receive()).payload()).toString())
              .contains("dry");
        });
  }

  @Test
  void aDeviceTakesNoMessageFromTheWorkersGroup() throws Exception {
    testbed.run(
        tenant -> {
          var _ = new Application(tenant);
          tenant.call(
              "grant.create", REALM, Tenant.grant(READER, "devices.{authid}.", "subscribe"));
          var _ = joinWorkers(tenant, READER);
          MqttSocket worker = joinWorkers(tenant, Tenant.COLLEAGUE);

          List<String> alarms = List.of("first", "second", "third");
          alarms.forEach(alarm -> tenant.publish("devices.reader.alarm", alarm, Receivers.ALL));

          for (String alarm : alarms) {
            assertThat(UTF_8.decode(MqttSocket.message(worker.receive()).payload()).toString())
                .contains(alarm);
          }
        });
  }

  private static MqttSocket joinWorkers(Tenant tenant, String user) throws IOException {
    MqttSocket member = MqttSocket.connect(tenant.node().address("mqtt"), user, user, true);
    tenant.onEnd(member.wire()::close);
    member.subscribe(1, List.of("$share/workers/devices/#"));
    assertThat(member.receive().type()).isEqualTo(MqttSocket.SUBACK);
    return member;
  }

  @Test
  void theDecisionOnATokenUserIsExplained() throws Exception {
    testbed.run(
        tenant -> {
          Application application = new Application(tenant);
          Identity.TOKEN.admit(tenant);
          CallRequest explain =
              CallRequest.to("starling.rbac.explain")
                  .withArgs(REALM, "visitor", "wamp.subscribe", Vault.TOPIC);
          WampClient root = tenant.administrator();

          assertThat(
                  Tenant.outcome(
                      root.call(explain.withKwargs(Map.of("groups", List.of("guests"))))))
              .contains("decision=deny");
          tenant.onEnd(
              WampVisits.join(tenant, Identity.TOKEN.credential(tenant), Map.of()).wire()::close);
          application.startAuthorizer();
          assertThat(Tenant.outcome(root.call(explain))).contains("decision=ask");
          application.grant();
          assertThat(Tenant.outcome(root.call(explain))).contains("decision=allow");
        });
  }
}
