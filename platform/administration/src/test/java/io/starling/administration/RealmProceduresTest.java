package io.starling.administration;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.RoutingSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Creating, changing and deleting realms, from documents and one limit at a time. */
class RealmProceduresTest extends AdminProceduresFixture {

  @Test
  void limitsAreChangedOneByOne() {
    master("realm.update", SHOP, Map.of("limits", Map.of("sessions_per_user", 3)));
    assertThat(
            map(master(
                    "realm.update",
                    SHOP,
                    Map.of("limits", Map.of("sessions_per_realm", 50, "rate_burst", "1s"))))
                .get("limits"))
        .isEqualTo(
            Map.of("sessions_per_user", 3L, "sessions_per_realm", 50L, "rate_burst", "1000ms"));
    Map<String, @Nullable Object> none = new HashMap<>();
    none.put("sessions_per_user", null);
    none.put("rate_burst", null);
    assertThat(map(master("realm.update", SHOP, Map.of("limits", none))).get("limits"))
        .isEqualTo(Map.of("sessions_per_realm", 50L));
    assertThat(master("realm.update", SHOP, Map.of("limits", Map.of("nope", 1))))
        .asString()
        .startsWith("wamp.error.invalid_argument");
    Map<String, @Nullable Object> all = new HashMap<>();
    all.put("limits", null);
    assertThat(map(master("realm.update", SHOP, all)).get("limits")).isEqualTo(Map.of());
  }

  @Test
  void realmsComeChangeAndGo() {
    assertThat(
            map(master("realm.create", Map.of("uri", "com.new", "description", "fresh")))
                .get("description"))
        .isEqualTo("fresh");
    assertThat(master("realm.create", Map.of("uri", "com.new")))
        .isEqualTo("starling.error.already_exists: the realm com.new already exists [code]");
    assertThat(names(master("realm.list"), "uri"))
        .containsExactly("com.new", "com.shop", "starling.master");
    assertThat(map(master("realm.get", "com.new")).get("security_status")).isEqualTo("enabled");
    assertThat(
            map(master(
                    "realm.update",
                    "com.new",
                    Map.of(
                        "description",
                        "older",
                        "allow_connections",
                        false,
                        "users",
                        List.of(Map.of("username", "eve", "password", "secret")))))
                .get("allow_connections"))
        .isEqualTo(false);
    assertThat(map(master("realm.get", "com.new")).get("description")).isEqualTo("older");
    assertThat(map(master("user.get", "com.new", "eve")).get("has_password")).isEqualTo(true);
    assertThat(master("realm.delete", "com.new"))
        .asString()
        .startsWith("starling.error.active_users: the realm com.new has users");
    assertThat(call(MASTER, "admin", "starling.realm.delete", Map.of("force", true), "com.new"))
        .isEqualTo("done");
    assertThat(master("realm.get", "com.new"))
        .isEqualTo("starling.error.no_such_realm: there is no realm com.new [code]");
    assertThat(master("realm.delete", MASTER))
        .isEqualTo("wamp.error.invalid_argument: the master realm cannot be deleted");
  }

  @Test
  void wrongRealmDocumentsTellWhereAndWhat() {
    assertThat(master("realm.create", Map.of("uri", "a..b")))
        .asString()
        .startsWith("wamp.error.invalid_argument: ")
        .contains("uri");
    assertThat(master("realm.create", Map.of("uri", "com.x", "colour", "red")))
        .asString()
        .startsWith("wamp.error.invalid_argument: ")
        .contains("colour");
    assertThat(master("realm.update", SHOP, Map.of("uri", "com.other")))
        .isEqualTo("wamp.error.invalid_argument: uri: cannot be changed");
    assertThat(master("realm.create", "com.x"))
        .isEqualTo("wamp.error.invalid_argument: realm: expected a dict");
  }

  @Test
  void realmMayDependOnRealmsThatAreThere() {
    assertThat(
            master(
                "realm.create",
                Map.of(
                    "uri",
                    "com.model",
                    "is_prototype",
                    true,
                    "groups",
                    List.of(Map.of("name", "inherited")))))
        .isInstanceOf(Map.class);
    assertThat(
            master(
                "realm.create",
                Map.of(
                    "uri", "com.heir",
                    "prototype_uri", "com.model",
                    "users", List.of(Map.of("username", "u", "groups", List.of("inherited"))))))
        .isInstanceOf(Map.class);
    assertThat(master("realm.delete", "com.model"))
        .isEqualTo("wamp.error.invalid_argument: the realm com.heir depends on com.model");
    assertThat(master("realm.create", Map.of("uri", "com.orphan", "prototype_uri", "com.nowhere")))
        .asString()
        .contains("prototype_uri: no realm 'com.nowhere'");
  }

