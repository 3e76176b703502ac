package io.starling.security.durable;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.security.directory.Change;
import io.starling.security.directory.Findings;
import io.starling.security.directory.UserStatus;
import io.starling.security.document.ObjectForms;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.Grant;
import io.starling.security.model.Group;
import io.starling.security.model.PasswordRecord;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Resource;
import io.starling.security.model.Role;
import io.starling.security.model.User;
import io.starling.store.Transaction;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Dicts;
import io.starling.wamp.uri.MatchPolicy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** How conflicting changes of users, groups and aliases on two nodes are merged. */
class ConcurrentChangesTest extends TwoNodesFixture {

  /** Has both nodes change ann before they tell each other. */
  private void both(UnaryOperator<User> here, UnaryOperator<User> there) {
    change(this.here, here);
    change(this.there, there);
    exchange();
    assertThat(this.here.user("ann")).isEqualTo(this.there.user("ann"));
  }

  private static void change(Node node, UnaryOperator<User> change) {
    node.durable.run(draft -> draft.putUser(SHOP, change.apply(node.user("ann"))));
  }

  @Test
  void aNewerUserOfTheSameNameProvesADeletionOnlyWithAllChanges() {
    addShop(User.of("ann"));
    long earlier = here.directory.createdMillis(SHOP, "ann") - 1;

    assertThat(statusOfAnn(earlier, false)).isEqualTo(UserStatus.POSSIBLY_DELETED);
    assertThat(statusOfAnn(earlier, true)).isEqualTo(UserStatus.DELETED);

    here.durable.run(draft -> draft.removeUser(SHOP, "ann"));
    assertThat(statusOfAnn(earlier, false)).isEqualTo(UserStatus.DELETED);
  }

  @Test
  void theHistoryOfANameIncludesTheWriteOfADuplicateUser() {
    addShop();
    here.durable.run(draft -> draft.putUser(SHOP, User.of("ann")));
    there.durable.run(draft -> draft.putUser(SHOP, User.of("ann")));
    long later = there.directory.historyOf(SHOP, "ann").writtenMillis();
    assertThat(statusOfAnn(later, true)).isEqualTo(UserStatus.AWAITED);

    exchange();
    assertThat(statusOfAnn(later, true)).isEqualTo(UserStatus.MERGED);

    change(here, _ -> withAliases("ann", "annie"));
    assertThat(statusOfAnn(later, true)).isEqualTo(UserStatus.MERGED);
  }

  private UserStatus statusOfAnn(long sinceMillis, boolean hasAllChanges) {
    return here.directory.historyOf(SHOP, "ann").statusOf(sinceMillis, hasAllChanges);
  }

  @Test
  void aLateDeletionOfARealmLeavesItsSuccessorAlone() {
    addShop(User.of("ann"));
    there.durable.run(draft -> draft.remove(SHOP));
    here.durable.run(draft -> draft.remove(SHOP));
    here.durable.run(draft -> draft.define(RealmDefinition.of(SHOP)));
    here.durable.run(draft -> draft.putUser(SHOP, User.of("bob")));
    List<Change> changes = new CopyOnWriteArrayList<>();
    here.directory.onChange(changes::add);

    exchange();

    assertThat(changes).isEmpty();
    assertThat(here.shop().users()).containsExactly(User.of("bob"));
    assertThat(there.shop().users()).containsExactly(User.of("bob"));
  }

  @Test
  void anEditElsewhereDoesNotBringAnOldPasswordBack() {
    addShop(User.of("ann").withPasswords(PASSWORDS.make("old", List.of(AuthMethod.WAMPCRA))));
    List<PasswordRecord> fresh = PASSWORDS.make("new", List.of(AuthMethod.WAMPCRA));

    both(
        ann -> ann.withPasswords(fresh),
        ann ->
            new User(
                "ann",
                ann.passwords(),
                Set.of(),
                Set.of(),
                Set.of("anna"),
                true,
                Map.of("floor", 3L),
                null));

    assertThat(here.user("ann").passwords()).isEqualTo(fresh);
    assertThat(here.user("ann").aliases()).containsExactly("anna");
    assertThat(here.user("ann").meta()).containsEntry("floor", 3L);
  }

