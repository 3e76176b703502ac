package io.starling.security.ticket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.security.token.CookieCredential;
import io.starling.security.token.SecretStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tickets that depend on the ticket or browser login of the session that issued them. */
class DerivedTicketsTest extends TicketsFixture {

  @Test
  void aTicketTakesThoseAlongThatWereIssuedInItsSessions() {
    Tickets.Issued first = issue("ann", TicketScope.SSO);
    Tickets.Issued second = issueIn(first, "app");
    Tickets.Issued third = issueIn(second, "other");
    Tickets.Issued ofOthers = issue("ann", TicketScope.LOCAL);

    tickets.revoke(first.ticket());

    assertRefused(SHOP, second, "it was revoked");
    assertRefused(SHOP, third, "it was revoked");
    assertThat(tickets.of(SHOP, "ann")).containsExactly(ofOthers.ticket());
    assertThat(revoked).hasSize(3);
  }

  /** The other node could not know of what was issued here meanwhile. */
  @Test
  void soDoesATicketThatAnotherNodeHasRevoked() throws InterruptedException {
    Tickets.Issued first = issue("ann", TicketScope.LOCAL);
    Tickets.Issued second = issueIn(first, "app");
    CountDownLatch both = new CountDownLatch(2);
    tickets.onRevoked(_ -> both.countDown());

    secrets.change(
        writing -> {
          writing.remove(SHOP, "ticket", first.ticket().id());
          return true;
        });

    assertThat(both.await(60, TimeUnit.SECONDS)).isTrue();
    assertRefused(SHOP, second, "it was revoked");
  }

  private Tickets.Issued issueIn(Tickets.Issued session, String client) {
    return tickets.issue(
        new TicketRequest(
            SHOP,
            "ann",
            "ticket",
            TicketScope.CLIENT_LOCAL,
            client,
            null,
            null,
            session.ticket().id(),
            Set.of(),
            false));
  }

  @Test
  void aDerivedTicketExpiresWithItsParent() {
    Tickets.Issued parent = issue("ann", TicketScope.LOCAL);
    clock.advance(Duration.ofHours(23));

    assertThat(issueIn(parent, "app").ticket().expires()).isEqualTo(parent.ticket().expires());

    clock.advance(Duration.ofHours(1));
    assertThatThrownBy(() -> issueIn(parent, "app")).isInstanceOf(TicketRefused.class);
  }

  @Test
  void replacingATicketDoesNotEscapeTheRevocationOfItsParent() {
    Tickets.Issued root = issue("ann", TicketScope.LOCAL);
    Tickets.Issued replaced = issueIn(root, "app");
    Tickets.Issued successor = issueIn(replaced, "app");
    AtomicBoolean isClosed = watchSession(replaced);
    Tickets.Issued late = issueIn(replaced, "other");

    tickets.revoke(root.ticket());

    assertRefused(SHOP, successor, "it was revoked");
    assertRefused(SHOP, late, "it was revoked");
    assertThat(isClosed).isTrue();
  }

  @Test
  void aTicketThatAnotherSessionHasReplacedIssuesNone() {
    Tickets.Issued replaced = issue("ann", TicketScope.LOCAL);
    issue("ann", TicketScope.LOCAL);

    assertThatThrownBy(() -> issueIn(replaced, "app")).isInstanceOf(TicketRefused.class);
  }

  @Test
  void anApplicationCanReplaceItsTicketAtEveryLogin() {
    Tickets.Issued root = issue("ann", TicketScope.LOCAL);
    Tickets.Issued current = root;
    for (int login = 0; login < 50; login++) {
      current = issueIn(current, "app");
    }
    Tickets.Issued last = current;
    // Eight generations, which share the marks of one key and one client.
    assertThat(last.ticket().id()).hasSizeLessThan(200 + 2 * 14);
    assertThatThrownBy(() -> issueIn(last, "other")).hasMessageContaining("limited to 8");

    tickets.revoke(root.ticket());

    assertRefused(SHOP, last, "it was revoked");
  }

  @Test
  void aFullTicketIssuesALimitedOneAtTheUsersLimit() {
    tickets.issue(forDevice("bob", "first"));
    tickets.issue(forDevice("bob", "second"));
    Ticket full = tickets.issue(forDevice("bob", "third")).ticket();

    Ticket limited = issueWith("ticket", full.id(), Set.of("readers")).ticket();

    assertThat(tickets.of(SHOP, "bob")).hasSize(3).contains(limited);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTicketFromACookieEndsWithItsLoginButOneFromAPasswordDoesNot(boolean isRevoked)
      throws InterruptedException {
    tickets.revoked().recordIn(SHOP::equals);
    Instant end = clock.instant().plusSeconds(60);
    secrets.change(
        writing -> {
          writing.put(
              new SecretStore.Entry(
                  SHOP,
                  CookieCredential.KIND,
                  "one",
                  "{\"expires\":" + end.toEpochMilli() + "}",
                  end));
          return true;
        });
    Ticket derived = issueWith("cookie", "cookie:one", Set.of()).ticket();
    Ticket lasting = issueWith("wampcra", "cookie:one", Set.of()).ticket();
    assertThat(derived.expires()).isEqualTo(end);
    CountDownLatch ended = new CountDownLatch(1);
    tickets.onRevoked(_ -> ended.countDown());

    secrets.change(
        writing -> {
          writing.remove(SHOP, CookieCredential.KIND, "one");
          if (isRevoked) {
            tickets.revoked().addLogin(writing, SHOP, "one");
          }
          return true;
        });

    assertThat(ended.await(60, TimeUnit.SECONDS)).isTrue();
    assertThat(tickets.of(SHOP, "bob")).containsExactly(lasting);
    assertThat(tickets.revoked().contains(SHOP, session("bob", "ticket", derived.id())))
        .isEqualTo(isRevoked);
  }

  @Test
  void aLogoutEndsTicketsAndSessionsAndLeavesTheirWorkRevocable() {
    RevokedCredentials records = tickets.revoked();
    records.recordIn(SHOP::equals);
    Tickets.Issued parent = issue("bob", TicketScope.LOCAL);
    Tickets.Issued child = issueWith("ticket", parent.ticket().id(), Set.of());
    List<AtomicBoolean> areClosed = List.of(watchSession(parent), watchSession(child));

    tickets.logOut(parent.ticket());

    assertThat(areClosed).allMatch(AtomicBoolean::get);
    assertThat(tickets.of(SHOP, "bob")).isEmpty();
    assertThat(List.of(parent, child)).noneMatch(each -> records.contains(SHOP, session(each)));
    tickets.revokeAll(SHOP, "bob");
    assertThat(List.of(parent, child)).allMatch(each -> records.contains(SHOP, session(each)));
  }

  @Test
  void aLateLogoutExplainsARemovalButUndoesNoRevocation() {
    RevokedCredentials records = tickets.revoked();
    records.recordIn(SHOP::equals);
    Tickets.Issued removed = issue("bob", TicketScope.LOCAL);
    Tickets.Issued stolen = issue("ann", TicketScope.LOCAL);
    tickets.revoke(stolen.ticket());
    secrets.change(
        writing -> {
          TicketForm.remove(writing, removed.ticket());
          return true;
        });
    await().until(() -> records.contains(SHOP, session(removed)));

    tickets.logOut(removed.ticket());
    tickets.logOut(stolen.ticket());

    assertThat(records.contains(SHOP, session(removed))).isFalse();
    assertThat(records.contains(SHOP, session(stolen))).isTrue();
  }
}
