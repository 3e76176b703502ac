package io.starling.security.ticket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.router.port.Principal;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.PasswordRecord;
import io.starling.security.model.User;
import io.starling.security.oauth.RevokedTokens;
import io.starling.security.password.PasswordSettings;
import io.starling.security.password.Passwords;
import io.starling.security.token.SecretStore;
import io.starling.security.token.TokenException;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What revokes a ticket, and how revocations are recorded. */
class TicketRevocationTest extends TicketsFixture {

  @Test
  void revokedTicketIsOfNoUseAtOnceAndToldOf() {
    Tickets.Issued issued = issue("ann", TicketScope.LOCAL);

    assertThat(tickets.revoke(issued.ticket())).isTrue();
    assertThat(tickets.revoke(issued.ticket())).isFalse();

    assertRefused(SHOP, issued, "it was revoked");
    assertThat(tickets.whileGood(issued.ticket(), () -> revoked.add("used"))).isFalse();
    assertThat(revoked).containsExactly(issued.ticket().id());
    assertThat(secrets.all("ticket")).isEmpty();
  }

  @Test
  void allTicketsOfAUserAreRevokedAndNoOthers() throws TokenException {
    Tickets.Issued bobs = issue("bob", TicketScope.LOCAL);
    issue("ann", TicketScope.LOCAL);
    issue("ann", TicketScope.SSO);

    assertThat(tickets.revokeAll(SHOP, "ann")).isEqualTo(2);

    assertThat(tickets.of(SHOP, "ann")).isEmpty();
    assertThat(tickets.verify(SHOP, bobs.token())).isEqualTo(bobs.ticket());
  }

  @Test
  void ticketsForAClientGoWithTheClient() {
    Map<String, Runnable> changes = new HashMap<>();
    changes.put("deleted", () -> directory.removeUser(SHOP, "app"));
    changes.put("disabled", () -> directory.putUser(SHOP, User.of("app").withEnabled(false)));
    changes.forEach(
        (name, change) -> {
          directory.putUser(SHOP, User.of("app"));
          directory.putUser(OTHER, User.of("app"));
          issue("ann", TicketScope.CLIENT_LOCAL);
          directory.removeUser(OTHER, "app");
          assertThat(tickets.of(SHOP, "ann")).as("another app").hasSize(1);

          change.run();

          assertThat(tickets.of(SHOP, "ann")).as(name).isEmpty();
        });
    assertThat(revoked).hasSize(2);
  }

  @Test
  void ticketsGoWithTheirUserHisPasswordAndHisKeys() {
    Map<String, Runnable> changes = new HashMap<>();
    changes.put("deleted", () -> directory.removeUser(SHOP, "bob"));
    changes.put("disabled", () -> directory.putUser(SHOP, User.of("bob").withEnabled(false)));
    changes.put(
        "keys",
        () -> directory.putUser(SHOP, User.of("bob").withAuthorizedKeys(Set.of("a".repeat(64)))));
    changes.forEach(
        (name, change) -> {
          directory.putUser(SHOP, User.of("bob"));
          Tickets.Issued issued = issue("bob", TicketScope.LOCAL);
          change.run();
          assertThat(tickets.of(SHOP, "bob")).as(name).isEmpty();
          assertRefused(SHOP, issued, "it was revoked");
        });
    assertThat(revoked).hasSize(3);
  }

  @Test
  void otherChangesOfAUserLeaveHisTickets() throws TokenException {
    Tickets.Issued issued = issue("bob", TicketScope.LOCAL);

    directory.putUser(
        SHOP,
        new User(
            "bob", List.of(), Set.of(), Set.of(), Set.of("bobby"), true, Map.of("a", 1), null));

    assertThat(tickets.verify(SHOP, issued.token())).isEqualTo(issued.ticket());
  }

  @Test
  void anotherFormOfTheSamePasswordLeavesTickets() throws TokenException {
    Passwords passwords = new Passwords(PasswordSettings.DEFAULT);
    List<PasswordRecord> forms = passwords.make("open sesame", List.of(AuthMethod.WAMPCRA));
    Tickets.Issued issued = issue("bob", TicketScope.LOCAL);

    assertThat(directory.restatePasswords(SHOP, "bob", List.of(), forms)).isTrue();

    assertThat(tickets.verify(SHOP, issued.token())).isEqualTo(issued.ticket());
    directory.putUser(SHOP, User.of("bob"));
    assertRefused(SHOP, issued, "it was revoked");
  }

  @Test
  void ticketsOfSingleSignOnGoWithTheUserOfEitherRealm() {
    Tickets.Issued issued = issue("ann", TicketScope.SSO);
    directory.putUser(SSO, User.of("ann").withEnabled(false));
    assertRefused(BANK, issued, "it was revoked");

    directory.putUser(SSO, User.of("ann"));
    Tickets.Issued another = issue("ann", TicketScope.SSO);
    directory.removeUser(BANK, "ann");
    assertThat(revoked).doesNotContain(another.ticket().id());
    directory.removeUser(SHOP, "ann");
    assertThat(revoked).contains(another.ticket().id());
  }