  @Test
  void whatIsTakenAwayIsTakenAwayWhoeverWasLater() {
    String key = "ab".repeat(32);
    addShop(User.of("ann").withGroups(Set.of("devs")).withAuthorizedKeys(Set.of(key)));

    both(
        ann -> ann.withGroups(Set.of()).withAuthorizedKeys(Set.of()).withEnabled(false),
        ann -> ann.withGroups(Set.of("devs", "staff")));

    assertThat(here.user("ann"))
        .isEqualTo(User.of("ann").withGroups(Set.of("staff")).withEnabled(false));
    both(ann -> ann.withEnabled(true), ann -> ann.withGroups(Set.of()));
    assertThat(here.user("ann")).isEqualTo(User.of("ann"));
  }

  @Test
  void twoOfTheSameNameDoNotShareAPassword() {
    addShop();
    List<PasswordRecord> hers = PASSWORDS.make("hers", List.of(AuthMethod.WAMPCRA));
    here.durable.run(draft -> draft.putUser(SHOP, User.of("ann").withPasswords(hers)));
    long made = System.currentTimeMillis();
    while (System.currentTimeMillis() == made) {
      Thread.onSpinWait();
    }
    there.durable.run(draft -> draft.putUser(SHOP, User.of("ann").withGroups(Set.of("staff"))));
    exchange();

    for (Node node : List.of(here, there)) {
      assertThat(node.user("ann"))
          .as("who came first")
          .isEqualTo(User.of("ann").withPasswords(hers));
    }
  }

  @Test
  void aChangeThatDoesNotHoldCanBeSeenUntilItsObjectIsChanged() {
    addShop(User.of("ann").withPasswords(PASSWORDS.make("x", List.of(AuthMethod.WAMPCRA))));
    assertThat(here.durable.overruled()).isEmpty();

    both(
        ann -> withMeta(ann, Map.of("floor", 3L)).withGroups(Set.of("devs")),
        ann -> withMeta(ann, Map.of("floor", 4L)).withGroups(Set.of("staff")));

    long held = (long) here.user("ann").meta().get("floor");
    for (Node node : List.of(here, there)) {
      assertThat(node.durable.overruled())
          .hasSize(1)
          .first()
          .asString()
          .startsWith("com.shop: user ann was changed on two nodes at once")
          .contains("floor=" + (7 - held));
    }
    change(here, ann -> withMeta(ann, Map.of("floor", 5L)));
    exchange();
    assertThat(there.durable.overruled()).isEmpty();
  }

  @Test
  void theSameChangeOnTwoNodesIsNoConflictHoweverTheyWriteIt() {
    addShop();
    Map<String, Object> form = ObjectForms.group(new Group("night", Set.of(), Map.of("a", 1L)));
    for (Node node : List.of(here, there)) {
      Map<String, Object> written = new LinkedHashMap<>();
      List<String> keys = new ArrayList<>(form.keySet());
      (node == here ? keys : keys.reversed()).forEach(key -> written.put(key, form.get(key)));
      byte[] value = Dicts.write(SerializerFormat.CBOR, written);
      node.store.commit(new Transaction().put(EntryForms.groupKey(SHOP, "night"), value)).join();
    }
    exchange();

    assertThat(here.durable.overruled()).isEmpty();
    assertThat(there.durable.overruled()).isEmpty();
  }

  private static User withMeta(User user, Map<String, Object> meta) {
    return new User(
        user.username(),
        user.passwords(),
        user.authorizedKeys(),
        user.groups(),
        user.aliases(),
        user.enabled(),
        meta,
        user.ssoRealmUri());
  }

  @Test
  void aNodeThatComesDoesNotUndoWhatWasChangedSinceTheFileWasWritten() {
    User declared = User.of("ann").withPasswords(PASSWORDS.make("x", List.of(AuthMethod.WAMPCRA)));
    RealmContent file =
        new RealmContent(
            RealmDefinition.of(SHOP),
            List.of(declared),
            List.of(group("devs"), group("staff")),
            List.of(),
            List.of());
    here.durable.declare(List.of(file));
    List<PasswordRecord> changed = PASSWORDS.make("changed", List.of(AuthMethod.WAMPCRA));
    here.durable.run(draft -> draft.putUser(SHOP, User.of("ann").withPasswords(changed)));
    here.durable.run(draft -> draft.putGroup(SHOP, group("devs", "staff")));
    here.durable.run(draft -> draft.define(RealmDefinition.of(SHOP).withSecurityEnabled(false)));

    there.durable.declare(List.of(file));
    exchange();

    for (Node node : List.of(here, there)) {
      assertThat(node.user("ann").passwords()).isEqualTo(changed);
      assertThat(node.shop().rules().groups()).containsEntry("devs", group("devs", "staff"));
      assertThat(node.shop().isSecurityEnabled()).isFalse();
    }
  }

