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
import io.starling.store.Transaction;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A ticket ends here during a partition, and has a session there. */
class TicketPartitionTest extends TwoNodesFixture {

  private static final Duration LIFE = Duration.ofMinutes(10);
  private static final int WHOLE = 1 << 20;

  private Ticket ticket;
  private AtomicInteger closings;

  @BeforeEach
  void logIn() {
    addShop(User.of("ann"));
    ticket = issue(here, "phone", null);
    exchange();
    closings = closingsOf(ticket);
  }

  @ParameterizedTest
  @CsvSource({
    "revocation, expires", "revocation, is reissued here", "revocation, is replaced there",
    "logout, expires", "logout, is reissued here", "logout, is replaced there"
  })
  void theOtherSideClosesTheSessionAfterThePartition(String end, String then) {
    if (end.equals("logout")) {
      here.tickets.logOut(ticket);
    } else {
      here.tickets.revoke(ticket);
    }
    if (then.equals("expires")) {
      expireAfter(LIFE);
    } else {
      issue(then.endsWith(" here") ? here : there, "phone", null);
    }
    assertThat(closings).hasValue(0);

    catchUp(WHOLE);

    assertThat(closings).hasValue(1);
  }

  @Test
  void theOtherSideEndsWhatItHasDerivedFromTheTicket() {
    here.tickets.revoke(ticket);
    AtomicInteger ofChild = closingsOf(issue(there, "agent", ticket.id()));
    Ticket successor = issue(there, "phone", null);
    AtomicInteger ofSuccessor = closingsOf(successor);

    catchUp(1);

    assertThat(ofChild).hasPositiveValue();
    await().untilAsserted(() -> assertThat(there.tickets.of(SHOP)).containsExactly(successor));
    assertThat(ofSuccessor).hasValue(0);
  }

  @Test
  void anOrdinaryLogoutSearchesTheSessionsOnce() {
    here.tickets.logOut(ticket);

    exchange();

    assertThat(closings).hasValue(1);
  }

  @Test
  void afterMoreThanAnHourOnlyRevokeAllClosesTheSession() {
    here.tickets.revoke(ticket);
    expireAfter(Duration.ofMinutes(61));
    catchUp(WHOLE);
    assertThat(closings).hasValue(0);

    here.tickets.revokeAll(SHOP, "ann");
    catchUp(WHOLE);

    assertThat(closings).hasValue(1);
  }

  private void expireAfter(Duration time) {
    advance(time);
    await()
        .until(
            () -> {
              here.store.commit(new Transaction()).join();
              there.store.commit(new Transaction()).join();
              return there.tickets.find(SHOP, ticket.id()) == null;
            });
  }

  private void catchUp(int bytesPerPart) {
    Clock seen = there.store.view().clock();
    Key after = null;
    do {
      Delta part = here.store.missing(seen, after, bytesPerPart);
      there.store.merge(part, Clock.EMPTY).join();
      after = part.last();
    } while (after != null);
  }

  private static Ticket issue(Node node, String device, @Nullable String parent) {
    String method = parent == null ? "wampcra" : "ticket";
    return node.tickets
        .issue(
            new TicketRequest(
                SHOP,
                "ann",
                method,
                TicketScope.LOCAL,
                null,
                device,
                LIFE,
                parent,
                Set.of(),
                false))
        .ticket();
  }

  private AtomicInteger closingsOf(Ticket login) {
    Principal.Rights rights = new Principal.Rights("ann", Set.of("all"));
    Principal session = new Principal("ann", "", "ticket", "", Map.of(), rights, login.id());
    AtomicInteger count = new AtomicInteger();
    there.tickets.onSessionsRevoked((_, which) -> count.addAndGet(which.test(session) ? 1 : 0));
    return count;
  }
}
