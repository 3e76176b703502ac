package io.starling.security.durable;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.RealmSettings;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.document.ObjectForms;
import io.starling.security.document.RealmDeclaration;
import io.starling.security.document.StoredObjects;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.Group;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Source;
import io.starling.security.model.User;
import io.starling.settings.Schema;
import io.starling.store.Clock;
import io.starling.store.Entry;
import io.starling.store.Key;
import io.starling.store.Transaction;
import io.starling.wamp.uri.Uri;
import java.lang.reflect.RecordComponent;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** An edit on one node never undoes a concurrent edit of another key on another node. */
class UnrelatedEditsTest extends TwoNodesFixture {

  private static final Map<String, Object> PROCEDURE = Map.of("procedure", "com.check");

  /** A value other than the default, for each key of a realm. */
  private static final Map<String, Object> REALM_VALUES =
      Map.ofEntries(
          Map.entry("description", "a shop"),
          Map.entry("is_prototype", true),
          Map.entry("prototype_uri", "com.prototype"),
          Map.entry("is_sso_realm", true),
          Map.entry("sso_realm_uri", "com.sso"),
          Map.entry("allow_connections", false),
          Map.entry("security_enabled", false),
          Map.entry("authmethods", List.of("cryptosign")),
          Map.entry(
              "oauth2_issuers",
              List.of(Map.of("issuer", "https://id.example", "audiences", List.of("a", "b")))),
          Map.entry("oauth2_close_on_expiry", false),
          Map.entry("ticket_close_on_expiry", true),
          Map.entry("dynamic_authenticator", PROCEDURE),
          Map.entry("dynamic_authorizer", PROCEDURE),
          Map.entry(
              "dynamic_authorizers", List.of(Map.of("roles", "all", "procedure", "com.check"))),
          Map.entry("grant_precedence", "most_specific"),
          Map.entry("binding_denials", true),
          Map.entry("limits", Map.of("flood_factor", 3)),
          Map.entry("conformance", "strict"),
          Map.entry("request_ids", "strict"),
          Map.entry("role_check", "strict"),
          Map.entry("uri_strictness", "strict"),
          Map.entry("disclosure", "never"),
          Map.entry("relay_custom_attributes", List.of("x_tenant")),
          Map.entry("call_timeout_maximum", "5s"),
          Map.entry("trust_levels_by_authid", Map.of("ann", 3)),
          Map.entry("trust_levels_by_authrole", Map.of("staff", 3)),
          Map.entry("event_history", List.of(Map.of("uri", "com.orders"))),
          Map.entry("deduplicate_by_transaction_hash", true),
          Map.entry("circuit_breakers", List.of(Map.of("uri", "com.pay"))),
          Map.entry("compatibility", "crossbar"));

  private static final Kind<RealmDefinition> REALM =
      new Kind<>(
          Map.of("uri", SHOP.text()),
          form -> StoredObjects.definition(form, RealmSettings.lenient(SHOP)),
          SecurityDirectory::define,
          Realm::definition);
  private static final Kind<Group> GROUP =
      new Kind<>(
          Map.of("name", "night"),
          StoredObjects::group,
          (draft, group) -> draft.putGroup(SHOP, group),
          realm -> realm.effectiveGroup("night"));
  private static final Kind<User> USER =
      new Kind<>(
          Map.of("username", "ann"),
          form -> StoredObjects.user(SHOP, form),
          (draft, user) -> draft.putUser(SHOP, user),
          realm -> realm.user("ann"));
  private static final Kind<Source> SOURCE =
      new Kind<>(
          Map.of("usernames", "anonymous", "authmethod", "anonymous", "listener", "web"),
          StoredObjects::source,
          (draft, source) -> draft.setSources(SHOP, List.of(source)),
          realm -> realm.sources().getFirst());

  private record Kind<T>(
      Map<String, Object> identity,
      Function<Map<String, Object>, T> reader,
      BiConsumer<SecurityDirectory, T> writer,
      Function<Realm, @Nullable Object> finder) {

    T of(Map<String, ?> keys) {
      return reader.apply(union(identity, keys));
    }

    void put(Node node, Map<String, ?> keys) {
      node.durable.run(draft -> writer.accept(draft, of(keys)));
    }
  }

  private static Map<String, Object> union(Map<String, ?> some, Map<String, ?> others) {
    Map<String, Object> all = new HashMap<>(some);
    all.putAll(others);
    return all;
  }

  @BeforeEach
  void addRealms() {
    Map.of("com.prototype", "is_prototype", "com.sso", "is_sso_realm")
        .forEach(
            (uri, key) ->
                here.durable.run(
                    draft ->
                        draft.define(
                            StoredObjects.definition(
                                Map.of("uri", uri, key, true),
                                RealmSettings.lenient(Uri.of(uri))))));
    addShop();
  }

  static Stream<String> realmKeys() {
    Set<String> noSettings = Set.of("uri", "users", "groups", "sources", "grants", "unresolved");
    return Schema.of(RealmDeclaration.Standalone.class).names().stream()
        .filter(key -> !noSettings.contains(key));
  }

