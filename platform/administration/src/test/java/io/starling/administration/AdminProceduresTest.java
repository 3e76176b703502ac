package io.starling.administration;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Principal;
import io.starling.router.port.Principal.Rights;
import io.starling.security.model.User;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What all administration procedures share: who may call them, their events, and aliases. */
class AdminProceduresTest extends AdminProceduresFixture {

  @Test
  void whoHasNoGrantThatNamesAdministrationIsNoAdministrator() {
    assertThat(call(SHOP, "ada", "starling.user.list", Map.of()))
        .asString()
        .startsWith(
            "wamp.error.not_authorized: the caller needs a wamp.call grant that names"
                + " starling.user.list");
    assertThat(call(SHOP, "anonymous", "starling.user.list", Map.of()))
        .asString()
        .startsWith("wamp.error.not_authorized");
    assertThat(call(SHOP, "nobody", "starling.user.list", Map.of()))
        .asString()
        .startsWith("wamp.error.not_authorized");
  }

  @Test
  void realmWithoutSecurityIsAdministeredFromTheMasterRealmOnly() {
    assertThat(master("realm.security.disable", SHOP)).isEqualTo("done");
    assertThat(admin("user.list"))
        .isEqualTo(
            "wamp.error.not_authorized: this realm has security disabled; it is"
                + " administered from the realm starling.master");
    assertThat(names(master("user.list", SHOP), "username")).containsExactly("ada", "admin");
    assertThat(master("realm.security.is_enabled", SHOP)).isEqualTo(false);
    assertThat(master("realm.security.enable", SHOP)).isEqualTo("done");
    assertThat(master("realm.security.status", SHOP)).isEqualTo("enabled");
  }

  @Test
  void onlyTheMasterRealmReachesOthers() {
    assertThat(names(admin("user.list", SHOP), "username")).containsExactly("ada", "admin");
    String refused =
        "wamp.error.not_authorized: only sessions of the realm starling.master may name another"
            + " realm";
    assertThat(admin("user.list", MASTER)).isEqualTo(refused);
    assertThat(admin("user.get", MASTER, "admin")).isEqualTo(refused);
    assertThat(admin("user.get", "com.none", "admin")).isEqualTo(refused);
    assertThat(admin("realm.list"))
        .isEqualTo(
            "wamp.error.not_authorized: only sessions of the realm starling.master may call this"
                + " procedure");
    assertThat(master("user.get", "com.nowhere", "admin"))
        .isEqualTo("starling.error.no_such_realm: there is no realm com.nowhere [code]");
  }

  @Test
  void unknownKeywordsAreRefused() {
    Map<String, Object> shop = Map.of("uri", SHOP);

    assertThat(call(MASTER, "admin", "starling.realm.apply", Map.of("purge", true), shop))
        .isEqualTo(
            "wamp.error.invalid_argument: unknown keyword purge; known here: dry_run, force,"
                + " keep_groups, keep_users, limit, prune, step, uploaded");
    assertThat(call(MASTER, "admin", "bondy.realm.list", Map.of("purge", true)))
        .isInstanceOf(List.class);
    assertThat(call(MASTER, "admin", "bondy.user.delete", Map.of("dry_run", true), SHOP, "ada"))
        .asString()
        .contains("unknown keyword dry_run");
  }

  @Test
  void whatIsSaidOfAdministrationIsWhatHappens() {
    assertThat(call(SHOP, "ada", "starling.user.list", Map.of()))
        .asString()
        .contains("names starling.user.list");
    assertThat(admin("rbac.authorize", "ada", "wamp.call", "starling.user.list")).isEqualTo(false);
    assertThat(admin("rbac.authorize", "ada", "wamp.call", "starling.ticket.issue"))
        .as("is for everybody")
        .isEqualTo(true);
    assertThat(admin("rbac.authorize", "admin", "wamp.call", "bondy.user.list")).isEqualTo(true);
    Map<String, Object> why = map(admin("rbac.explain", "ada", "wamp.call", "starling.user.list"));
    assertThat(why).containsEntry("outcome", "not_granted");
    assertThat(names(why.get("near_misses"), "differs")).contains("not_by_name");
  }

