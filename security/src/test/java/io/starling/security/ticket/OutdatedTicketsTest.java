package io.starling.security.ticket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.router.port.Principal;
import io.starling.security.model.User;
import io.starling.security.token.RealmKeys;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Revocations that concern tickets which have expired, or are no longer stored. */
class OutdatedTicketsTest extends TicketsFixture {

  @Test
  void aRevokedKeyEndsTheSessionsAndTasksOfItsReplacedTicketsInAllRealms() {
    tickets.revoked().recordIn(_ -> true);
    Tickets.Issued old = issue("ann", TicketScope.SSO);
    Set<Uri> closedIn = realmsThatClose(session(old));
    Principal local = session(issue("ann", TicketScope.LOCAL));
    issue("ann", TicketScope.LOCAL);
    keys.rotate(SSO);
    Principal later = session(issue("ann", TicketScope.SSO));
    issue("ann", TicketScope.SSO);
    List<Set<Uri>> others = List.of(realmsThatClose(local), realmsThatClose(later));

    keys.revoke(SSO, old.ticket().keyId());

    assertThat(closedIn).contains(SHOP, BANK).doesNotContain(OTHER);
    assertThat(others).allMatch(Set::isEmpty);
    await().until(() -> tickets.revoked().contains(SHOP, session(old)));
    await().until(() -> tickets.revoked().contains(BANK, session(old)));
    assertThat(List.of(local, later)).noneMatch(who -> tickets.revoked().contains(SHOP, who));
  }

  @Test
  void aRevokedKeyEndsTheDescendantsOfItsReplacedTickets() {
    Tickets.Issued parent = issue("bob", TicketScope.LOCAL);
    keys.rotate(SHOP);
    Tickets.Issued child = issueWith("ticket", parent.ticket().id(), Set.of());
    Tickets.Issued successor = issue("bob", TicketScope.LOCAL);
    AtomicBoolean isClosed = watchSession(child);

    keys.revoke(SHOP, parent.ticket().keyId());

    assertThat(isClosed).isTrue();
    await().untilAsserted(() -> assertRefused(SHOP, child, "it was revoked"));
    assertThat(tickets.of(SHOP, "bob")).containsExactly(successor.ticket());
  }

  @Test
  void anOlderNodesTicketThatIsNoLongerStoredEndsWithAnyKeyOfItsRealm() {
    String first = keys.signing(SHOP).id();
    keys.rotate(SHOP);
    Ticket model = issue("bob", TicketScope.LOCAL).ticket();
    String stored = TicketForm.write(model).replace(model.id(), "stored");
    secrets.change(
        writing -> {
          writing.put(new SecretStore.Entry(SHOP, TicketForm.KIND, "stored", stored, null));
          return true;
        });
    Set<Uri> ofStored = realmsThatClose(session("bob", "ticket", "stored"));
    Set<Uri> ofReplaced = realmsThatClose(session("bob", "ticket", "replaced"));

    keys.revoke(SHOP, first);

    assertThat(ofStored).doesNotContain(SHOP);
    assertThat(ofReplaced).containsExactly(SHOP);
  }

  @Test
  void anOldKeyCannotSignATicketOfANewKey() {
    var old = keys.signing(SHOP);
    keys.rotate(SHOP);
    Ticket ticket = issue("bob", TicketScope.LOCAL).ticket();

    String forged = RealmKeys.sign(old, Tickets.TYPE, TicketForm.claims(ticket));

    assertThatThrownBy(() -> tickets.verify(SHOP, forged)).hasMessageContaining("another key");
  }

  @Test
  void aRemovedClientEndsTheSessionsOfItsReplacedTicketsInAllRealms() {
    List.of(SHOP, BANK).forEach(realm -> directory.putUser(realm, User.of("app")));
    Set<Uri> closedIn = realmsThatClose(session(issue("ann", TicketScope.CLIENT_SSO)));
    issue("ann", TicketScope.CLIENT_SSO);

    directory.removeUser(BANK, "app");
    assertThat(closedIn).as("after the removal of a namesake").isEmpty();

    directory.removeUser(SHOP, "app");
    assertThat(closedIn).contains(SHOP, BANK);

    directory.putUser(SHOP, User.of("app"));
    Tickets.Issued later = issue("ann", TicketScope.CLIENT_SSO);
    assertThat(tickets.of(SHOP, "ann")).containsExactly(later.ticket());
  }

  @Test
  void theTasksOfARemovedClientsReplacedTicketsEndOnlyWithRevokeAll() {
    tickets.revoked().recordIn(_ -> true);
    directory.putUser(SHOP, User.of("app"));
    Principal replaced = session(issue("bob", TicketScope.CLIENT_LOCAL));
    Principal current = session(issue("bob", TicketScope.CLIENT_LOCAL));

    directory.removeUser(SHOP, "app");
    assertThat(tickets.revoked().contains(SHOP, current)).isTrue();
    assertThat(tickets.revoked().contains(SHOP, replaced)).isFalse();

    tickets.revokeAll(SHOP, "bob");
    assertThat(tickets.revoked().contains(SHOP, replaced)).isTrue();
  }

  @Test
  void aUsersRevocationsAndLogoutsStoreNoMoreEntriesThanTheirTickets() {
    tickets.revoke(issue("ann", TicketScope.LOCAL).ticket());
    for (int round = 0; round < 10; round++) {
      tickets.revoke(issue("bob", TicketScope.LOCAL).ticket());
      tickets.logOut(issue("bob", TicketScope.LOCAL).ticket());
    }

    assertThat(secrets.all("unarchived_revoked_ticket")).hasSize(1 + SETTINGS.perUser());
  }

  @Test
  void anIdWithTwoMarksIsNotTakenForATicket() {
    String id = issue("bob", TicketScope.CLIENT_LOCAL).ticket().id();

    for (int first = 0; first < 128; first++) {
      String start = Base64.getUrlEncoder().encodeToString(new byte[] {(byte) first, 'a', 'b'});
      assertThat(Tickets.isTicket(start + id.substring(start.length()))).isFalse();
    }
  }

  @Test
  void revokingAnExpiredTicketClosesItsSessions() {
    Tickets.Issued issued = issue("bob", TicketScope.LOCAL);
    AtomicBoolean isClosed = watchSession(issued);
    clock.advance(Duration.ofDays(2));

    tickets.revoke(tickets.find(SHOP, issued.ticket().id()));

    assertThat(isClosed).isTrue();
  }

  @Test
  void aRevocationThatArrivesTogetherWithTheNextTicketIsNoReplacement() {
    Tickets.Issued stolen = issue("bob", TicketScope.LOCAL);
    AtomicBoolean isClosed = watchSession(stolen);
    String next = TicketForm.write(stolen.ticket()).replace(stolen.ticket().id(), "next");

    secrets.change( // As after a partition.
        writing -> {
          tickets.revoke(stolen.ticket());
          writing.put(new SecretStore.Entry(SHOP, TicketForm.KIND, "next", next, null));
          return true;
        });

    assertThat(isClosed).isTrue();
  }

  private Set<Uri> realmsThatClose(Principal session) {
    Set<Uri> realms = ConcurrentHashMap.newKeySet();
    tickets.onSessionsRevoked(
        (realm, which) -> {
          if (which.test(session)) {
            realms.add(realm);
          }
        });
    return realms;
  }
}
