package io.starling.security.ticket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.security.token.RealmKeys;
import io.starling.security.token.TokenException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Issuing, verifying, replacing and storing tickets. */
class TicketsTest extends TicketsFixture {

  @ParameterizedTest
  @EnumSource(TicketScope.class)
  void ticketSaysWhatWasAskedFor(TicketScope scope) throws TokenException {
    Tickets.Issued issued = issue("ann", scope);

    assertThat(Tickets.isTicket(issued.token())).isTrue();
    assertThat(tickets.verify(SHOP, issued.token())).isEqualTo(issued.ticket());
    Ticket ticket = issued.ticket();
    assertThat(ticket.realm()).isEqualTo(SHOP);
    assertThat(ticket.issuer()).isEqualTo(scope.isSso() ? SSO : SHOP);
    assertThat(ticket.scope()).isEqualTo(scope);
    assertThat(ticket.clientId()).isEqualTo(scope.isForClient() ? "app" : null);
    assertThat(ticket.issued()).isEqualTo(clock.instant());
    assertThat(ticket.expires()).isEqualTo(clock.instant().plus(Duration.ofDays(1)));
    assertThat(issued.toString()).doesNotContain(issued.token());
  }

  @Test
  void claimsAreRegisteredOnesAsOtherLibrariesReadThem() throws Exception {
    Tickets.Issued issued = issue("ann", TicketScope.CLIENT_SSO);

    var token = com.nimbusds.jwt.SignedJWT.parse(issued.token());

    assertThat(token.getHeader().getAlgorithm().getName()).isEqualTo("ES256");
    assertThat(token.getHeader().getType().getType()).isEqualTo("ticket+jwt");
    assertThat(token.getHeader().getKeyID()).isEqualTo(keys.signing(SSO).id());
    var claims = token.getJWTClaimsSet();
    assertThat(claims.getIssuer()).isEqualTo("com.sso");
    assertThat(claims.getAudience()).containsExactly("com.sso");
    assertThat(claims.getSubject()).isEqualTo("ann");
    assertThat(claims.getJWTID()).isEqualTo(issued.ticket().id());
    assertThat(claims.getExpirationTime().toInstant()).isEqualTo(issued.ticket().expires());
    assertThat(claims.getIssueTime().toInstant()).isEqualTo(issued.ticket().issued());
    assertThat(claims.getStringClaim("scope")).isEqualTo("client_sso");
    assertThat(claims.getStringClaim("authrealm")).isEqualTo("com.shop");
    assertThat(claims.getStringClaim("client_id")).isEqualTo("app");
  }

  @Test
  void localTicketIsOfNoUseElsewhere() {
    Tickets.Issued issued = issue("ann", TicketScope.LOCAL);

    assertRefused(BANK, issued, "are not accepted here");
    assertRefused(SSO, issued, "are not accepted here");
    assertRefused(OTHER, issued, "are not accepted here");
  }

  @Test
  void ticketOfSingleSignOnIsGoodInItsRealmsOnly() throws TokenException {
    Tickets.Issued issued = issue("ann", TicketScope.SSO);

    assertThat(tickets.verify(BANK, issued.token())).isEqualTo(issued.ticket());
    assertRefused(OTHER, issued, "are not accepted here");
    assertThat(tickets.realmsOf(issued.ticket())).containsExactlyInAnyOrder(SHOP, BANK);
    assertThat(tickets.of(BANK, "ann")).containsExactly(issued.ticket());
  }

  @Test
  void whoIsNoUserOfASingleSignOnRealmGetsNoTicketForIt() {
    assertThatThrownBy(() -> issue("bob", TicketScope.SSO))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> issue("nobody", TicketScope.LOCAL))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void anotherTicketForTheSameUseTakesItsPlace() throws TokenException {
    Tickets.Issued first = issue("ann", TicketScope.LOCAL);
    Tickets.Issued sso = issue("ann", TicketScope.SSO);
    Tickets.Issued phone = tickets.issue(forDevice("ann", "phone"));
    Tickets.Issued second = issue("ann", TicketScope.LOCAL);

    assertRefused(SHOP, first, "replaced by a newer ticket");
    for (Tickets.Issued good : List.of(sso, phone, second)) {
      assertThat(tickets.verify(SHOP, good.token())).isEqualTo(good.ticket());
    }
    assertThat(revoked).isEmpty();
  }

