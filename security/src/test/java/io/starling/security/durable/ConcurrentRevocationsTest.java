package io.starling.security.durable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.router.port.RealmSettings;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.Grant;
import io.starling.security.model.Grant.Effect;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Resource;
import io.starling.security.model.Role;
import io.starling.store.Clock;
import io.starling.store.Commit;
import io.starling.store.Key;
import io.starling.store.Store;
import io.starling.store.StoreSettings;
import io.starling.store.Transaction;
import io.starling.store.disk.SimulatedDisk;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two nodes edit one grant. Each letter is a permission, and each word a state of the grant. */
class ConcurrentRevocationsTest extends TwoNodesFixture {

  private Resource resource = new Resource(Uri.of("com.orders"), MatchPolicy.EXACT);
  private Effect effect = Effect.ALLOW;

  @BeforeEach
  void addRealm() {
    addShop();
  }

  @ParameterizedTest
  @CsvSource({
    "ALLOW, abc, bc, ac, c",
    "ALLOW, ab, b, a, ''",
    "ALLOW, abc, '', bc, ''",
    "ALLOW, abc, bc, bc, bc",
    "ALLOW, abcd, bcd cd, abd, d",
    "ALLOW, ab, b, abc, bc",
    "ALLOW, ab, abc, b, bc",
    "ALLOW, a, '', ab, b",
    "ALLOW, a, ab, ac, abc",
    "ALLOW, abc, bc abcd, ab, abd",
    "ALLOW, abc bc abc, ab, ac, a",
    "DENY, a, ab, ac, abc",
    "DENY, a, ab a, ab, ab",
    "DENY, ab, b, b ab, ab",
    "DENY, a, ab a, ab a, a",
    "DENY, ab, b, b, b",
    "DENY, a, '', '', ''",
    "DENY, ab, b, abc, abc"
  })
  void noRevocationOrDenialIsUndone(
      Effect kind, String shared, String first, String second, String merged) {
    effect = kind;
    diverge(shared, first, second);

    awaitOnBoth(merged);
    assertThat(here.durable.overruled()).isEmpty();
  }

  @Test
  void aRestoredDenialCanBeRemoved() {
    effect = Effect.DENY;
    diverge("", "a ", "a");
    awaitOnBoth("a");

    edit(here, "");

    awaitOnBoth("");
  }

  @Test
  void aDenialThatIsRestoredAfterCatchingUpIsNotReportedAsLost() {
    effect = Effect.DENY;
    diverge("a", "ab a", "ab");

    assertThat(overruledWhileCatchingUp()).containsExactly(grantOf("ab"));

    await().until(() -> permissionsIn(there.directory).equals("ab"));
    assertThat(LostChanges.in(there.store.view())).isEmpty();
  }

  @Test
  void aRecreatedRealmInheritsNoDenial() {
    effect = Effect.DENY;
    diverge("a", "a", "a");
    here.store.commit(new Transaction().dropRealm(SHOP.text())).join();
    here.durable.run(draft -> draft.merge(shopWith("a")));
    edit(here, "");

    assertThat(overruledWhileCatchingUp()).isEmpty();
  }

  @Test
  void aNodeThatDeclaresARemovedDenialDoesNotRestoreIt() {
    effect = Effect.DENY;
    here.durable.declare(List.of(shopWith("a")));
    there.durable.declare(List.of(shopWith("a")));
    edit(here, "");

    assertThat(overruledWhileCatchingUp()).isEmpty();
  }

  @Test
  void aGrantOnATopicFilterMergesToo() {
    resource = new Resource(Uri.of("com.+.orders"), MatchPolicy.FILTER);
    diverge("abc", "bc", "ac");

    awaitOnBoth("c");
  }

  @Test
  void anEntryWithoutMarksGrantsARevokedPermissionAgain() {
    diverge("abc", "bc", "ac");
    awaitOnBoth("c");

    EntryForms.Form form = EntryForms.of(SHOP, grantOf("ac"));
    there.store.commit(new Transaction().put(form.key(), form.value())).join();
    exchange();
    edit(here, "acd");

    awaitOnBoth("acd");
  }

