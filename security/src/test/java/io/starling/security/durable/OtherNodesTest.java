package io.starling.security.durable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.router.port.RealmSettings;
import io.starling.security.directory.Change;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.PasswordRecord;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.User;
import io.starling.security.ticket.Ticket;
import io.starling.security.ticket.TicketRequest;
import io.starling.security.ticket.TicketScope;
import io.starling.security.ticket.Tickets;
import io.starling.security.token.SigningKey;
import io.starling.security.token.TokenException;
import io.starling.store.Delta;
import io.starling.store.Transaction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Changes, tickets and keys of one node take effect on the other. */
class OtherNodesTest extends TwoNodesFixture {

  @Test
  void whatOneNodeChangesHoldsOnTheOtherAndIsToldThere() {
    List<Change> told = new ArrayList<>();
    there.directory.onChange(told::add);
    addShop(User.of("ann"));

    here.durable.run(draft -> draft.putUser(SHOP, User.of("ann").withEnabled(false)));
    assertThat(there.user("ann").enabled()).isTrue();
    exchange();

    assertThat(there.user("ann").enabled()).isFalse();
    assertThat(told)
        .containsExactly(
            new Change.RealmAdded(SHOP),
            new Change.UserChanged(
                SHOP, "ann", User.of("ann"), User.of("ann").withEnabled(false), false));
    here.durable.run(draft -> draft.remove(SHOP));
    exchange();
    assertThat(there.directory.realms()).isEmpty();
  }

  @Test
  void aChangeIsMadeAgainWhenAnotherNodeHasChangedTheSameMeanwhile() {
    addShop(User.of("ann"));
    there.durable.run(draft -> draft.putUser(SHOP, there.user("ann").withGroups(Set.of("devs"))));
    List<Set<String>> seen = new ArrayList<>();

    here.durable.run(
        draft -> {
          User ann = Objects.requireNonNull(draft.realm(SHOP)).user("ann");
          seen.add(Objects.requireNonNull(ann).groups());
          there.tell(here);
          draft.putUser(SHOP, ann.withEnabled(false));
        });

    assertThat(seen).containsExactly(Set.of(), Set.of("devs"));
    exchange();
    for (Node node : List.of(here, there)) {
      assertThat(node.user("ann"))
          .isEqualTo(User.of("ann").withGroups(Set.of("devs")).withEnabled(false));
    }
  }

  @Test
  void aRealmIsTakenWhenItsDefinitionHasCome() {
    addShop();
    there.durable.run(draft -> draft.putUser(SHOP, User.of("bob")));
    Node late = node(3);

    there.carried = 0;
    there.tell(late);
    assertThat(late.directory.realms()).isEmpty();
    here.carried = 0;
    here.tell(late);

    assertThat(late.shop().users()).containsExactly(User.of("bob"));
    close(late);
  }

  private Node node(long seed) {
    try {
      return new Node(seed);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static void close(Node node) {
    try {
      node.store.close();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void ticketsAndKeysAreGoodAndRevokedOnAllNodes() throws TokenException {
    addShop(User.of("ann"));
    Tickets.Issued issued = here.tickets.issue(request("ann", "phone"));
    assertThatThrownBy(() -> there.tickets.verify(SHOP, issued.token()))
        .isInstanceOf(TokenException.class);
    exchange();
    assertThat(there.tickets.verify(SHOP, issued.token())).isEqualTo(issued.ticket());
    List<Ticket> revoked = new ArrayList<>();
    there.tickets.onRevoked(revoked::add);

    here.tickets.issue(request("ann", "phone"));
    exchange();
    assertThat(revoked).as("one takes the place of the other").isEmpty();
    here.durable.run(draft -> draft.putUser(SHOP, User.of("ann").withEnabled(false)));
    exchange();

    assertThat(there.tickets.of(SHOP, "ann")).isEmpty();
    assertThat(revoked).hasSize(1);
    there.tickets.keys().rotate(SHOP);
    exchange();
    assertThat(here.tickets.keys().of(SHOP))
        .extracting(SigningKey::id)
        .isEqualTo(there.tickets.keys().of(SHOP).stream().map(SigningKey::id).toList())
        .hasSize(2);
  }

  @Test
  void aTicketThatIsIssuedWhileThePasswordChangesElsewhereGoesWithIt() {
    addShop(User.of("ann").withPasswords(PASSWORDS.make("old", List.of(AuthMethod.WAMPCRA))));
    List<Ticket> revoked = new ArrayList<>();
    here.tickets.onRevoked(revoked::add);
    List<PasswordRecord> fresh = PASSWORDS.make("new", List.of(AuthMethod.WAMPCRA));
    here.durable.run(draft -> draft.putUser(SHOP, User.of("ann").withPasswords(fresh)));
    Ticket ticket = there.tickets.issue(request("ann", "phone")).ticket();

    exchange();

    assertThat(there.tickets.of(SHOP, "ann")).isEmpty();
    assertThat(here.tickets.of(SHOP, "ann")).isEmpty();
    assertThat(revoked).containsExactly(ticket);
    Ticket later = there.tickets.issue(request("ann", "phone")).ticket();
    exchange();
    assertThat(here.tickets.of(SHOP, "ann")).containsExactly(later);
  }

  private static TicketRequest request(String name, String device) {
    return new TicketRequest(SHOP, name, "wampcra", TicketScope.LOCAL, null, device, null);
  }

  @Test
  void anotherFormOfTheSamePasswordIsKnownAsSuchEverywhere() {
    List<PasswordRecord> first = PASSWORDS.make("same", List.of(AuthMethod.WAMPCRA));
    List<PasswordRecord> better = PASSWORDS.make("same", List.of(AuthMethod.WAMPCRA));
    addShop(User.of("ann").withPasswords(first));
    List<Change.UserChanged> told = new ArrayList<>();
    there.directory.onChange(change -> told.add((Change.UserChanged) change));

    here.durable.run(draft -> draft.restatePasswords(SHOP, "ann", first, better));
    exchange();
    here.durable.run(draft -> draft.putUser(SHOP, User.of("ann").withPasswords(first)));
    exchange();

    assertThat(told)
        .extracting(Change.UserChanged::changesCredentials)
        .containsExactly(false, true);
  }

  @Test
  void howARealmRoutesIsKnownEverywhere() {
    here.durable.run(
        draft ->
            draft.merge(
                RealmContent.empty(
                    RealmDefinition.of(SHOP).withRouting(RealmSettings.strict(SHOP)))));
    exchange();

    assertThat(there.shop().definition().routing()).isEqualTo(RealmSettings.strict(SHOP));
  }

  @Test
  void aRealmThatWasMadeAnewWhileANodeWasAwayIsAnotherOne() {
    addShop();
    List<Change> told = new ArrayList<>();
    there.directory.onChange(told::add);
    here.durable.run(draft -> draft.remove(SHOP));
    here.durable.run(draft -> draft.merge(RealmContent.empty(RealmDefinition.of(SHOP))));

    Delta missed = here.store.missing(there.store.view().clock(), null, Integer.MAX_VALUE);
    there.store.merge(missed, missed.clock()).join();
    there.store.commit(new Transaction()).join();

    assertThat(told).startsWith(new Change.RealmRemoved(SHOP));
  }
}