  @Test
  void ticketsGoWithTheirRealmAndItsKeys() {
    Tickets.Issued issued = issue("bob", TicketScope.LOCAL);

    directory.remove(SHOP);

    assertThat(revoked).containsExactly(issued.ticket().id());
    assertThat(keys.of(SHOP)).isEmpty();
    assertThat(secrets.all("signing_key")).isEmpty();
    addRealms();
    assertThat(open(keys).of(SHOP, "bob")).isEmpty();
  }

  @Test
  void rotationKeepsTicketsAndRevocationOfTheKeyDoesNot() throws TokenException {
    Tickets.Issued issued = issue("bob", TicketScope.LOCAL);
    String old = keys.signing(SHOP).id();
    keys.rotate(SHOP);
    Tickets.Issued later = tickets.issue(forDevice("bob", "phone"));

    assertThat(tickets.verify(SHOP, issued.token())).isEqualTo(issued.ticket());
    keys.revoke(SHOP, old);

    assertThat(revoked).containsExactly(issued.ticket().id());
    assertRefused(SHOP, issued, "has no key " + old);
    assertThat(tickets.verify(SHOP, later.token())).isEqualTo(later.ticket());
  }

  @Test
  void revokingAllClosesTheSessionsOfReplacedTickets() {
    AtomicBoolean ofBob = watchSession(issue("bob", TicketScope.LOCAL));
    AtomicBoolean ofAnn = watchSession(issue("ann", TicketScope.LOCAL));
    issue("bob", TicketScope.LOCAL);
    issue("ann", TicketScope.LOCAL);
    assertThat(ofBob).isFalse();

    tickets.revokeAll(SHOP, "bob");

    assertThat(ofBob).isTrue();
    assertThat(ofAnn).isFalse();
  }

  @Test
  void revokingAllEndsATicketThatArrivesLaterFromAnotherNode() {
    Tickets.Issued unknown = issue("bob", TicketScope.LOCAL);
    SecretStore.Entry inTransit = withhold(secrets.all("ticket").iterator().next());
    clock.advance(Duration.ofSeconds(1));
    assertThat(tickets.revokeAll(SHOP, "bob")).isZero();
    Tickets.Issued later = tickets.issue(forDevice("bob", "phone"));

    deliver(inTransit);

    await().untilAsserted(() -> assertRefused(SHOP, unknown, "it was revoked"));
    assertThat(tickets.of(SHOP, "bob")).containsExactly(later.ticket());
  }

  @Test
  void aLateNoticeOfRevokeAllEndsTheTicketsThatWereIssuedBeforeIt() {
    Tickets.Issued earlier = issue("ann", TicketScope.SSO);
    SecretStore.Entry ticket = withhold(secrets.all("ticket").iterator().next());
    clock.advance(Duration.ofSeconds(1));
    tickets.revokeAll(BANK, "ann");
    SecretStore.Entry notice = withhold(secrets.find(BANK, "unarchived_ticket_generation", "ann"));
    deliver(ticket);
    Tickets.Issued later =
        tickets.issue(
            new TicketRequest(SHOP, "ann", "wampcra", TicketScope.SSO, null, "phone", null));

    deliver(notice);

    await().untilAsserted(() -> assertRefused(SHOP, earlier, "it was revoked"));
    assertThat(tickets.of(SHOP, "ann")).containsExactly(later.ticket());
  }

  /** Removes an entry, as if only another node had it. */
  private SecretStore.Entry withhold(SecretStore.Entry entry) {
    return secrets.change(
        writing -> {
          writing.remove(entry.realm(), entry.kind(), entry.id());
          return entry;
        });
  }

  private void deliver(SecretStore.Entry entry) {
    secrets.change(
        writing -> {
          writing.put(entry);
          return true;
        });
  }

  @Test
  void aLateNoticeOfRevokeAllEndsOnlyOlderTickets() {
    for (Uri realm : List.of(SHOP, BANK, SSO)) { // The clock stands still.
      Tickets.Issued older = issue("ann", TicketScope.SSO);
      tickets.revokeAll(realm, "ann");
      Tickets.Issued newer = issue("ann", TicketScope.SSO);
      issue("ann", TicketScope.SSO); // Replaces it.
      AtomicBoolean isOlderClosed = watchSession(older);
      AtomicBoolean isNewerClosed = watchSession(newer);

      deliver(withhold(secrets.find(realm, "unarchived_ticket_generation", "ann")));

      assertThat(isOlderClosed).isTrue();
      assertThat(isNewerClosed).isFalse();
    }
  }

