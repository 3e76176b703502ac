package io.starling.administration;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Principal;
import io.starling.router.port.Principal.Rights;
import io.starling.security.model.Grant;
import io.starling.security.model.Resource;
import io.starling.security.model.Role;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Administration of users, their passwords, OAuth clients and groups. */
class UserProceduresTest extends AdminProceduresFixture {

  @Test
  void clientsOfOAuthAreUsersOfAGroup() {
    assertThat(admin("oauth2.client.add", Map.of("client_id", "web")))
        .isEqualTo("wamp.error.invalid_argument: client_secret is missing");
    Map<String, Object> web =
        map(
            admin(
                "oauth2.client.add",
                Map.of(
                    "client_id",
                    "web",
                    "client_secret",
                    "open sesame",
                    "groups",
                    List.of("everything"),
                    "meta",
                    Map.of("app", "shop"))));
    assertThat(web)
        .containsEntry("username", "web")
        .containsEntry("groups", List.of("api_clients", "everything"))
        .containsEntry("has_password", true);
    assertThat(map(admin("oauth2.client.add", Map.of("client_secret", "open sesame"))))
        .as("a name is drawn")
        .extracting("username")
        .asString()
        .hasSize(36);
    assertThat(names(admin("oauth2.client.list"), "username")).hasSize(2).contains("web");
    assertThat(admin("oauth2.client.get", "ada"))
        .asString()
        .startsWith("starling.error.no_such_client");
    assertThat(admin("oauth2.client.delete", "ada"))
        .asString()
        .startsWith("starling.error.no_such_client");

    assertThat(map(admin("oauth2.client.update", "web", Map.of("groups", List.of()))))
        .as("a client stays one")
        .containsEntry("groups", List.of("api_clients"));
    assertThat(map(call(SHOP, "admin", "bondy.api_gateway.fetch_client", Map.of(), "web")))
        .containsEntry("username", "web");
    assertThat(admin("oauth2.resource_owner.get", "web"))
        .asString()
        .startsWith("starling.error.no_such_resource_owner");
    assertThat(
            map(
                admin(
                    "oauth2.resource_owner.add",
                    Map.of("username", "ann", "password", "open sesame"))))
        .containsEntry("groups", List.of("resource_owners"));
    assertThat(admin("oauth2.client.delete", "web")).isEqualTo("done");
    assertThat(shop().user("web")).isNull();
  }

  @Test
  void usersComeChangeAndGo() {
    assertThat(map(admin("user.add", Map.of("username", "bob", "password", "x"))))
        .containsEntry("has_password", true)
        .containsEntry("enabled", true)
        .doesNotContainKey("password");
    assertThat(admin("user.add", Map.of("username", "bob")))
        .isEqualTo("starling.error.already_exists: the user bob already exists [code]");
    assertThat(map(admin("user.update", "bob", Map.of("meta", Map.of("floor", 3)))))
        .containsEntry("meta", Map.of("floor", 3))
        .containsEntry("has_password", true);
    assertThat(admin("user.update", "bob", Map.of("username", "rob")))
        .isEqualTo("wamp.error.invalid_argument: username: cannot be changed");
    assertThat(admin("user.update", "bob", Map.of("groups", List.of("nobody"))))
        .asString()
        .startsWith("wamp.error.invalid_argument: groups: ");
    assertThat(admin("user.disable", "bob")).isEqualTo("done");
    assertThat(admin("user.is_enabled", "bob")).isEqualTo(false);
    assertThat(admin("user.enable", "bob")).isEqualTo("done");
    assertThat(admin("user.is_enabled", "bob")).isEqualTo(true);
    assertThat(admin("user.add_group", "bob", "everything")).isEqualTo("done");
    assertThat(admin("user.add_groups", "bob", List.of("administrators"))).isEqualTo("done");
    assertThat(map(admin("user.get", "bob")).get("groups"))
        .isEqualTo(List.of("administrators", "everything"));
    assertThat(admin("user.remove_group", "bob", "everything")).isEqualTo("done");
    assertThat(admin("user.add_alias", "bob", "bobby")).isEqualTo("done");
    assertThat(admin("user.add_alias", "ada", "bobby"))
        .isEqualTo("wamp.error.invalid_argument: the name bobby is taken");
    assertThat(map(admin("user.get", "bob")))
        .containsEntry("groups", List.of("administrators"))
        .containsEntry("aliases", List.of("bobby"));
    assertThat(admin("user.remove_alias", "bob", "bobby")).isEqualTo("done");
    assertThat(admin("user.delete", "bob")).isEqualTo("done");
    assertThat(admin("user.get", "bob"))
        .isEqualTo("starling.error.no_such_user: there is no user bob in com.shop [code]");
  }