  @Test
  void whoAskedForLessIsNoAdministrator() {
    directory.putUser(
        Uri.of(SHOP), User.of("eve").withGroups(Set.of("everything", "administrators")));
    Principal all = TestCall.principal("eve");
    Principal less =
        new Principal(
            "eve",
            "everything",
            "wampcra",
            "test",
            Map.of(),
            new Rights("eve", Set.of("everything")));
    Principal vouched =
        new Principal(
            "eve",
            "guest",
            "ticket",
            "test",
            Map.of(),
            Rights.vouched("eve", Set.of("everything")));

    assertThat(call(new TestCall(SHOP, all, "starling.user.list", Map.of())))
        .isInstanceOf(List.class);
    for (Principal principal : List.of(less, vouched)) {
      assertThat(call(new TestCall(SHOP, principal, "starling.user.list", Map.of())))
          .asString()
          .startsWith("wamp.error.not_authorized");
    }
  }

  @Test
  void changesAreToldWithWhatWasBeforeAndAfter() {
    admin("user.add", Map.of("username", "bob", "password", "secret"));
    admin("user.disable", "bob");
    admin("user.list");
    admin("user.delete", "ghost");
    call(SHOP, "ada", "starling.user.delete", Map.of(), "bob");
    master("user.delete", SHOP, "bob");
    assertThat(acts)
        .extracting(
            act -> act.procedure() + " " + act.object() + " " + act.topic() + " " + act.error())
        .containsExactly(
            "user.add bob user.added null",
            "user.disable bob user.updated null",
            "user.delete ghost null no_such_user",
            "user.delete  null not_authorized",
            "user.delete bob user.deleted null");
    assertThat(acts.get(0).before()).isNull();
    assertThat(acts.get(1).before().get("enabled")).isEqualTo(true);
    assertThat(acts.get(1).after().get("enabled")).isEqualTo(false);
    assertThat(acts.get(4).after()).isNull();
    assertThat(acts.get(4).realm()).isEqualTo(Uri.of(SHOP));
    assertThat(acts.get(4).call().realm()).isEqualTo(Uri.of(MASTER));
    assertThat(acts.toString()).doesNotContain("salted_password");
  }

  @Test
  void everyProcedureThatChangesSomethingHasATopic() {
    assertThat(
            procedures.uris().stream().filter(uri -> uri.startsWith("starling.")).sorted().toList())
        .filteredOn(
            name ->
                name.matches(
                    ".*\\.(create|add|update|delete|enable|disable|revoke|change_.*|add_.*|remove_.*)"))
        .allSatisfy(
            name -> {
              acts.clear();
              call(MASTER, "nobody", name, Map.of());
              assertThat(acts).as(name).hasSize(1);
            });
  }

  @Test
  void aliasesDoTheSameAndAnswerErrorsAsBondy() {
    assertThat(names(call(SHOP, "admin", "bondy.user.list", Map.of()), "username"))
        .containsExactly("ada", "admin");
    assertThat(call(SHOP, "admin", "bondy.user.get", Map.of(), "ghost"))
        .isEqualTo(
            "bondy.error.no_such_user: there is no user ghost in com.shop"
                + " [code, description, message]");
    assertThat(names(call(SHOP, "admin", "bondy.security.list_users", Map.of()), "username"))
        .containsExactly("ada", "admin");
    assertThat(procedures.find(Uri.of(SHOP), Uri.of("com.leapsight.bondy.user.add"))).isNotNull();
    assertThat(procedures.find(Uri.of(SHOP), Uri.of("starling.security.list_users"))).isNull();
  }

  @Test
  void nameOfOnesOwnRealmMayStandInFront() {
    assertThat(call(SHOP, "admin", "bondy.user.get", Map.of(), SHOP, "ada"))
        .isInstanceOf(Map.class);
    assertThat(admin("ping")).isEqualTo("pong");
  }
}