  @ParameterizedTest
  @MethodSource("realmKeys")
  void everyKeyOfARealmSurvives(String key) {
    assertThat(REALM_VALUES).containsKey(key);
    // The routing settings are stored apart from the others, so the other node edits both.
    Map<String, Object> unrelated =
        new HashMap<>(Map.of("description", "new", "call_timeout_maximum", "9s"));
    unrelated.remove(key);

    assertSurvives(REALM, Map.of(key, Objects.requireNonNull(REALM_VALUES.get(key))), unrelated);
  }

  @Test
  void everyKeyOfAUserSurvives() {
    REALM.put(here, Map.of("sso_realm_uri", "com.sso"));
    User withPassword =
        User.of("ann").withPasswords(PASSWORDS.make("x", List.of(AuthMethod.WAMPCRA)));
    assertAllSurvive(
        USER,
        User.class,
        Set.of("username"),
        Map.of(
            "passwords", ObjectForms.user(withPassword),
            "authorizedKeys", Map.of("authorized_keys", "ab".repeat(32)),
            "groups", Map.of("groups", "staff"),
            "aliases", Map.of("aliases", "boss"),
            "enabled", Map.of("enabled", false),
            "ssoRealmUri", Map.of("sso_realm_uri", "com.sso")));
  }

  @Test
  void everyKeyOfAGroupSurvives() {
    assertAllSurvive(
        GROUP,
        Group.class,
        Set.of("name"),
        Map.of(
            "groups", Map.of("groups", "staff"),
            "limits", Map.of("limits", Map.of("message_rate_per_user", 5L))));
  }

  @Test
  void everyKeyOfASourceSurvives() {
    assertAllSurvive(
        SOURCE,
        Source.class,
        Set.of("who", "network", "method"),
        Map.of("login", Map.of("role", "staff", "authid", "guest")));
  }

  private void assertAllSurvive(
      Kind<?> kind,
      Class<? extends Record> type,
      Set<String> identity,
      Map<String, Map<String, ?>> edits) {
    assertThat(Stream.of(type.getRecordComponents()).map(RecordComponent::getName))
        .filteredOn(name -> !identity.contains(name) && !name.equals("meta"))
        .containsExactlyInAnyOrderElementsOf(edits.keySet());
    edits.values().forEach(edit -> assertSurvives(kind, edit, Map.of("meta", Map.of("floor", 3L))));
  }

  /** Either setting or removing a key can be the restriction, and either edit can be later. */
  private void assertSurvives(Kind<?> kind, Map<String, ?> edit, Map<String, ?> unrelated) {
    Map<String, ?> both = union(edit, unrelated);
    assertThat(kind.of(edit)).isNotEqualTo(kind.of(Map.of()));
    assertMerge(kind, Map.of(), edit, unrelated, both);
    assertMerge(kind, Map.of(), unrelated, edit, both);
    if (Collections.disjoint(
        edit.keySet(), Set.of("is_prototype", "prototype_uri", "is_sso_realm"))) {
      assertMerge(kind, edit, Map.of(), both, unrelated);
      assertMerge(kind, edit, both, Map.of(), unrelated);
    }
    assertThat(here.durable.overruled()).isEmpty();
  }

  private void assertMerge(
      Kind<?> kind,
      Map<String, ?> base,
      Map<String, ?> first,
      Map<String, ?> second,
      Map<String, ?> merged) {
    if (kind.equals(REALM)) {
      here.durable.run(draft -> draft.remove(SHOP)); // Some keys cannot be taken back.
    }
    kind.put(here, base);
    exchange();
    kind.put(here, first);
    kind.put(there, second);
    assertAfterExchange(kind, merged);
  }

  private void assertAfterExchange(Kind<?> kind, Map<String, ?> expected) {
    exchange();
    assertThat(kind.finder.apply(here.shop())).isEqualTo(kind.of(expected));
    assertThat(kind.finder.apply(there.shop())).isEqualTo(kind.of(expected));
  }

  @Test
  void parentsAndTrustLevelsMergeOneByOne() {
    assertMerge(
        GROUP,
        Map.of("groups", "staff"),
        Map.of(),
        Map.of("groups", List.of("staff", "devs")),
        Map.of("groups", "devs"));
    String key = "trust_levels_by_authid";
    assertMerge(
        REALM,
        Map.of(key, Map.of("ann", 9)),
        Map.of(),
        Map.of(key, Map.of("ann", 9, "a/b", 1)),
        Map.of(key, Map.of("a/b", 1)));
  }

  /** An empty column is an absent list. */
  @ParameterizedTest
  @CsvSource({
    "wampcra ticket password anonymous, wampcra ticket password, password anonymous wampcra,"
        + " password wampcra",
    "ticket password, ticket, cryptosign ticket password, cryptosign ticket",
    "ticket password, ticket, password, ''",
    ", ticket password, anonymous ticket oauth2, ticket oauth2",
    "ticket anonymous oauth2, ticket oauth2, , ticket",
    "ticket anonymous oauth2, , ticket oauth2, ticket"
  })
  void noRemovedLoginMethodReturns(
      @Nullable String base, @Nullable String first, @Nullable String second, String merged) {
    assertMerge(REALM, methods(base), methods(first), methods(second), methods(merged));
    boolean isUnsettingDiscarded = first == null || second == null;
    assertThat(here.durable.overruled()).hasSize(isUnsettingDiscarded ? 1 : 0);
  }