  @Test
  void moreThanAUserMayHavePushOutTheOneThatExpiresFirst() {
    Tickets.Issued first = tickets.issue(forDevice("ann", "d0"));
    for (int i = 1; i <= 3; i++) {
      clock.advance(Duration.ofSeconds(1));
      tickets.issue(forDevice("ann", "d" + i));
    }

    assertThat(tickets.of(SHOP, "ann"))
        .extracting(Ticket::deviceId)
        .containsExactly("d1", "d2", "d3");
    assertRefused(SHOP, first, "it was revoked");
    assertThat(secrets.all("ticket")).hasSize(3);
  }

  @Test
  void ticketsStayGoodWhenTheClockIsSetBack() throws TokenException {
    Tickets.Issued issued = issue("ann", TicketScope.LOCAL);
    clock.advance(Duration.ofHours(-1));
    assertThat(tickets.verify(SHOP, issued.token())).isEqualTo(issued.ticket());
  }

  @Test
  void ticketsExpire() throws TokenException {
    Tickets.Issued issued = issue("ann", TicketScope.LOCAL);
    clock.advance(Duration.ofSeconds(-10));
    assertThat(tickets.verify(SHOP, issued.token())).as("of a node that is ahead").isNotNull();
    clock.advance(Duration.ofDays(1).plusSeconds(9));
    assertThat(tickets.verify(SHOP, issued.token())).isNotNull();
    clock.advance(Duration.ofSeconds(1));
    assertRefused(SHOP, issued, "it has expired");
    assertThat(tickets.of(SHOP, "ann")).isEmpty();
  }

  @Test
  void nobodyGetsALongerTimeThanTheLongest() {
    Tickets.Issued issued =
        tickets.issue(
            new TicketRequest(
                SHOP, "ann", "wampcra", TicketScope.LOCAL, null, null, Duration.ofDays(400)));

    assertThat(issued.ticket().expires()).isEqualTo(clock.instant().plus(Duration.ofDays(7)));
  }

  @Test
  void anotherProcessGoesOnWithWhatWasKept() throws TokenException {
    Tickets.Issued gone = issue("ann", TicketScope.LOCAL);
    Tickets.Issued sso = issue("ann", TicketScope.CLIENT_SSO);
    Tickets.Issued phone = tickets.issue(forDevice("bob", "phone"));
    tickets.revoke(gone.ticket());

    Tickets reopened = open(new RealmKeys(secrets, SETTINGS.maxExpiryTime(), clock));

    assertThat(reopened.verify(BANK, sso.token())).isEqualTo(sso.ticket());
    assertThat(reopened.verify(SHOP, phone.token())).isEqualTo(phone.ticket());
    assertThatThrownBy(() -> reopened.verify(SHOP, gone.token()))
        .isInstanceOf(TokenException.class);
    clock.advance(Duration.ofDays(2));
    assertThat(open(new RealmKeys(secrets, SETTINGS.maxExpiryTime(), clock)).of(SHOP, "bob"))
        .isEmpty();
  }

  @Test
  void ticketThatCannotBeKeptIsNotIssued() {
    keys.signing(SHOP);
    secrets.broken = true;

    assertThatThrownBy(() -> issue("bob", TicketScope.LOCAL)).hasMessage("the disk is full");
    assertThat(tickets.of(SHOP, "bob")).isEmpty();
  }

  @Test
  void tokensOfOtherKindsAreNoTickets() {
    String token = keys.sign(SHOP, "JWT", Map.of("iss", "com.shop", "sub", "ann"));

    assertThat(Tickets.isTicket(token)).isFalse();
    assertThat(Tickets.isTicket("a password. with two. dots")).isFalse();
    assertThatThrownBy(() -> tickets.verify(SHOP, token))
        .isInstanceOf(TokenException.class)
        .hasMessageContaining("not accepted for this purpose");
  }

  @Test
  void aLimitedTicketDisplacesNoWiderOne() {
    Ticket first = tickets.issue(forDevice("bob", "first")).ticket();
    Ticket second = tickets.issue(forDevice("bob", "second")).ticket();
    clock.advance(Duration.ofSeconds(1));
    Ticket limited = issueWith("wampcra", null, Set.of("readers")).ticket();

    issueWith("ticket", limited.id(), Set.of("readers"));

    assertThat(tickets.of(SHOP, "bob")).hasSize(3).contains(first, second);
  }
}
