package io.starling.administration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the procedures show of a realm's prototype. */
class InheritedRulesTest extends AdminProceduresFixture {

  private static final String PLAN = "com.plan";
  private static final String TENANT = "com.tenant";
  private static final String FROM = "inherited_from";
  private static final String UNCHANGEABLE = "is inherited from the prototype com.plan";
  private static final Map<String, ?> META = Map.of("cost", 7);
  private static final Map<String, ?> GRANT =
      Map.of("roles", "staff", "permissions", "wamp.call", "uri", "starling.", "match", "prefix");
  private static final Map<String, ?> SOURCE =
      Map.of("usernames", "all", "authmethod", "wampcra", "meta", META);

  @BeforeEach
  void addTenant() {
    master("realm.create", Map.of("uri", PLAN, "is_prototype", true));
    Map<String, ?> limits = Map.of("sessions_per_user", 2, "pending_calls", 9);
    master("group.add", PLAN, Map.of("name", "staff", "meta", META, "limits", limits));
    master("grant.create", PLAN, GRANT);
    master("source.add", PLAN, SOURCE);
    master("user.add", PLAN, Map.of("username", "ann"));
    master("source.add", PLAN, Map.of("usernames", List.of("ann"), "authmethod", "password"));
    master("realm.create", Map.of("uri", TENANT, "prototype_uri", PLAN));
    master("user.add", TENANT, Map.of("username", "ann", "groups", List.of("staff")));
  }

  private Object tenant(String procedure, Object... args) {
    return call(TENANT, "ann", "starling." + procedure, Map.of(), args);
  }

  private Object inherited(String procedure, Object... args) {
    return call(TENANT, "ann", "starling." + procedure, Map.of("inherited", true), args);
  }

  @Test
  void listsHaveInheritedRulesOnlyOnRequest() {
    for (String list : List.of("group.list", "grant.list", "source.list")) {
      assertThat(tenant(list)).as(list).isEqualTo(List.of());
      assertThat(names(inherited(list), FROM)).as(list).containsExactly(PLAN);
    }
    assertThat(map(inherited("group.get", "staff"))).containsEntry(FROM, PLAN);
    assertThat(tenant("group.get", "staff")).asString().contains("no_such_group", UNCHANGEABLE);
  }

  @Test
  void effectiveRulesNameTheirPrototype() {
    assertThat(names(tenant("user.grants", "ann"), FROM)).containsExactly(PLAN);
    assertThat(names(tenant("group.grants", "staff"), FROM)).containsExactly(PLAN);
    assertThat(names(tenant("source.match", "ann"), FROM)).containsExactly(PLAN);
    Object why = tenant("rbac.explain", "ann", "wamp.call", "starling.user.add");
    assertThat(map(map(map(why).get("rule")).get("grant"))).containsEntry(FROM, PLAN);
  }

  @Test
  void aTenantSeesNoMetaOfThePrototype() {
    assertThat(
            List.of(
                inherited("group.list"),
                inherited("group.get", "staff"),
                inherited("source.list"),
                tenant("source.match", "ann")))
        .allSatisfy(shown -> assertThat(shown).asString().contains(PLAN).doesNotContain("cost"));
    assertThat(master("source.match", TENANT, "ann")).asString().contains("cost");
  }

  @Test
  void aHidingGroupShowsTheLimitsThatItKeeps() {
    master("group.add", TENANT, Map.of("name", "staff", "limits", Map.of("pending_calls", 3)));

    assertThat(map(inherited("group.get", "staff")))
        .doesNotContainKey(FROM)
        .containsEntry("limits", Map.of("pending_calls", 3L))
        .containsEntry("inherited_limits", Map.of("sessions_per_user", 2L));
  }

  @Test
  void aChangeOfAnInheritedRuleNamesThePrototype() {
    assertThat(
            List.of(
                tenant("grant.revoke", GRANT),
                tenant("source.delete", "all", "0.0.0.0/0"),
                tenant("group.update", "staff", Map.of()),
                tenant("group.delete", "staff")))
        .allSatisfy(refusal -> assertThat(refusal).asString().contains("no_such_", UNCHANGEABLE));
  }

  @Test
  void pagesKeepAnOwnRuleApartFromAnEqualInheritedOne() {
    tenant("grant.create", GRANT);
    tenant("source.add", SOURCE);

    for (String list : List.of("starling.grant.list", "starling.source.list")) {
      Map<String, @Nullable Object> page = new HashMap<>(Map.of("inherited", true, "limit", 1L));
      List<Object> rules = new ArrayList<>();
      while (call(TENANT, "ann", list, page) instanceof List<?> some && !some.isEmpty()) {
        rules.addAll(some);
        page.put("after", some.getLast());
      }
      assertThat(names(rules, FROM)).as(list).containsExactlyInAnyOrder(null, PLAN);
    }
  }

  @Test
  void aDryRunReadsAGrantAndCreatesNone() {
    Map<String, ?> all =
        Map.of("roles", "staff", "permissions", "wamp.call", "uri", "*", "match", "exact");
    int audited = acts.size();

    assertThat(
            names(
                call(TENANT, "ann", "starling.grant.create", Map.of("dry_run", true), all),
                "resources"))
        .containsExactly(List.of(Map.of("uri", "", "match", "prefix")));
    assertThat(tenant("grant.list")).isEqualTo(List.of());
    assertThat(acts).hasSize(audited);
  }
}
