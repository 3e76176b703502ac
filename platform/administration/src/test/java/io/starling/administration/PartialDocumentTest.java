package io.starling.administration;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.RealmSettings;
import io.starling.security.directory.Changes;
import io.starling.security.directory.MemoryChanges;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.document.RealmDocuments;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.User;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PartialDocumentTest {

  private static final String KEY = "ab".repeat(32);

  /** Realms that have set, together, all that can be set. */
  private static final List<Map<String, Object>> REALMS =
      List.of(
          Map.of("uri", "com.sso", "is_sso_realm", true),
          Map.of("uri", "com.dock", "grant_precedence", "most_specific"),
          Map.of("uri", "com.base", "is_prototype", true, "description", "For all"),
          Map.of(
              "uri",
              "com.shop",
              "prototype_uri",
              "com.base",
              "sso_realm_uri",
              "com.sso",
              "allow_connections",
              false,
              "authmethods",
              List.of("wampcra"),
              "security_enabled",
              true,
              "limits",
              Map.of("sessions_per_user", 3, "rate_burst", "500ms")),
          Map.of(
              "uri",
              "com.yard",
              "oauth2_issuers",
              List.of(Map.of("issuer", "https://login.example", "audiences", "yard")),
              "oauth2_close_on_expiry",
              false,
              "ticket_close_on_expiry",
              true,
              "dynamic_authenticator",
              Map.of("procedure", "com.login"),
              "dynamic_authorizer",
              Map.of("procedure", "com.authorize")));

  private final SecurityDirectory directory = new SecurityDirectory();
  private AdminProcedures procedures = procedures(new MemoryChanges(directory));

  private AdminProcedures procedures(Changes changes) {
    return new AdminProcedures(
        new AdminContext(
            directory,
            changes,
            (password, methods) -> List.of(),
            (user, password) -> false,
            RealmSettings::lenient,
            act -> true,
            new Uploads(0)),
        Uri.of("starling.master"),
        Runnable::run);
  }

  private void make(List<Map<String, Object>> documents) {
    RealmDocuments.read(
            documents.stream()
                .map(
                    document ->
                        new RealmDocuments.Document(
                            document,
                            RealmSettings.lenient(Uri.of(String.valueOf(document.get("uri"))))))
                .toList(),
            (password, methods) -> List.of())
        .realms()
        .forEach(directory::merge);
  }

  private Realm realm(Object uri) {
    return Objects.requireNonNull(directory.realm(Uri.of(String.valueOf(uri))));
  }

  private TestCall call(String procedure, Map<String, @Nullable Object> kwargs, Object... args) {
    make(
        List.of(
            Map.of(
                "uri",
                "starling.master",
                "users",
                List.of(Map.of("username", "admin")),
                "grants",
                List.of(
                    Map.of(
                        "permissions",
                        "wamp.call",
                        "roles",
                        "admin",
                        "uri",
                        "starling.",
                        "match",
                        "prefix")))));
    TestCall call = new TestCall("starling.master", "admin", "starling." + procedure, kwargs, args);
    Objects.requireNonNull(procedures.find(call.realm(), call.procedure())).handle(call);
    return call;
  }

  @Test
  void settingsThatADocumentDoesNotNameStay() throws Exception {
    make(REALMS);
    Set<String> covered = new HashSet<>(Set.of("uri", "routing"));
    for (Map<String, Object> document : REALMS) {
      RealmDefinition before = realm(document.get("uri")).definition();
      RealmDefinition bare = RealmDefinition.of(before.uri());
      for (var component : RealmDefinition.class.getRecordComponents()) {
        if (!Objects.equals(
            component.getAccessor().invoke(before), component.getAccessor().invoke(bare))) {
          covered.add(component.getName());
        }
      }
      for (String procedure : List.of("realm.apply", "realm.update")) {
        Map<String, Object> users =
            Map.of("uri", before.uri().text(), "groups", List.of(Map.of("name", procedure)));
        TestCall call =
            procedure.equals("realm.apply")
                ? call(procedure, Map.of(), users)
                : call(procedure, Map.of(), before.uri().text(), users);

        assertThat(call.answer()).asString().doesNotStartWith("wamp.error");
        assertThat(realm(before.uri()).definition()).as(procedure).isEqualTo(before);
        assertThat(realm(before.uri()).rules().groups()).containsKey(procedure);
      }
    }
    assertThat(covered)
        .as("every setting is in this test")
        .containsExactlyInAnyOrderElementsOf(names(RealmDefinition.class));
  }

  private static List<String> names(Class<? extends Record> type) {
    List<String> names = new ArrayList<>();
    for (var component : type.getRecordComponents()) {
      names.add(component.getName());
    }
    return names;
  }

  @Test
  void usersKeepWhatADocumentDoesNotName() {
    make(
        List.of(
            Map.of(
                "uri",
                "com.shop",
                "groups",
                List.of(Map.of("name", "staff"), Map.of("name", "boss", "groups", "staff")),
                "users",
                List.of(
                    Map.of(
                        "username",
                        "ann",
                        "authorized_keys",
                        KEY,
                        "groups",
                        "staff",
                        "aliases",
                        "anna",
                        "enabled",
                        false,
                        "meta",
                        Map.of("floor", 3))))));
    User before = Objects.requireNonNull(realm("com.shop").user("ann"));

    TestCall call =
        call(
            "realm.apply",
            Map.of(),
            Map.of(
                "uri",
                "com.shop",
                "users",
                List.of(Map.of("username", "ann")),
                "groups",
                List.of(Map.of("name", "boss"))));

    assertThat(call.answer()).isEqualTo(List.of());
    assertThat(realm("com.shop").user("ann")).isEqualTo(before);
    assertThat(call.remarks())
        .containsEntry(
            "warnings",
            List.of(
                "com.shop: these settings are not in the document, and stay unchanged: aliases of"
                    + " ann; authorized_keys of ann; enabled of ann; groups of ann, boss. To reset"
                    + " one, set it to null; to reset all of them, use the prune option"));
  }

  @Test
  void pruningTakesSettingsBackAndTellsTheOldOnes() {
    make(
        List.of(
            Map.of(
                "uri",
                "com.shop",
                "authmethods",
                List.of("wampcra"),
                "groups",
                List.of(Map.of("name", "staff")),
                "users",
                List.of(Map.of("username", "ann", "groups", "staff", "enabled", false)))));

    Object changes =
        call(
                "realm.apply",
                Map.of("prune", true),
                Map.of(
                    "uri",
                    "com.shop",
                    "groups",
                    List.of(Map.of("name", "staff")),
                    "users",
                    List.of(Map.of("username", "ann"))))
            .answer();

    assertThat(changes)
        .isEqualTo(
            List.of(
                Map.of(
                    "action", "update",
                    "kind", "realm",
                    "name", "com.shop",
                    "changes", "authmethods: [wampcra] -> default"),
                Map.of(
                    "action", "update",
                    "kind", "user",
                    "name", "ann",
                    "changes", "groups: [staff] -> default")));
    assertThat(Objects.requireNonNull(realm("com.shop").user("ann")).enabled())
        .as("who was shut out")
        .isFalse();
  }

  @Test
  void pruningKeepsGroupsThatOthersInTheDocumentAreIn() {
    make(
        List.of(
            Map.of(
                "uri",
                "com.shop",
                "groups",
                List.of(
                    Map.of("name", "staff", "groups", "all-staff"),
                    Map.of("name", "all-staff"),
                    Map.of("name", "temps")))));
    Map<String, Object> document =
        Map.of("uri", "com.shop", "users", List.of(Map.of("username", "ann", "groups", "staff")));

    for (String procedure : List.of("realm.diff", "realm.apply")) {
      TestCall call = call(procedure, Map.of("prune", true), document);

      assertThat(call.answer())
          .isEqualTo(
              List.of(
                  Map.of(
                      "action",
                      "add",
                      "kind",
                      "user",
                      "name",
                      "ann",
                      "changes",
                      "groups: [staff]; inherits: [all-staff]"),
                  Map.of("action", "remove", "kind", "group", "name", "temps")));
      assertThat(call.remarks())
          .containsEntry(
              "warnings",
              List.of(
                  "com.shop: keeps groups that are not in the document, because they"
                      + " still have members: all-staff, staff"));
    }
    assertThat(call("realm.diff", Map.of("prune", true), document).answer()).isEqualTo(List.of());
    assertThat(realm("com.shop").rules().groups()).containsOnlyKeys("staff", "all-staff");
  }

  @Test
  void keptRoutingSettingsAreReported() {
    call(
        "realm.apply",
        Map.of(),
        Map.of("uri", "com.new", "disclosure", "never", "conformance", "strict"));
    Map<String, Object> document = Map.of("uri", "com.new", "conformance", "strict");

    for (String procedure : List.of("realm.diff", "realm.apply")) {
      for (boolean prune : List.of(true, false)) {
        assertThat(call(procedure, Map.of("prune", prune), document).remarks().toString())
            .contains("stay unchanged: disclosure. To reset");
      }
    }
  }

  @Test
  void bindingDenialsAreReportedOnlyIfTheyStayOff() {
    Map<String, Object> document = Map.of("uri", "com.new");

    call("realm.apply", Map.of(), Map.of("uri", "com.new", "binding_denials", true));
    assertThat(call("realm.apply", Map.of(), document).remarks().toString())
        .doesNotContain("binding_denials");

    call("realm.apply", Map.of(), Map.of("uri", "com.new", "binding_denials", false));
    assertThat(call("realm.apply", Map.of(), document).remarks().toString())
        .contains("stay unchanged: binding_denials");
  }

  @Test
  void aTrustLevelIsDeletedWithItsUser() {
    applyWithTrustedUsers();

    call("user.delete", Map.of(), "com.new", "ann");
    assertThat(trustLevels()).containsOnlyKeys("bob", "external");

    call("realm.apply", Map.of("prune", true), Map.of("uri", "com.new"));
    assertThat(trustLevels()).containsOnlyKeys("external");
  }

  @Test
  void aTrustLevelThatADocumentKeepsForAPrunedUserIsReported() {
    applyWithTrustedUsers();
    Map<String, ?> document = Map.of("uri", "com.new", "trust_levels_by_authid", Map.of("ann", 9));

    assertThat(call("realm.apply", Map.of("prune", true), document).remarks().toString())
        .contains("trust_levels_by_authid still lists ann");
    assertThat(trustLevels()).containsOnlyKeys("ann");
  }

  private void applyWithTrustedUsers() {
    call(
        "realm.apply",
        Map.of(),
        Map.of(
            "uri",
            "com.new",
            "trust_levels_by_authid",
            Map.of("ann", 9, "bob", 5, "external", 1),
            "users",
            List.of(Map.of("username", "ann"), Map.of("username", "bob"))));
  }

  private Map<String, Integer> trustLevels() {
    return Objects.requireNonNull(directory.find(Uri.of("com.new"))).trustLevels().authids();
  }

  @Test
  void anEmptyItemOfAListIsToldWithItsPlace() {
    make(
        List.of(
            Map.of("uri", "com.base", "is_prototype", true, "groups", List.of(Map.of("name", "a"))),
            Map.of("uri", "com.shop", "prototype_uri", "com.base")));
    List<@Nullable Object> empty = Collections.singletonList(null);
    Map<String, List<?>> lists =
        Map.of(
            "users[0]", empty,
            "groups[0]", empty,
            "grants[0]", empty,
            "sources[0]", empty,
            "users[0].groups[0]", List.of(Map.of("username", "ann", "groups", empty)),
            "groups[0].groups[0]", List.of(Map.of("name", "staff", "groups", empty)));
    lists.forEach(
        (place, list) -> {
          Map<String, Object> document =
              Map.of("uri", "com.shop", place.substring(0, place.indexOf('[')), list);
          for (boolean prune : List.of(false, true)) {
            assertThat(call("realm.apply", Map.of("prune", prune), document).answer())
                .asString()
                .startsWith("wamp.error.invalid_argument: " + place + ": ");
          }
        });
  }

  @Test
  void aRealmCanBeComparedWhosePrototypeIsInTheSameFile() {
    Map<String, Object> base =
        Map.of("uri", "com.base", "is_prototype", true, "groups", List.of(Map.of("name", "staff")));
    Map<String, Object> shop =
        Map.of(
            "uri",
            "com.shop",
            "prototype_uri",
            "com.base",
            "users",
            List.of(Map.of("username", "ann", "groups", "staff")));

    assertThat(call("realm.diff", Map.of(), shop).answer()).asString().contains("no realm");
    call("realm.diff", Map.of("step", 1L), base);
    assertThat(call("realm.diff", Map.of("step", 2L), shop).answer())
        .isEqualTo(
            List.of(
                Map.of("action", "add", "kind", "realm", "name", "com.shop"),
                Map.of(
                    "action", "add", "kind", "user", "name", "ann", "changes", "groups: [staff]")));
    assertThat(directory.realm(Uri.of("com.base"))).isNull();
  }

  @Test
  void nullTakesASettingBack() {
    make(REALMS);
    Map<String, Object> document = new HashMap<>(Map.of("uri", "com.shop"));
    document.put("authmethods", null);
    document.put("limits", new HashMap<>(Map.of("sessions_per_user", 4)));

    call("realm.apply", Map.of(), document);

    assertThat(realm("com.shop").definition().authmethods()).isNull();
    assertThat(realm("com.shop").definition().limits().limits()).hasSize(1).containsValue(4L);
    assertThat(realm("com.shop").definition().limits().rateBurst()).isNotNull();
  }
}