  @Test
  void whoChangesHisOwnPasswordTellsTheOldOne() {
    admin("user.add", Map.of("username", "bob", "password", "one"));
    assertThat(admin("user.change_password", "bob", "two")).isEqualTo("done");
    assertThat(admin("user.change_password", "bob", "three", "one"))
        .isEqualTo("starling.error.bad_password: the old password is wrong [code]");
    assertThat(admin("user.change_password", "bob", "three", "two")).isEqualTo("done");
    assertThat(shop().user("bob").passwords()).isEqualTo(record("three"));
    assertThat(admin("user.change_password", "admin", "first")).isEqualTo("done");
    assertThat(admin("user.change_password", "admin", "second"))
        .asString()
        .startsWith("wamp.error.invalid_argument: users who change their own password");
    assertThat(admin("user.change_password", "admin", "second", "first")).isEqualTo("done");
    assertThat(master("user.change_password", SHOP, "admin", "third"))
        .as("one of the same name in another realm is somebody else")
        .isEqualTo("done");
  }

  @Test
  void aGrantToChangePasswordsIsForOnesOwn() {
    admin("user.add", Map.of("username", "bob", "password", "one"));
    admin("user.change_password", "admin", "first");
    allow("bob", "starling.user.change_password");

    String refused =
        "wamp.error.not_authorized: the password of another user can be accessed only with a grant"
            + " of wamp.call that names starling.user.update";
    for (String other : List.of("admin", "ada", "nobody")) {
      assertThat(bob("two", other)).isEqualTo(refused);
      assertThat(bob("two", other, "first")).as("it is no way to guess either").isEqualTo(refused);
    }
    assertThat(acts.getLast().error()).isEqualTo("not_authorized");
    assertThat(bob("two", "bob"))
        .asString()
        .startsWith("wamp.error.invalid_argument: users who change their own password");
    assertThat(bob("two", "bob", "one")).isEqualTo("done");
    assertThat(shop().user("bob").passwords()).isEqualTo(record("two"));
    assertThat(shop().user("admin").passwords()).isEqualTo(record("first"));

    allow("bob", "bondy.user.update");
    assertThat(bob("three", "ada")).as("either name will do").isEqualTo("done");
  }

  private Object bob(String password, String whose, String... old) {
    List<Object> args = new ArrayList<>(List.of(whose, password));
    args.addAll(List.of(old));
    return call(SHOP, "bob", "starling.user.change_password", Map.of(), args.toArray());
  }

  private void allow(String username, String procedure) {
    directory.addGrants(
        Uri.of(SHOP),
        List.of(
            new Grant(
                new Role.OfUser(username),
                new Resource(Uri.of(procedure), MatchPolicy.EXACT),
                Grant.Effect.ALLOW,
                Set.of("wamp.call"))));
  }

  @Test
  void whoIsVouchedForIsNotTheUserOfTheSameName() {
    Principal vouched =
        new Principal(
            "ada",
            "administrators",
            "ticket",
            "dynamic",
            Map.of(),
            Rights.vouched("ada", Set.of("administrators")));
    directory.removeGrants(
        Uri.of(SHOP),
        List.of(grant("administrators", "starling."), grant("administrators", "bondy.")));
    directory.addGrants(
        Uri.of(SHOP), List.of(grant("administrators", "starling.user.change_password")));

    assertThat(
            call(
                new TestCall(
                    SHOP, vouched, "starling.user.change_password", Map.of(), "ada", "mine now")))
        .asString()
        .startsWith("wamp.error.not_authorized: the password of another user");
  }

  @Test
  void listsHavePages() {
    assertThat(names(call(SHOP, "admin", "starling.user.list", Map.of("limit", 1L)), "username"))
        .containsExactly("ada");
    assertThat(names(call(SHOP, "admin", "starling.user.list", Map.of("after", "ada")), "username"))
        .containsExactly("admin");
    assertThat(call(SHOP, "admin", "starling.user.list", Map.of("limit", 0L)))
        .isEqualTo("wamp.error.invalid_argument: limit: expected a positive integer");
  }

  @Test
  void groupsComeChangeAndGo() {
    assertThat(map(admin("group.add", Map.of("name", "devs")))).containsEntry("name", "devs");
    assertThat(admin("group.add", Map.of("name", "devs")))
        .isEqualTo("starling.error.already_exists: the group devs already exists [code]");
    assertThat(admin("group.add_group", "devs", "everything")).isEqualTo("done");
    assertThat(admin("group.add_group", "everything", "devs"))
        .asString()
        .startsWith("wamp.error.invalid_argument: the group ");
    assertThat(map(admin("group.get", "devs"))).containsEntry("groups", List.of("everything"));
    assertThat(names(admin("group.grants", "devs"), "roles"))
        .containsExactly(List.of("group/everything"));
    assertThat(admin("group.remove_group", "devs", "everything")).isEqualTo("done");
    assertThat(map(admin("group.update", "devs", Map.of("meta", Map.of("a", 1)))))
        .containsEntry("meta", Map.of("a", 1));
    assertThat(names(admin("group.list"), "name"))
        .containsExactly("administrators", "devs", "everything");
    assertThat(admin("group.delete", "devs")).isEqualTo("done");
    assertThat(admin("group.get", "devs"))
        .isEqualTo("starling.error.no_such_group: there is no group devs in com.shop [code]");
  }
}
