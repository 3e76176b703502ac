package io.starling.administration;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.RealmSettings;
import io.starling.security.directory.MemoryChanges;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.document.RealmDocuments;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A realm that has customers and teams in addition to the objects of its file. */
class PruningTest {
  private static final Uri MASTER = Uri.of("starling.master");
  private static final Map<String, Object> DEPLOY =
      Map.of("prune", true, "keep_users", true, "keep_groups", List.of("team-"));

  private final SecurityDirectory directory = new SecurityDirectory();
  private final AdminProcedures procedures =
      new AdminProcedures(
          new AdminContext(
              directory,
              new MemoryChanges(directory),
              (_, _) -> List.of(),
              (_, _) -> false,
              RealmSettings::lenient,
              _ -> true,
              new Uploads(0)),
          MASTER,
          Runnable::run);
  private final Map<String, Object> file = new HashMap<>(Map.of("uri", "app"));

  @BeforeEach
  void deployAndSignUp() {
    Map<String, Object> master =
        Map.of(
            "uri",
            MASTER.text(),
            "users",
            List.of(user("admin")),
            "grants",
            List.of(grant("admin", "starling.")));
    RealmDocuments.read(
            List.of(new RealmDocuments.Document(master, RealmSettings.lenient(MASTER))),
            (_, _) -> List.of())
        .realms()
        .forEach(directory::merge);
    file.put("groups", List.of(Map.of("name", "people")));
    file.put("users", List.of(user("ada", "people")));
    file.put("grants", List.of(grant("people", "app.post."), grant("ada", "app.ban.")));
    file.put("sources", List.of(source("all")));
    changes(call("realm.apply", Map.of(), file));
    add("groups", List.of(Map.of("name", "team-red")));
    add("users", List.of(user("eve", "people", "team-red"), user("ada", "people", "team-red")));
    add("grants", List.of(grant("eve", "app.eve."), grant("team-red", "app.red.")));
    add("sources", List.of(source("eve")));
    add("trust_levels_by_authid", Map.of("eve", 2L));
  }

  @Test
  void anUnchangedFileChangesNothing() {
    assertThat(changes(call("realm.apply", DEPLOY, file))).isEmpty();
  }

  @Test
  void theHistoryThatAnMqttRuleHasCreatedStays() {
    Map<String, Object> letters = Map.of("uri", "mqtt_bridge.plant.dead_letters", "durable", true);
    add("event_history", List.of(letters, Map.of("uri", "app.dead_letters")));
    file.put("event_history", List.of());

    assertThat(changes(call("realm.apply", DEPLOY, file))).containsExactly("remove history exact");

    file.put("event_history", List.of(Map.of("uri", letters.get("uri"), "events", 5L)));
    assertThat(changes(call("realm.diff", DEPLOY, file))).containsExactly("update history exact");
  }

  @Test
  void onlyWhatLeftTheFileIsRemoved() {
    file.remove("grants");
    file.remove("sources");

    for (String procedure : List.of("realm.diff", "realm.apply")) {
      assertThat(changes(call(procedure, DEPLOY, file)))
          .containsExactlyInAnyOrder(
              "remove grant group/people", "remove grant user/ada", "remove source all");
    }
    assertThat(call("realm.export", Map.of(), "app").answer().toString())
        .contains("app.eve.", "app.red.")
        .doesNotContain("app.post.", "app.ban.");
  }

  @Test
  void aTeamThatTheFileListsBelongsToTheFile() {
    file.put("groups", List.of(Map.of("name", "people"), Map.of("name", "team-red")));

    assertThat(changes(call("realm.apply", DEPLOY, file)))
        .containsExactly("update user ada", "remove grant group/team-red");
  }

  @Test
  void deletingAGroupOfKeptUsersNeedsForce() {
    Map<String, Object> options = new HashMap<>(Map.of("prune", true, "keep_users", true));

    assertThat(call("realm.diff", options, file).remarks().toString()).contains("team-red");
    assertThat(call("realm.apply", options, file).answer().toString())
        .contains("nothing was changed", "team-red", "--keep-groups");
    options.put("force", true);
    assertThat(changes(call("realm.apply", options, file))).contains("remove group team-red");
  }

  @Test
  void aFileIsNotWarnedAboutKindsForWhichItHasNoList() {
    Map<String, Object> histories =
        Map.of("uri", "app", "event_history", List.of(Map.of("uri", "app.orders")));
    file.remove("sources");
    file.remove("users");
    file.put("grants", List.of(grant("people", "app.post.")));

    for (String procedure : List.of("realm.diff", "realm.apply")) {
      assertThat(call(procedure, Map.of(), histories).remarks().toString()).doesNotContain("keeps");
      assertThat(call(procedure, Map.of(), file).remarks().toString())
          .contains("keeps 3 grants that", "app.ban.")
          .doesNotContain("source");
    }
  }

  @Test
  void withoutPruningTheAnswerNamesWhatIsKept() {
    file.put("grants", List.of());

    for (String procedure : List.of("realm.diff", "realm.apply")) {
      assertThat(call(procedure, Map.of(), file).remarks().toString())
          .contains("1 user", "app.post.", "app.ban.", "source user/eve by password");
    }
  }

  @Test
  void namesThatCustomersChooseDoNotChangeWhatTheFileMeans() {
    add("users", List.of(user("people")));
    add("groups", List.of(Map.of("name", "ada")));

    assertThat(changes(call("realm.apply", Map.of(), file))).containsExactly("update user ada");
    assertThat(changes(call("realm.apply", DEPLOY, file))).containsExactly("remove group ada");
    file.put("grants", List.of(grant("eve", "app.all.")));
    assertThat(call("realm.apply", DEPLOY, file).answer().toString())
        .contains("no user or group 'eve'");
  }

  @Test
  void keepingWithoutPruningIsRefused() {
    assertThat(call("realm.apply", Map.of("keep_users", true), file).answer().toString())
        .contains("only together with prune");
  }

  @Test
  void aPatternOrListIsRefusedAsAPrefix() {
    for (String prefix : List.of("team-*", "team-,club-")) {
      Map<String, Object> options = Map.of("prune", true, "keep_groups", List.of(prefix));
      assertThat(call("realm.apply", options, file).answer().toString()).contains("not a prefix");
    }
  }

  private void add(String key, Object value) {
    changes(call("realm.apply", Map.of(), Map.of("uri", "app", key, value)));
  }

  private TestCall call(String procedure, Map<String, Object> options, Object argument) {
    TestCall call =
        new TestCall(
            MASTER.text(), "admin", "starling." + procedure, new HashMap<>(options), argument);
    Objects.requireNonNull(procedures.find(call.realm(), call.procedure())).handle(call);
    return call;
  }

  /** Returns the action, the kind and the first word of the name of each change. */
  private static List<String> changes(TestCall call) {
    assertThat(call.answer()).isInstanceOf(List.class);
    return ((List<?>) call.answer())
        .stream()
            .map(item -> (Map<?, ?>) item)
            .map(
                it ->
                    it.get("action")
                        + " "
                        + it.get("kind")
                        + " "
                        + String.valueOf(it.get("name")).replaceAll(" .*", ""))
            .toList();
  }

  private static Map<String, Object> user(String name, String... groups) {
    return Map.of("username", name, "groups", List.of(groups));
  }

  private static Map<String, Object> grant(String role, String prefix) {
    return Map.of("roles", role, "permissions", "wamp.call", "uri", prefix, "match", "prefix");
  }

  private static Map<String, Object> source(String user) {
    return Map.of("usernames", user, "authmethod", "password");
  }
}
