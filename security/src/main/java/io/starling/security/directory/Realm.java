package io.starling.security.directory;

import io.starling.router.port.Compatibility;
import io.starling.router.port.DynamicAuthorizer;
import io.starling.router.port.Quotas;
import io.starling.router.port.RealmSettings;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.DecidingProcedure;
import io.starling.security.model.DynamicAuthenticator;
import io.starling.security.model.Grant;
import io.starling.security.model.GrantPrecedence;
import io.starling.security.model.Group;
import io.starling.security.model.OAuth;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Role;
import io.starling.security.model.RoleAuthorizer;
import io.starling.security.model.Source;
import io.starling.security.model.User;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A realm as it is at present.
 *
 * <p>{@link #definition}, {@link #user}, {@link #rules} and {@link #sources} are what was said of
 * the realm itself. The methods whose names begin with {@code effective}, and {@link
 * #allowsConnections} and {@link #isSecurityEnabled}, have the prototype's in it, by these rules: a
 * setting that is not made is the prototype's; a group hides the prototype's of the same name,
 * except for its limits; grants of both count; of the prototype's sources those for everybody and
 * for anonymous clients count too. Users are not inherited.
 *
 * <p>Threads: read by all, without locks; each answer is of its own moment. Written by {@link
 * SecurityDirectory} only.
 */
public final class Realm {

  private final Function<Uri, @Nullable Realm> others;
  private volatile RealmDefinition definition;
  private volatile Rules rules = Rules.NONE;
  private volatile Sources sources = Sources.NONE;
  private volatile long version;

  /** Null until there is a user: most realms of many have none. */
  private volatile @Nullable Users users;

  /**
   * Makes a realm that nothing belongs to.
   *
   * @param others finds another realm
   */
  Realm(RealmDefinition definition, Function<Uri, @Nullable Realm> others) {
    this.definition = definition;
    this.others = others;
  }

  /**
   * Makes a realm that begins as another one is, and changes without it.
   *
   * @param others finds another realm
   */
  Realm(Realm like, Function<Uri, @Nullable Realm> others) {
    this(like.definition, others);
    this.rules = like.rules;
    this.sources = like.sources;
    this.version = like.version;
    Users present = like.users;
    this.users = present == null ? null : new Users(present);
  }

  // ---------------------------------------------------------------------------- of the realm

  /** Returns its name. */
  public Uri uri() {
    return definition.uri();
  }

  /** Returns what is said of the realm. */
  public RealmDefinition definition() {
    return definition;
  }

  /** Returns its groups and grants. */
  public Rules rules() {
    return rules;
  }

  /** Returns its sources. */
  public List<Source> sources() {
    return sources.all();
  }

  /** Returns the user of a name, or null. */
  public @Nullable User user(String username) {
    Users present = users;
    return present == null ? null : present.get(username);
  }

  /**
   * Returns the user who has a name as their own or as an alias, or null. An alias that two users
   * were given at once, on different nodes, is nobody's.
   */
  public @Nullable User userByNameOrAlias(String name) {
    User named = user(name);
    Users present = users;
    return named != null || present == null ? named : present.byAlias(name);
  }

  /** Returns the user who has an authorized key, or null. */
  public @Nullable User userByKey(String publicKeyHex) {
    Users present = users;
    return present == null ? null : present.byKey(publicKeyHex);
  }

  /** Returns the users, in the order of their names. */
  public Collection<User> users() {
    return usersBehind("");
  }

  /** Returns the users whose names come behind a name, in order. */
  public Collection<User> usersBehind(String name) {
    Users present = users;
    return present == null ? List.of() : present.behind(name);
  }

  /**
   * Returns a number that is another, and greater, after each change of the realm or its prototype:
   * what was computed from the realm after its version was read is right as long as it stays.
   */
  public long version() {
    Realm prototype = prototype();
    return prototype == null ? version : Math.max(version, prototype.version);
  }

  // ---------------------------------------------------------------------------- with prototype

  /** Returns the realm that this one inherits from, or null. */
  public @Nullable Realm prototype() {
    Uri uri = definition.prototypeUri();
    return uri == null ? null : others.apply(uri);
  }

  /** Returns the realm that keeps the credentials of this one's users of the kind, or null. */
  public @Nullable Realm ssoRealm() {
    Uri uri = inherited(RealmDefinition::ssoRealmUri);
    return uri == null ? null : others.apply(uri);
  }

  /**
   * Returns the realm that has the password and keys of a user of this one, or null when it is
   * gone.
   */
  public @Nullable Realm keeperRealm(User user) {
    if (user.ssoRealmUri() == null) {
      return this;
    }
    Realm sso = ssoRealm();
    return sso == null || !sso.uri().equals(user.ssoRealmUri()) ? null : sso;
  }

  /**
   * Returns who has the password and keys of a user of this realm: the same, or the namesake in the
   * single sign-on realm. Null when there is none.
   */
  public @Nullable User keeper(User user) {
    if (user.ssoRealmUri() == null) {
      return user;
    }
    Realm keeping = keeperRealm(user);
    return keeping == null ? null : keeping.user(user.username());
  }

  /**
   * Returns whether a user of this realm may log in: they are enabled, here and where their
   * password is.
   */
  public boolean isEnabled(User user) {
    User keeper = keeper(user);
    return user.enabled() && keeper != null && keeper.enabled();
  }

  /**
   * Returns whether the realm that this one inherits from is gone, and with it what that forbids.
   */
  public boolean isOrphan() {
    return definition.prototypeUri() != null && prototype() == null;
  }

  /** Returns whether clients may join. */
  public boolean allowsConnections() {
    if (isOrphan()) {
      return false;
    }
    Boolean allowed = inherited(RealmDefinition::allowConnections);
    return allowed != null ? allowed : !definition.prototype();
  }

  /** Returns whether it matters who a client is. */
  public boolean isSecurityEnabled() {
    Boolean enabled = inherited(RealmDefinition::securityEnabled);
    return enabled == null || enabled;
  }

  /** Returns the methods that clients may use, if a source admits them too. */
  public List<AuthMethod> effectiveMethods() {
    List<AuthMethod> methods = inherited(RealmDefinition::authmethods);
    return methods == null ? AuthMethod.USUAL : methods;
  }

  /** Returns whose tokens are accepted, besides the realm's own. */
  public OAuth effectiveOAuth() {
    OAuth trusted = inherited(RealmDefinition::oauth);
    return trusted == null ? OAuth.NONE : trusted;
  }

  /** Returns whether a session ends when the ticket does that it has logged in with. */
  public boolean endsWithTickets() {
    return !Boolean.FALSE.equals(inherited(RealmDefinition::ticketCloseOnExpiry));
  }

  /** Returns who decides on logins by some methods instead of the users, or null. */
  public @Nullable DynamicAuthenticator authenticator() {
    return inherited(RealmDefinition::authenticator);
  }

  /** Returns who decides on what is neither granted nor denied, or null. */
  public @Nullable DynamicAuthorizer authorizer() {
    return inherited(RealmDefinition::authorizer);
  }

  /** Returns the authorizers of single roles. They take precedence over {@link #authorizer}. */
  public List<RoleAuthorizer> roleAuthorizers() {
    List<RoleAuthorizer> found = inherited(realm -> realm.authorization().authorizers());
    return found == null ? List.of() : found;
  }

  /** Returns the authorizer that is asked about a session with these roles, or null. */
  public @Nullable DynamicAuthorizer authorizerOf(Set<Role> roles) {
    for (RoleAuthorizer candidate : roleAuthorizers()) {
      if (!Collections.disjoint(candidate.roles(), roles)) {
        return candidate.authorizer();
      }
    }
    return authorizer();
  }

  /** Returns every authorizer that {@link #authorizerOf} can return. */
  public List<DynamicAuthorizer> authorizers() {
    return Stream.concat(
            roleAuthorizers().stream().map(RoleAuthorizer::authorizer),
            Stream.ofNullable(authorizer()))
        .toList();
  }

  /** Returns the realm's dynamic authenticator and the authenticators of its sources. */
  public List<DynamicAuthenticator> authenticators() {
    List<DynamicAuthenticator> all = new ArrayList<>();
    Optional.ofNullable(authenticator()).ifPresent(all::add);
    for (Source source : effectiveSources(Role.ANONYMOUS)) {
      Optional.ofNullable(source.authenticator()).ifPresent(all::add);
    }
    return all;
  }

  /** Returns the procedures of all {@link #authenticators} and {@link #authorizers}. */
  public Set<DecidingProcedure> decidingProcedures() {
    Set<DecidingProcedure> all = new HashSet<>();
    for (DynamicAuthenticator authenticator : authenticators()) {
      all.add(new DecidingProcedure(authenticator.realmOr(uri()), authenticator.procedure()));
    }
    for (DynamicAuthorizer authorizer : authorizers()) {
      Uri home = Objects.requireNonNullElse(authorizer.realm(), uri());
      all.add(new DecidingProcedure(home, authorizer.procedure()));
    }
    return all;
  }

  /** Returns what decides between a grant and a denial. */
  public GrantPrecedence grantPrecedence() {
    GrantPrecedence found = inherited(realm -> realm.authorization().precedence());
    return found == null ? GrantPrecedence.DENY : found;
  }

  /** Returns whether a session that chooses roles keeps the denials of its other groups. */
  public boolean hasBindingDenials() {
    return !Boolean.FALSE.equals(inherited(realm -> realm.authorization().bindingDenials()));
  }

  /** Returns the router that the realm imitates. */
  public Compatibility compatibility() {
    return definition.routing().compatibility();
  }

  /** Returns what the router has to know, with the limits that count. */
  public RealmSettings effectiveRouting() {
    Realm prototype = prototype();
    Quotas own = definition.limits();
    return definition
        .routing()
        .withQuotas(prototype == null ? own : own.over(prototype.definition.limits()));
  }

  private <T> @Nullable T inherited(Function<RealmDefinition, @Nullable T> setting) {
    T own = setting.apply(definition);
    Realm prototype = own == null ? prototype() : null;
    return prototype == null ? own : setting.apply(prototype.definition);
  }

  /** Returns the group of a name, or null if there is none that can have members. */
  public @Nullable Group effectiveGroup(String name) {
    if (name.equals(Group.ANONYMOUS)) {
      return null;
    }
    Group own = rules.groups().get(name);
    Realm prototype = own == null ? prototype() : null;
    return prototype == null ? own : prototype.rules.groups().get(name);
  }

  /** The groups and grants that count, in one object for as long as nothing of it changes. */
  @SuppressWarnings("ReferenceEquality") // Another object tells of a change.
  public Rules effectiveRules() {
    Realm prototype = prototype();
    Rules own = rules;
    if (prototype == null) {
      return isOrphan() ? Rules.NONE : own;
    }
    Rules inherited = prototype.rules;
    Joined last = joined;
    if (last == null || last.own != own || last.inherited != inherited) {
      last = new Joined(own, inherited);
      joined = last;
    }
    return last.rules;
  }

  private volatile @Nullable Joined joined;

  private static final class Joined {
    final Rules own;
    final Rules inherited;
    final Rules rules;

    Joined(Rules own, Rules inherited) {
      this.own = own;
      this.inherited = inherited;
      Map<String, Group> groups = new LinkedHashMap<>(inherited.groups());
      own.groups().forEach((name, group) -> groups.merge(name, group, Group::hiddenBy));
      List<Grant> grants = new ArrayList<>(inherited.grants());
      grants.addAll(own.grants());
      this.rules = new Rules(groups, grants.stream().distinct().toList());
    }
  }

  /** Returns the sources that count for a user or for anonymous clients, in no order. */
  public List<Source> effectiveSources(Role who) {
    Set<Role> roles = new LinkedHashSet<>(List.of(Role.ALL, who));
    List<Source> found = new ArrayList<>();
    roles.forEach(role -> found.addAll(sources.of(role)));
    Realm prototype = prototype();
    if (prototype != null) {
      roles.removeIf(Role.OfUser.class::isInstance);
      roles.forEach(role -> found.addAll(prototype.sources.of(role)));
    }
    return found;
  }

  /** Returns those {@link #effectiveSources} whose method the realm allows. */
  public Stream<Source> usableSources(Role who) {
    return effectiveSources(who).stream().filter(it -> effectiveMethods().contains(it.method()));
  }

  // ---------------------------------------------------------------------------- writes

  void changed(long newVersion) {
    version = newVersion;
  }

  void define(RealmDefinition changed) {
    definition = changed;
  }

  void setRules(Rules changed) {
    rules = changed;
  }

  void setSources(List<Source> changed) {
    sources = new Sources(changed);
  }

  /** Puts, or with null removes, a user, and returns the one who was there. */
  @Nullable User setUser(String username, @Nullable User user) {
    Users present = users;
    if (present == null) {
      present = new Users(null);
      users = present;
    }
    return present.set(username, user);
  }

  @Override
  public String toString() {
    return uri().text();
  }
}
