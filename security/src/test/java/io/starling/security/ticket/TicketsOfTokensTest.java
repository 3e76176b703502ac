package io.starling.security.ticket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.security.oauth.RevokedTokens;
import io.starling.security.token.RealmKeys;
import io.starling.security.token.TokenVerifier;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tickets that were issued in sessions of the realm's own access tokens. */
class TicketsOfTokensTest extends TicketsFixture {

  @Override
  Tickets open(RealmKeys with) {
    Duration life = SETTINGS.maxExpiryTime();
    TicketSettings settings = new TicketSettings(life, life, List.of("oauth2", "ticket"), 10);
    return new Tickets(
        directory, with, new TokenVerifier(clock, Duration.ZERO), settings, secrets, clock);
  }

  @ParameterizedTest
  @ValueSource(strings = {"login.token", "login", "key"})
  void aRevokedTokenEndsTheSessionsTasksAndDescendantsOfItsReplacedTickets(String revocation) {
    RevokedTokens tokens = new RevokedTokens(secrets, clock);
    tokens.follow(keys);
    tickets.follow(tokens);
    tickets.revoked().recordIn(_ -> true);
    String oldKey = keys.signing(SHOP).id();
    String newKey = keys.rotate(SHOP).id();
    Tickets.Issued replaced = issueWith("oauth2", oldKey + " login.token", Set.of());
    issueWith("ticket", replaced.ticket().id(), Set.of());
    Tickets.Issued ofOtherLogin = issueWith("oauth2", newKey + " other.token", Set.of());
    AtomicBoolean isClosed = watchSession(replaced);
    AtomicBoolean isOtherClosed = watchSession(ofOtherLogin);
    tokens.revoke(BANK, "other", clock.instant().plusSeconds(60));

    if (revocation.equals("key")) {
      keys.revoke(SHOP, oldKey);
    } else {
      tokens.revoke(SHOP, revocation, clock.instant().plusSeconds(60));
    }

    assertThat(isClosed).isTrue();
    await().until(() -> tickets.revoked().contains(SHOP, session(replaced)));
    await().until(() -> tickets.of(SHOP, "bob").equals(List.of(ofOtherLogin.ticket())));
    assertThat(isOtherClosed).isFalse();
    assertThat(tickets.revoked().contains(SHOP, session(ofOtherLogin))).isFalse();
  }
}
