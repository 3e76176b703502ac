package io.starling.security.durable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.router.port.Principal;
import io.starling.security.model.User;
import io.starling.security.ticket.Ticket;
import io.starling.security.ticket.TicketRequest;
import io.starling.security.ticket.TicketScope;
import io.starling.store.Clock;
import io.starling.store.Delta;
import io.starling.store.Key;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A returning node gets the others' entries in parts, and not transaction by transaction. */
@FullTier
class TicketCatchUpTest extends TwoNodesFixture {

  @Test
  void aLogoutOrAReplacementIsNotTakenForARevocation() {
    addShop(User.of("ann"));
    List.of(here, there).forEach(node -> node.tickets.revoked().recordIn(SHOP::equals));
    Ticket loggedOut = issue("phone");
    Ticket replaced = issue("laptop");
    Ticket revoked = issue("stolen");
    exchange();
    here.tickets.logOut(loggedOut);
    issue("laptop");
    here.tickets.revoke(revoked);

    Key after = null;
    while (there.tickets.of(SHOP).anyMatch(List.of(loggedOut, replaced, revoked)::contains)) {
      Delta part = here.store.missing(there.store.view().clock(), after, 1);
      there.store.merge(part, Clock.EMPTY).join();
      after = part.last();
    }

    await()
        .during(Duration.ofMillis(300))
        .until(() -> !isRevoked(loggedOut) && !isRevoked(replaced));
    exchange();
    assertThat(List.of(loggedOut, replaced, revoked))
        .filteredOn(this::isRevoked)
        .containsExactly(revoked);
  }

  private Ticket issue(String device) {
    return here.tickets
        .issue(new TicketRequest(SHOP, "ann", "wampcra", TicketScope.LOCAL, null, device, null))
        .ticket();
  }

  private boolean isRevoked(Ticket ticket) {
    Principal.Rights rights = new Principal.Rights("ann", Set.of("all"));
    return there
        .tickets
        .revoked()
        .contains(SHOP, new Principal("ann", "", "ticket", "", Map.of(), rights, ticket.id()));
  }
}