  @Test
  void anInheritedLoginMethodDoesNotReturn() {
    Map<String, ?> heir = Map.of("prototype_uri", "com.prototype");
    assertMerge(
        REALM,
        heir,
        union(heir, methods("ticket oauth2")),
        union(heir, methods("ticket cryptosign")),
        union(heir, methods("ticket")));
  }

  @Test
  void aRemovedLoginMethodCanBeAddedAgain() {
    assertMerge(
        REALM, methods("ticket password"), methods("ticket"), methods("password"), methods(""));
    REALM.put(here, methods("ticket"));
    REALM.put(there, union(methods(""), Map.of("description", "a")));

    assertAfterExchange(REALM, union(methods("ticket"), Map.of("description", "a")));
  }

  @Test
  void noRemovedIssuerReturnsAndADiscardedOneIsReported() {
    assertMerge(
        REALM, issuers("a", "b", "c"), issuers("b", "c", "d"), issuers("a", "c"), issuers("c"));
    assertThat(here.durable.overruled()).hasSize(1);
  }

  private static Map<String, ?> methods(@Nullable String names) {
    return names == null
        ? Map.of()
        : Map.of("authmethods", names.isEmpty() ? List.of() : List.of(names.split(" ", -1)));
  }

  private static Map<String, ?> issuers(String... names) {
    return Map.of(
        "oauth2_issuers",
        Stream.of(names)
            .map(name -> Map.of("issuer", "https://id.example/" + name, "audiences", "shop"))
            .toList());
  }

  @ParameterizedTest
  @CsvSource({
    "is_prototype,prototype_uri",
    "is_sso_realm,sso_realm_uri",
    "dynamic_authorizer,dynamic_authorizers"
  })
  void ofKeysThatExcludeEachOtherTheLaterWinsAndTheEarlierIsReported(String first, String second) {
    Map<String, ?> later = Map.of(second, Objects.requireNonNull(REALM_VALUES.get(second)));

    assertMerge(
        REALM,
        Map.of(),
        Map.of(first, Objects.requireNonNull(REALM_VALUES.get(first))),
        later,
        later);

    assertThat(here.durable.overruled()).singleElement().asString().contains(first + "=");
  }

  @Test
  void aRestrictionOutlastsManyEditsWhoseRecordIsBounded() {
    REALM.put(here, Map.of("disclosure", "never"));
    for (int user = 0; user < 300; user++) {
      REALM.put(
          here, Map.of("disclosure", "never", "trust_levels_by_authid", Map.of("u" + user, 1)));
    }
    REALM.put(here, Map.of("disclosure", "never"));
    REALM.put(there, Map.of("role_check", "strict"));

    assertAfterExchange(REALM, Map.of("disclosure", "never", "role_check", "strict"));
    assertThat(storedShop().value(EntryForms.ROUTING)).hasSizeLessThan(8_000);
  }

  @Test
  void aFormWithoutEditsMergesWithAnEdit() {
    REALM.put(here, Map.of("allow_connections", false));
    putWithoutEdits(Map.of("description", "a"));
    assertAfterExchange(REALM, Map.of("allow_connections", false, "description", "a"));

    putWithoutEdits(Map.of("security_enabled", false));
    exchange();
    putWithoutEdits(Map.of());
    REALM.put(here, Map.of("security_enabled", false, "description", "b"));
    assertAfterExchange(REALM, Map.of("description", "b"));
  }

  @Test
  void aStoreThatRewritesAPartlyReceivedEntryKeepsBothEdits() {
    REALM.put(here, Map.of("allow_connections", false));
    REALM.put(there, Map.of("description", "a"));
    here.store
        .merge(there.store.missing(here.store.view().clock(), null, 1 << 20), Clock.EMPTY)
        .join();

    here.store.adopt().join();

    assertAfterExchange(REALM, Map.of("allow_connections", false, "description", "a"));
  }

  @Test
  void aFormWithoutEditsCannotEraseBindingDenials() {
    REALM.put(here, Map.of("binding_denials", true));
    exchange();

    putWithoutEdits(Map.of("description", "a"));

    assertAfterExchange(REALM, Map.of("binding_denials", true, "description", "a"));
  }

  private Entry storedShop() {
    return Objects.requireNonNull(there.store.get(new Key(SHOP.text(), EntryForms.REALM, "")));
  }

  private void putWithoutEdits(Map<String, ?> keys) {
    long made = Objects.requireNonNull(Incarnation.of(storedShop().value()));
    byte[] value = Incarnation.write(union(REALM.identity, keys), made);
    there.store.commit(new Transaction().put(storedShop().key(), value)).join();
  }
}