  @Test
  void documentsMayNameWhatIsThere() {
    Map<String, Object> more =
        Map.of(
            "users", List.of(Map.of("username", "bob", "groups", List.of("everything"))),
            "grants", List.of(grantOf("wamp.call", "com.y")),
            "sources", List.of(Map.of("usernames", List.of("ada"), "authmethod", "wampcra")));
    Map<String, Object> document = new HashMap<>(more);
    document.put("uri", SHOP);

    assertThat(names(master("realm.diff", document), "name"))
        .contains("bob", "user/ada allow wamp.call on exact \"com.y\"");
    assertThat(call(MASTER, "admin", "starling.realm.diff", Map.of("prune", true), document))
        .as("what would be removed")
        .asString()
        .contains("no user or group 'ada'")
        .as("a group that somebody is in stays")
        .doesNotContain("everything");
    assertThat(map(master("realm.update", SHOP, more))).containsEntry("uri", SHOP);
    assertThat(names(master("realm.apply", document), "name")).isEmpty();
    assertThat(Objects.requireNonNull(shop().user("bob")).groups()).containsExactly("everything");
  }

  @Test
  void documentsMayNameGroupsOfAPrototypeThatIsThere() {
    assertThat(
            map(
                master(
                    "realm.create",
                    Map.of(
                        "uri",
                        "com.proto",
                        "is_prototype",
                        true,
                        "groups",
                        List.of(Map.of("name", "staff"))))))
        .containsEntry("is_prototype", true);
    assertThat(map(master("realm.update", SHOP, Map.of("prototype_uri", "com.proto"))))
        .containsEntry("prototype_uri", "com.proto");

    assertThat(
            map(
                master(
                    "realm.update",
                    SHOP,
                    Map.of(
                        "users", List.of(Map.of("username", "bob", "groups", List.of("staff")))))))
        .containsEntry("uri", SHOP);
  }

  @Test
  void routingSettingsStayUntilADocumentNamesThem() {
    Map<String, @Nullable Object> reset = new HashMap<>();
    reset.put("disclosure", null);

    assertThat(master("realm.apply", Map.of("uri", SHOP, "disclosure", "never")))
        .asString()
        .contains("disclosure: default -> never");
    master("realm.update", SHOP, Map.of("conformance", "strict", "call_timeout_maximum", "5s"));
    call(MASTER, "admin", "starling.realm.apply", Map.of("prune", true), Map.of("uri", SHOP));

    assertThat(shop().effectiveRouting().isStrict()).isTrue();
    assertThat(shop().effectiveRouting().callTimeoutMax()).hasSeconds(5);
    assertThat(map(master("realm.get", SHOP))).containsEntry("disclosure", "never");

    reset.put("conformance", null);
    reset.put("call_timeout_maximum", null);
    master("realm.update", SHOP, reset);

    assertThat(shop().effectiveRouting().routing()).isEqualTo(RoutingSettings.LENIENT);
  }

  @Test
  void invalidRoutingSettingsAreRefusedByName() {
    Map.of(
            "disclosure",
            "nevr",
            "disclosur",
            "never",
            "event_history",
            1,
            "relay_custom_attributes",
            List.of("caller"),
            "trust_levels_by_authid",
            Map.of("ada", -1),
            "circuit_breakers",
            List.of(Map.of("uri", "com.*"), 1))
        .forEach(
            (key, value) ->
                assertThat(master("realm.create", Map.of("uri", "com.new", key, value)))
                    .asString()
                    .contains(".error.invalid", key));
  }

  @Test
  void aRealmsOwnAdministratorCannotChangeItsRoutingSettings() {
    Map<String, Object> document = Map.of("uri", SHOP, "call_timeout_maximum", "5s");

    assertThat(admin("realm.update", SHOP, document)).asString().contains("not_authorized");
    assertThat(admin("realm.apply", document)).asString().contains("not_authorized");
  }

  @Test
  void aStarIsAWildcardOnlyInGrantsThatAreWrittenForABondyRealm() {
    admin("grant.create", wildcard("com.*.before"));
    master(
        "realm.update",
        SHOP,
        Map.of("compatibility", "bondy", "grants", List.of(wildcard("com.*.get"))));
    admin("grant.create", wildcard("com.*.*.put"));
    admin("grant.create", wildcard("com.a*.put"));
    admin("grant.create", wildcard("com.*.revoked"));
    admin("grant.revoke", wildcard("com.*.revoked"));

    assertThat(master("realm.apply", master("realm.export", SHOP))).isEqualTo(List.of());
    assertThat(shop().rules().grants())
        .map(grant -> grant.resource().uri().text())
        .filteredOn(uri -> uri.startsWith("com."))
        .containsExactlyInAnyOrder("com.*.before", "com..get", "com...put", "com.a*.put");
  }

  private static Map<String, Object> wildcard(String uri) {
    return Map.of("permissions", "wamp.call", "roles", "ada", "uri", uri, "match", "wildcard");
  }
}