  @Test
  void recordsTellRevokedCredentialsFromOthersAfterARestartAndManyRevocations() {
    RevokedTokens tokens = new RevokedTokens(secrets, clock);
    tickets.follow(tokens);
    tickets.revoked().recordIn(SHOP::equals);
    Principal replaced = session(issue("bob", TicketScope.LOCAL));
    Tickets.Issued parent = issue("bob", TicketScope.LOCAL);
    Principal replacedChild = session(issueWith("ticket", parent.ticket().id(), Set.of()));
    issueWith("ticket", parent.ticket().id(), Set.of());
    tickets.revoke(parent.ticket());
    Principal beforeAll = session(issue("ann", TicketScope.SSO));
    issue("ann", TicketScope.SSO);
    tickets.revokeAll(BANK, "ann");
    Principal afterAll = session(issue("ann", TicketScope.SSO));
    for (int login = 0; login < 1_500; login++) {
      tokens.revoke(SHOP, "login" + login, clock.instant().plusSeconds(60));
    }
    clock.advance(Duration.ofDays(8));

    RevokedCredentials records = open(keys).revoked();

    assertThat(
            List.of(
                session(parent),
                replacedChild,
                beforeAll,
                session("bob", "oauth2", "key login0.a")))
        .allMatch(who -> records.contains(SHOP, who));
    assertThat(List.of(replaced, afterAll, session("bob", "oauth2", "key other.a")))
        .noneMatch(who -> records.contains(SHOP, who));
    assertThat(records.contains(BANK, beforeAll)).as("in a realm that wants no records").isFalse();
  }

  @Test
  void anOlderNodesRevocationAndARevokedKeyAreRecorded() {
    tickets.revoked().recordIn(SHOP::equals);
    Tickets.Issued removed = issue("bob", TicketScope.LOCAL);
    Tickets.Issued signed = issue("ann", TicketScope.LOCAL);
    String key = signed.ticket().keyId();

    secrets.change(
        writing -> {
          TicketForm.remove(writing, removed.ticket());
          return true;
        });
    keys.revoke(SHOP, key);

    for (Principal who :
        List.of(session(removed), session(signed), session("bob", "oauth2", key + " a"))) {
      await().until(() -> tickets.revoked().contains(SHOP, who));
    }
  }

  @Test
  void aDeletionSparesNeededAndLaterRecords() {
    RevokedCredentials records = tickets.revoked();
    records.recordIn(SHOP::equals);
    List<Tickets.Issued> issued =
        Stream.of("unused", "needed", "later")
            .map(device -> tickets.issue(forDevice("bob", device)))
            .toList();
    tickets.revoke(issued.get(0).ticket());
    tickets.revoke(issued.get(1).ticket());
    Consumer<Stream<Principal>> deletion = records.planDeletion(SHOP);
    tickets.revoke(issued.get(2).ticket());

    deletion.accept(Stream.of(session(issued.get(1))));

    await().until(() -> !records.contains(SHOP, session(issued.get(0))));
    assertThat(issued.subList(1, 3)).allMatch(each -> records.contains(SHOP, session(each)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aResetRevokesReplacedAndLoggedOutTicketsButNoLaterOne(boolean isEnabled) {
    tickets.revoked().recordIn(SHOP::equals);
    Map.of("bob", SHOP, "ann", SSO)
        .forEach(
            (user, keeper) -> {
              Tickets.Issued replaced = issue(user, TicketScope.LOCAL);
              Tickets.Issued loggedOut = issue(user, TicketScope.LOCAL);
              tickets.logOut(loggedOut.ticket());
              User reset = User.of(user).withAuthorizedKeys(Set.of("a".repeat(64)));

              directory.putUser(keeper, User.of(user).withEnabled(isEnabled));
              directory.putUser(keeper, reset.withEnabled(isEnabled));
              directory.putUser(keeper, reset);
              Tickets.Issued atOnce = issue(user, TicketScope.LOCAL); // The clock stands still.

              assertThat(List.of(replaced, loggedOut))
                  .allMatch(it -> tickets.revoked().contains(SHOP, session(it)));
              assertThat(tickets.of(SHOP, user)).containsExactly(atOnce.ticket());
              issue(user, TicketScope.LOCAL);
              assertThat(tickets.revoked().contains(SHOP, session(atOnce))).isFalse();
            });
  }

  @Test
  void aRecordThatOutlastsItsNoticeSparesLaterTickets() {
    tickets.revoked().recordIn(SHOP::equals);
    tickets.revokeAll(SHOP, "bob");
    withhold(secrets.find(SHOP, "unarchived_ticket_generation", "bob"));

    Principal replaced = session(issue("bob", TicketScope.LOCAL));
    issue("bob", TicketScope.LOCAL);

    assertThat(tickets.revoked().contains(SHOP, replaced)).isFalse();
  }
}