  @Test
  void whoWasPutInAGroupThatIsGoneHasNothingByIt() {
    addShop(User.of("ann"));
    here.durable.run(draft -> draft.removeGroup(SHOP, "devs"));
    there.durable.run(
        draft -> {
          draft.putUser(SHOP, User.of("ann").withGroups(Set.of("devs")));
          draft.addGrants(
              SHOP,
              List.of(
                  new Grant(
                      new Role.OfGroup("devs"),
                      new Resource(uriOf(new Role.OfGroup("devs")), MatchPolicy.EXACT),
                      Grant.Effect.ALLOW,
                      Set.of("wamp.call", "wamp.register"))));
        });
    exchange();

    for (Node node : List.of(here, there)) {
      assertThat(mayCall(node.shop(), "ann", new Role.OfGroup("devs"))).isFalse();
      assertThat(Findings.of(node.directory))
          .anyMatch(it -> it.contains("ann") && it.contains("devs"));
    }
    here.durable.run(
        draft -> {
          draft.putGroup(SHOP, group("devs"));
          draft.addGrants(SHOP, List.of(grant(new Role.OfGroup("devs"))));
        });
    exchange();
    for (Node node : List.of(here, there)) {
      assertThat(node.user("ann").groups()).as("a new group has no members").isEmpty();
      assertThat(Findings.of(node.directory)).isEmpty();
    }
  }

  @Test
  void groupsThatBecameMembersOfEachOtherShareDenialsOnly() {
    addShop(User.of("ann").withGroups(Set.of("devs")), User.of("bob").withGroups(Set.of("staff")));
    Role devs = new Role.OfGroup("devs");
    Role staff = new Role.OfGroup("staff");
    here.durable.run(draft -> draft.putGroup(SHOP, group("devs", "staff")));
    there.durable.run(draft -> draft.putGroup(SHOP, group("staff", "devs")));
    exchange();

    for (Node node : List.of(here, there)) {
      assertThat(mayCall(node.shop(), "ann", devs)).isTrue();
      assertThat(mayCall(node.shop(), "ann", staff)).isFalse();
      assertThat(mayCall(node.shop(), "bob", devs)).isFalse();
      assertThat(Findings.of(node.directory)).hasSize(1).first().asString().contains("devs, staff");
    }
    here.durable.run(
        draft ->
            draft.addGrants(
                SHOP,
                List.of(
                    new Grant(
                        staff,
                        new Resource(uriOf(devs), MatchPolicy.EXACT),
                        Grant.Effect.DENY,
                        Set.of("wamp.call")))));
    assertThat(mayCall(here.shop(), "ann", devs)).isFalse();
    here.durable.run(draft -> draft.putGroup(SHOP, group("devs")));
    assertThat(Findings.of(here.directory)).isEmpty();
  }

  @Test
  void anAliasThatTwoWereGivenIsNobodysUntilOneLosesIt() {
    addShop(User.of("ann"), User.of("bob"));
    here.durable.run(draft -> draft.putUser(SHOP, withAliases("ann", "boss")));
    there.durable.run(draft -> draft.putUser(SHOP, withAliases("bob", "boss")));
    exchange();

    for (Node node : List.of(here, there)) {
      assertThat(node.shop().userByNameOrAlias("boss")).isNull();
      assertThat(Findings.of(node.directory)).hasSize(1).first().asString().contains("boss");
    }
    here.durable.run(draft -> draft.putUser(SHOP, User.of("bob")));
    exchange();
    for (Node node : List.of(here, there)) {
      assertThat(node.shop().userByNameOrAlias("boss")).isEqualTo(node.user("ann"));
    }
  }
}