  @Test
  void aNodeThatStoppedAfterTheMergeRevokesWhenItStarts() throws IOException {
    diverge("abc", "bc", "ac");
    try (Store store = emptyStore()) {
      here.written.forEach(writes -> store.apply(writes).join());
      there.written.forEach(writes -> store.apply(writes).join());
      SecurityDirectory directory = new SecurityDirectory();

      DurableDirectory.open(store, directory, RealmSettings::lenient);

      await().until(() -> permissionsIn(directory).equals("c"));
    }
  }

  @Test
  void aGrantThatArrivesBeforeItsWitnessesIsNotRevoked() throws IOException {
    edit(here, "abc bc");
    try (Store store = emptyStore()) {
      Key firstGrant = new Key(SHOP.text(), EntryForms.GRANT, "");

      store.merge(here.store.missing(Clock.EMPTY, firstGrant, 1 << 20), Clock.EMPTY).join();

      assertThat(store.get(EntryForms.key(SHOP, grantOf("bc")))).isNotNull();
      assertThat(CarriedPermissions.withoutRevoked(store.view(), SHOP).grants()).isEmpty();
    }
  }

  @Test
  void aRemovedGrantLeavesNoEntry() {
    long before = here.store.view().entries(SHOP.text()).count();

    edit(here, "abc bc bcd");
    edit(here, "");

    assertThat(here.store.view().entries(SHOP.text()).count()).isEqualTo(before);
  }

  private RealmContent shopWith(String letters) {
    return new RealmContent(
        RealmDefinition.of(SHOP),
        List.of(),
        List.of(group("staff")),
        List.of(),
        List.of(grantOf(letters)));
  }

  private List<Grant> overruledWhileCatchingUp() {
    var delta = here.store.missing(there.store.view().clock(), null, 1 << 20);
    CompletableFuture<Commit> merged = new CompletableFuture<>();
    there.store.listen(
        commit -> {
          if (commit.known() != null) {
            merged.complete(commit);
          }
        });
    there.store.merge(delta, delta.clock()).join();
    return List.copyOf(OverruledDenials.in(merged.join(), there.store.view()).values());
  }

  private static Store emptyStore() throws IOException {
    return Store.open(
        new SimulatedDisk(new Random(3)), StoreSettings.defaults().withConflicts(new MergeRules()));
  }

  private void diverge(String shared, String first, String second) {
    edit(here, shared);
    exchange();
    edit(here, first);
    edit(there, second);
  }

  private void edit(Node node, String states) {
    for (String state : states.split(" ", -1)) {
      node.durable.run(
          draft -> {
            draft.removeGrants(SHOP, grantsIn(draft));
            draft.addGrants(SHOP, state.isEmpty() ? List.of() : List.of(grantOf(state)));
          });
    }
  }

  private void awaitOnBoth(String permissions) {
    await()
        .pollInterval(Duration.ofMillis(5))
        .untilAsserted(
            () -> {
              exchange();
              for (Node node : List.of(here, there)) {
                assertThat(CarriedPermissions.withoutRevoked(node.store.view(), SHOP).grants())
                    .isEmpty();
                assertThat(permissionsIn(node.directory)).isEqualTo(permissions);
              }
            });
  }

  private Grant grantOf(String letters) {
    return new Grant(
        new Role.OfGroup("staff"),
        resource,
        effect,
        letters.chars().mapToObj(letter -> "app." + (char) letter).collect(Collectors.toSet()));
  }

  private List<Grant> grantsIn(SecurityDirectory directory) {
    return Objects.requireNonNull(directory.realm(SHOP)).rules().grants().stream()
        .filter(grant -> grant.resource().equals(resource))
        .toList();
  }

  private String permissionsIn(SecurityDirectory directory) {
    return grantsIn(directory).stream()
        .flatMap(grant -> grant.permissions().stream())
        .map(permission -> permission.substring("app.".length()))
        .distinct()
        .sorted()
        .collect(Collectors.joining());
  }
}
