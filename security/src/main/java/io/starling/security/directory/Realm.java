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
 * The current state of a realm.
 *
 * <p>{@link #definition}, {@link #user}, {@link #rules} and {@link #sources} return the realm's own
 * data. The {@code effective} methods, {@link #allowsConnections} and {@link #isSecurityEnabled}
 * include the prototype. An unset setting is inherited. A group hides the prototype's group of the
 * same name, except for its limits. The grants of both apply, as do the prototype's sources for all
 * and for anonymous clients. Users are not inherited.
 *
 * <p>Threads: lock-free reads from any thread; two reads may see different states. Written by
 * {@link SecurityDirectory} only.
 */
public final class Realm {

  private final Function<Uri, @Nullable Realm> others;
  private volatile RealmDefinition definition;
  private volatile Rules rules = Rules.NONE;
  private volatile Sources sources = Sources.NONE;
  private volatile long version;

  /** Null until the first user is added, because most realms of a large set have none. */
  private volatile @Nullable Users users;

  /**
   * Creates an empty realm.
   *
   * @param others finds another realm
   */
  Realm(RealmDefinition definition, Function<Uri, @Nullable Realm> others) {
    this.definition = definition;
    this.others = others;
  }

  /**
   * Creates a copy whose changes do not affect the original.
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

  public Uri uri() {
    return definition.uri();
  }

  public RealmDefinition definition() {
    return definition;
  }

  /** Returns its groups and grants. */
  public Rules rules() {
    return rules;
  }

  public List<Source> sources() {
    return sources.all();
  }

  /** Returns the user of a name, or null. */
  public @Nullable User user(String username) {
    Users present = users;
    return present == null ? null : present.get(username);
  }

  /**
   * Finds a user by name or alias, or returns null. An alias that two nodes have concurrently given
   * to different users matches neither.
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

  /** Returns the users whose names sort after a name, in order. */
  public Collection<User> usersBehind(String name) {
    Users present = users;
    return present == null ? List.of() : present.behind(name);
  }

  /**
   * Returns a number that rises with each change of the realm or its prototype. A value computed
   * after reading the version stays valid until the version changes.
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

  /** Returns the realm that stores the credentials of single sign-on users, or null. */
  public @Nullable Realm ssoRealm() {
    Uri uri = inherited(RealmDefinition::ssoRealmUri);
    return uri == null ? null : others.apply(uri);
  }

  /** Returns the realm that stores a user's password and keys, or null if it is missing. */
  public @Nullable Realm keeperRealm(User user) {
    if (user.ssoRealmUri() == null) {
      return this;
    }
    Realm sso = ssoRealm();
    return sso == null || !sso.uri().equals(user.ssoRealmUri()) ? null : sso;
  }

  /**
   * Returns the user that has a user's password and keys: the user itself, or the user of that name
   * in the single sign-on realm. Null if there is none.
   */
  public @Nullable User keeper(User user) {
    if (user.ssoRealmUri() == null) {
      return user;
    }
    Realm keeping = keeperRealm(user);
    return keeping == null ? null : keeping.user(user.username());
  }

  /** Returns whether a user is enabled both here and in the realm that stores its credentials. */
  public boolean isEnabled(User user) {
    User keeper = keeper(user);
    return user.enabled() && keeper != null && keeper.enabled();
  }

  /** Returns whether the realm's prototype is missing, and with it the inherited restrictions. */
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

  /** Returns whether clients are authenticated and authorized. */
  public boolean isSecurityEnabled() {
    Boolean enabled = inherited(RealmDefinition::securityEnabled);
    return enabled == null || enabled;
  }

  /** Returns the methods that clients may use, if a source admits them too. */
  public List<AuthMethod> effectiveMethods() {
    List<AuthMethod> methods = inherited(RealmDefinition::authmethods);
    return methods == null ? AuthMethod.USUAL : methods;
  }

  /** Returns the trusted token issuers, besides the realm itself. */
  public OAuth effectiveOAuth() {
    OAuth trusted = inherited(RealmDefinition::oauth);
    return trusted == null ? OAuth.NONE : trusted;
  }

  /** Returns whether a session is closed when its login ticket expires. */
  public boolean endsWithTickets() {
    return !Boolean.FALSE.equals(inherited(RealmDefinition::ticketCloseOnExpiry));
  }

  /** Returns the dynamic authenticator, or null. */
  public @Nullable DynamicAuthenticator authenticator() {
    return inherited(RealmDefinition::authenticator);
  }

  /** Returns the dynamic authorizer for requests that are neither granted nor denied, or null. */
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

  /** Returns the router's settings for this realm, with the effective limits. */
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

  /** Returns the effective groups and grants, as the same object until they change. */
  @SuppressWarnings("ReferenceEquality") // A change creates a new object.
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

  /** Returns the sources that apply to a user or to anonymous clients, in no order. */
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

  /** Returns the prototype's sources that apply to this realm. */
  public List<Source> inheritedSources() {
    Realm prototype = prototype();
    return prototype == null ? List.of() : prototype.effectiveSources(Role.ANONYMOUS);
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

  /** Puts a user, or removes it if null. Returns the previous user. */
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
