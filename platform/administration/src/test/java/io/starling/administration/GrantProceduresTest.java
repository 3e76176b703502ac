package io.starling.administration;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.security.model.Grant;
import io.starling.security.model.Resource;
import io.starling.security.model.Role;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Administration of grants and sources. */
class GrantProceduresTest extends AdminProceduresFixture {

  @Test
  void grantsComeAndGoAndAreExplained() {
    Map<String, Object> request =
        Map.of(
            "permissions", List.of("wamp.publish", "wamp.subscribe"),
            "roles", List.of("ada"),
            "resources", List.of(Map.of("uri", "com.news", "match", "exact")));
    assertThat(admin("rbac.authorize", "ada", "wamp.publish", "com.news")).isEqualTo(false);
    assertThat(admin("grant.create", request)).isEqualTo("done");
    assertThat(admin("rbac.authorize", "ada", "wamp.publish", "com.news")).isEqualTo(true);
    Map<String, Object> why = map(admin("rbac.explain", "ada", "wamp.publish", "com.news"));
    assertThat(why).containsEntry("allowed", true).containsEntry("outcome", "allowed");
    assertThat(map(map(why.get("rule")).get("grant")).get("roles")).isEqualTo(List.of("user/ada"));
    assertThat(names(admin("user.grants", "ada"), "roles"))
        .containsExactlyInAnyOrder(List.of("user/ada"), List.of("group/everything"));
    assertThat(
            admin(
                "grant.revoke",
                Map.of(
                    "permissions",
                    List.of("wamp.publish"),
                    "roles",
                    List.of("ada"),
                    "uri",
                    "com.news",
                    "match",
                    "exact")))
        .isEqualTo("done");
    assertThat(admin("rbac.authorize", "ada", "wamp.publish", "com.news")).isEqualTo(false);
    assertThat(admin("rbac.authorize", "ada", "wamp.subscribe", "com.news")).isEqualTo(true);
    assertThat(admin("rbac.authorize", "ada", "wamp.subscribe", "com.", "prefix")).isEqualTo(false);
    assertThat(map(admin("rbac.explain", "anonymous", "wamp.call", "com.news")))
        .containsEntry("outcome", "not_granted");
    assertThat(admin("rbac.explain", "ada", "wamp.call", "com.news", "fuzzy"))
        .isEqualTo("wamp.error.invalid_argument: match: expected exact, prefix, wildcard or mqtt");
    assertThat(
            admin(
                "grant.create",
                Map.of("permissions", List.of("wamp.call"), "roles", "ghost", "uri", "com.x")))
        .asString()
        .contains("no user or group 'ghost'");
    assertThat(names(admin("grant.list"), "roles")).hasSize(4);
  }

  @Test
  void whatGrantsNothingIsRefused() {
    for (String mistake : List.of("call", "Publish", "WAMP.CALL", "wamp.cal")) {
      assertThat(admin("grant.create", grantOf(mistake, "com.x")))
          .asString()
          .startsWith("wamp.error.invalid_argument")
          .contains("'" + mistake + "' is not a permission", "wamp.");
      assertThat(admin("rbac.explain", "ada", mistake, "com.x"))
          .asString()
          .contains("is not a permission");
    }
    assertThat(admin("grant.create", grantOf("com.shop.approve", "com.x"))).isEqualTo("done");
    for (String empty : List.of("permissions", "roles", "resources")) {
      Map<String, Object> grant = new HashMap<>(grantOf("wamp.call", "com.x"));
      grant.put(empty, List.of());
      assertThat(admin("grant.create", grant)).asString().contains(empty + ": is empty");
    }
    assertThat(admin("source.add", Map.of("usernames", List.of(), "authmethod", "wampcra")))
        .asString()
        .contains("usernames: is empty");
  }

  @Test
  void whatTakesNothingAwaySaysSo() {
    directory.addGrants(
        Uri.of(SHOP),
        List.of(
            new Grant(
                new Role.OfUser("ada"),
                new Resource(Uri.of("com.x"), MatchPolicy.PREFIX),
                Grant.Effect.ALLOW,
                Set.of("call", "wamp.call"))));
    assertThat(admin("grant.revoke", grantOf("wamp.call", "com.x")))
        .as("another match")
        .asString()
        .startsWith("starling.error.no_such_grant");
    Map<String, Object> misspelled = new HashMap<>(grantOf("call", "com.x"));
    misspelled.put("match", "prefix");
    assertThat(admin("grant.revoke", misspelled)).as("granted in former times").isEqualTo("done");

    assertThat(admin("user.remove_group", "ada", "everythin"))
        .isEqualTo("starling.error.no_such_group: there is no group everythin in com.shop [code]");
    assertThat(admin("user.remove_group", "ada", "administrators"))
        .as("he is not in it")
        .isEqualTo("done");
  }

  @Test
  void sourcesComeAndGo() {
    assertThat(
            map(
                admin(
                    "source.add",
                    Map.of("usernames", "all", "authmethod", "wampcra", "cidr", "10.0.0.0/8"))))
        .containsEntry("cidr", "10.0.0.0/8");
    admin("source.add", Map.of("usernames", List.of("ada"), "authmethod", "ticket"));
    assertThat(names(admin("source.list"), "authmethod"))
        .containsExactlyInAnyOrder("wampcra", "ticket");
    assertThat(names(admin("source.match", "ada", "10.1.2.3"), "authmethod"))
        .containsExactly("wampcra", "ticket");
    assertThat(names(admin("source.match", "ada", "11.1.2.3"), "authmethod"))
        .containsExactly("ticket");
    assertThat(admin("source.delete", "all", "10.0.0.0/8")).isEqualTo("done");
    assertThat(admin("source.delete", "all", "10.0.0.0/8"))
        .isEqualTo("starling.error.no_such_source: there is no such source [code]");
    assertThat(admin("source.delete", "ada", "0.0.0.0/0", "ticket")).isEqualTo("done");
    assertThat(admin("source.match", "ada", "nowhere"))
        .asString()
        .startsWith("wamp.error.invalid_argument: ip: 'nowhere' is not an address");
  }

  @Test
  void aSourceForAllAddressesIsDeletedAsItIsListed() {
    Map<String, Object> source = Map.of("usernames", "all", "authmethod", "wampcra");
    for (String network : Arrays.asList("0.0.0.0/0", "::/0", null)) {
      Map<String, Object> document = new HashMap<>(source);
      document.put("cidr", network);
      Object listed = map(admin("source.add", document)).get("cidr");

      assertThat(admin("source.delete", "all", listed)).as(network).isEqualTo("done");
      assertThat(shop().sources()).isEmpty();
    }
  }

  @Test
  void halfAnAddressIsNoNetwork() {
    for (String network : List.of("10.0.0", "10.1/16", "10/8", "010.0.0.0/8", "10.0.0.0.0/8")) {
      assertThat(
              admin(
                  "source.add",
                  Map.of("usernames", "all", "authmethod", "wampcra", "cidr", network)))
          .asString()
          .contains("cidr: '" + network + "' is not a CIDR block");
      assertThat(admin("source.delete", "all", network))
          .asString()
          .contains("'" + network + "' is not a CIDR block");
    }
    assertThat(admin("source.match", "ada", "10.1")).asString().contains("is not an address");
  }
}
