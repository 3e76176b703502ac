package io.starling.crossbar.convert;

import io.starling.security.authorization.Policy;
import io.starling.security.model.Grant;
import io.starling.security.model.Grant.Effect;
import io.starling.security.model.GrantPrecedence;
import io.starling.security.model.Role;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A realm that is being built. Crossbar.io's roles are its groups. */
final class ImportedRealm {

  /** The role of anonymous clients. It is built into Starling, and is not a group. */
  static final String ANONYMOUS = "anonymous";

  /** Crossbar.io's built-in role that can do everything. */
  static final String TRUSTED = "trusted";

  private static final Pattern NAME = Pattern.compile("[^/\\p{Cc}]{1,254}");

  private final String name;
  private final Map<String, List<Rule>> roles = new LinkedHashMap<>();
  private final Map<String, ImportedUser> users = new LinkedHashMap<>();
  private final Set<String> methods = new LinkedHashSet<>();
  private final List<Mapping> sources = new ArrayList<>();
  private final List<Mapping> authorizers = new ArrayList<>();
  private final Map<String, Section> decidingProcedures = new LinkedHashMap<>();
  private final List<Mapping> histories = new ArrayList<>();
  private final List<Mapping> policies = new ArrayList<>();
  private boolean hasMetaApi = true;

  ImportedRealm(String name) {
    this.name = name;
  }

  /** Returns whether a user or group can have this name. */
  static boolean isUsableName(String name) {
    return NAME.matcher(name).matches() && !Role.RESERVED.contains(name.toLowerCase(Locale.ROOT));
  }

  String name() {
    return name;
  }

  /** Adds a role, or returns false if it exists. */
  boolean addRole(String role, List<Rule> rules) {
    return roles.putIfAbsent(role, rules) == null;
  }

  /** Returns whether clients can have a role. The role {@link #TRUSTED} is added on first use. */
  boolean useRole(String role) {
    if (role.equals(TRUSTED)) {
      addRole(TRUSTED, List.of(Rule.allowEverywhere(Rule.ALL_PERMISSIONS), Rule.META_API_GRANT));
    }
    return roles.containsKey(role);
  }

  @Nullable ImportedUser user(String username) {
    return users.get(username);
  }

  void putUser(ImportedUser user) {
    users.put(user.name(), user);
  }

  void addSource(String method, Mapping source) {
    methods.add(method);
    sources.add(source);
  }

  boolean allows(String method) {
    return methods.contains(method);
  }

  void addAuthorizer(String role, String procedure) {
    authorizers.add(Mapping.of("roles", List.of(role)).with("procedure", procedure));
  }

  /** Adds an authenticator or authorizer that is registered in this realm. */
  void addDecidingProcedure(String procedure, Section source) {
    decidingProcedures.putIfAbsent(procedure, source);
  }

  void addHistory(Mapping history) {
    histories.add(history);
  }

  void addPolicy(Mapping policy) {
    policies.add(policy);
  }

  void disableMetaApi() {
    hasMetaApi = false;
  }

  Mapping toMapping() {
    return Mapping.of("uri", name)
        .with("compatibility", "crossbar")
        .with("grant_precedence", "most_specific")
        .withAny("authmethods", methods)
        .withAny(
            "groups",
            roles.keySet().stream()
                .filter(role -> !role.equals(ANONYMOUS))
                .map(role -> Mapping.of("name", role))
                .toList())
        .withAny("users", users.values().stream().map(ImportedUser::toMapping).toList())
        .withAny("sources", sources)
        .withAny("grants", grants())
        .withAny("dynamic_authorizers", authorizers)
        .withAny("event_history", histories)
        .withAny("policies", policies);
  }

  private List<Mapping> grants() {
    List<Mapping> grants = new ArrayList<>();
    roles.forEach(
        (role, rules) -> rules.forEach(rule -> grants.add(rule.toMapping(holders(role)))));
    decidingProcedures.forEach((uri, source) -> grants.addAll(registerGrants(uri, source)));
    if (!hasMetaApi) {
      grants.add(Rule.META_API_DENIAL.toMapping(List.of("all")));
    }
    return grants;
  }

  /** Returns an exact grant for each role that may register the procedure in Crossbar.io. */
  private List<Mapping> registerGrants(String procedure, Section source) {
    List<String> able =
        roles.keySet().stream().filter(role -> mayRegister(role, procedure)).toList();
    List<String> declared = able.stream().filter(role -> !role.equals(TRUSTED)).toList();
    if (declared.size() > 1) {
      source.note(
          "the roles "
              + String.join(", ", declared)
              + " may all register "
              + procedure
              + ", and so decide access. Keep only the backend's grant on that URI");
    }
    Rule exact = new Rule(Effect.ALLOW, List.of(Rule.REGISTER), procedure, MatchPolicy.EXACT);
    return able.stream().map(role -> exact.toMapping(holders(role))).toList();
  }

  private boolean mayRegister(String role, String procedure) {
    List<Grant> grants = roles.getOrDefault(role, List.of()).stream().map(Rule::toGrant).toList();
    return new Policy(List.of(), grants, GrantPrecedence.MOST_SPECIFIC)
        .of(Set.of(Role.ALL))
        .allows(Rule.REGISTER, Uri.of(procedure), MatchPolicy.EXACT);
  }

  /** Users cannot be members of {@code anonymous}, so they get its grants by name. */
  private List<String> holders(String role) {
    if (!role.equals(ANONYMOUS)) {
      return List.of(users.containsKey(role) ? "group/" + role : role);
    }
    List<String> holders = new ArrayList<>(List.of(ANONYMOUS));
    users.values().stream()
        .filter(user -> user.role().equals(ANONYMOUS))
        .forEach(user -> holders.add("user/" + user.name()));
    return holders;
  }
}
