package io.starling.administration;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Principal.Rights;
import io.starling.security.authorization.Subjects;
import io.starling.security.document.ObjectForms;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who can set the limits of groups, and which of them a user gets. */
class GroupLimitsTest extends AdminProceduresFixture {

  private static final String RATE = "message_rate_per_user";
  private static final String SESSIONS = "sessions_per_user";

  private static Map<String, Object> group(String name, Map<String, ?> limits, String... parents) {
    return Map.of("name", name, "limits", limits, "groups", List.of(parents));
  }

  private Map<String, Object> limitsOf(String realm, Rights rights) {
    return ObjectForms.limits(
        Subjects.groupLimits(Objects.requireNonNull(directory.realm(Uri.of(realm))), rights));
  }

  @Test
  void theMostGenerousGroupWinsWhicheverRoleIsChosen() {
    master("group.add", SHOP, group("paid", Map.of(RATE, 50, SESSIONS, 0)));
    master("group.add", SHOP, group("partners", Map.of(RATE, 20), "paid"));
    master("group.add", SHOP, group("free", Map.of(RATE, 5, SESSIONS, 2)));
    Rights ada = new Rights("ada", Set.of("everything"));

    admin("user.add_group", "ada", "free");
    assertThat(limitsOf(SHOP, ada)).isEqualTo(Map.of(RATE, 5L, SESSIONS, 2L));
    admin("user.add_group", "ada", "partners");
    assertThat(limitsOf(SHOP, ada)).isEqualTo(Map.of(RATE, 50L, SESSIONS, 0L));
    assertThat(limitsOf(SHOP, Rights.vouched("eve", Set.of("free")))).containsEntry(RATE, 5L);
    assertThat(limitsOf(SHOP, Rights.ANONYMOUS)).isEmpty();
  }

  @Test
  void onlyTheMasterRealmChangesLimits() {
    master("group.add", SHOP, group("free", Map.of(RATE, 5)));

    assertThat(
            List.of(
                admin("group.add", group("unlimited", Map.of(RATE, 0))),
                admin("group.update", "free", Map.of("limits", Map.of())),
                admin("group.delete", "free")))
        .allSatisfy(answer -> assertThat(answer).asString().contains("not_authorized"));

    admin("group.update", "free", Map.of("meta", Map.of("plan", 1)));
    admin("group.add_group", "free", "everything");
    admin("group.delete", "everything");
    assertThat(map(admin("group.get", "free")))
        .containsEntry("meta", Map.of("plan", 1))
        .containsEntry("limits", Map.of(RATE, 5L));
  }

  @Test
  void hidingThePrototypesGroupKeepsItsLimits() {
    List<?> groups = List.of(group("anonymous", Map.of(RATE, 5, SESSIONS, 2)));
    master("realm.create", Map.of("uri", "com.plan", "is_prototype", true, "groups", groups));
    master("realm.create", Map.of("uri", "com.tenant", "prototype_uri", "com.plan"));
    master("group.add", "com.tenant", group("anonymous", Map.of(SESSIONS, 1)));

    assertThat(limitsOf("com.tenant", Rights.ANONYMOUS)).isEqualTo(Map.of(RATE, 5L, SESSIONS, 1L));
  }

  @ParameterizedTest
  @CsvSource({
    "message_rate_per_realm, 5",
    "sessions_per_address, 5",
    "rate_burst, 1m",
    "on_rate_limit, delay"
  })
  void otherKeysAreRefused(String key, String value) {
    assertThat(master("group.add", SHOP, group("free", Map.of(key, value))))
        .asString()
        .contains("limits." + key + ": unknown key");
  }

  @Test
  void anonymousHasNoMembersAndKeepsItsSources() {
    admin(
        "source.add",
        Map.of(
            "usernames",
            "anonymous",
            "authmethod",
            "anonymous",
            "role",
            "anonymous",
            "listener",
            "ws"));
    master("group.add", SHOP, group("anonymous", Map.of(RATE, 5)));

    assertThat(admin("user.add_group", "ada", "anonymous")).asString().contains("no group");
    assertThat(admin("group.add_group", "everything", "anonymous"))
        .asString()
        .contains("cannot have members");
    assertThat(admin("group.add_group", "anonymous", "everything"))
        .asString()
        .contains("cannot join");
    master("group.delete", SHOP, "anonymous");
    assertThat(shop().sources()).hasSize(1);
  }
}
