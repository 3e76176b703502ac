package io.starling.security.document;

import static io.starling.security.document.RealmDocuments.uri;
import static io.starling.security.document.RealmDocuments.warnIfEmpty;

import io.starling.router.port.Quotas;
import io.starling.router.port.RealmSettings;
import io.starling.security.directory.Findings;
import io.starling.security.directory.IneffectiveLogins;
import io.starling.security.directory.Realm;
import io.starling.security.document.RealmDeclaration.GroupKeys;
import io.starling.security.document.RealmDocuments.Dependency;
import io.starling.security.document.RealmDocuments.Present;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.Cidr;
import io.starling.security.model.Grant;
import io.starling.security.model.Group;
import io.starling.security.model.ListenerLogin;
import io.starling.security.model.OAuth;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Role;
import io.starling.security.model.Source;
import io.starling.security.model.User;
import io.starling.settings.Severity;
import io.starling.settings.binding.Location;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads one realm document, and checks the names that it refers to. */
final class RealmReading implements Dependency {

  private static final int DESCRIPTION_LENGTH = 512;

  final Location section;
  final @Nullable RealmDefinition definition;
  private final @Nullable Realm before;
  private final Unresolved unresolved;
  private final Map<String, Group> groups = new LinkedHashMap<>();

  RealmReading(
      Location section,
      RealmSettings routing,
      Function<Uri, @Nullable Realm> present,
      boolean isStored) {
    this.section = section;
    RealmDeclaration.Standalone keys = RoutingKeys.bind(section);
    this.definition = definition(keys, section, routing);
    this.before = definition == null ? null : present.apply(definition.uri());
    this.unresolved =
        Unresolved.in(
            Objects.requireNonNullElse(keys.keys().unresolved(), List.of()),
            isStored,
            () -> unresolvedIn(before, present));
    for (Location group : section.child("groups").children()) {
      Group read = group(group);
      if (read != null && groups.put(read.name(), read) != null) {
        group.error("name", "'" + read.name() + "' is defined twice");
      }
    }
  }

  private static Set<String> unresolvedIn(
      @Nullable Realm realm, Function<Uri, @Nullable Realm> others) {
    return realm == null ? Set.of() : Findings.in(realm, others).names();
  }

  static @Nullable Group group(Location group) {
    GroupKeys keys = group.bind(GroupKeys.class);
    boolean isAnonymous = keys.name().equals(Group.ANONYMOUS);
    String name = isAnonymous ? keys.name() : UserDocument.name(keys.name(), group, "name");
    Quotas limits = LimitsDocument.readOfGroup(group.child("limits"));
    return name.isEmpty()
        ? null
        : new Group(name, new HashSet<>(keys.groups()), keys.meta(), limits);
  }

  static @Nullable RealmDefinition definition(
      RealmDeclaration.Standalone whole, Location realm, RealmSettings routing) {
    RealmDeclaration keys = whole.keys();
    Uri uri = uri(whole.uri(), realm, "uri");
    String description = keys.description();
    if (description.length() > DESCRIPTION_LENGTH) {
      realm.error("description", "is longer than " + DESCRIPTION_LENGTH + " characters");
    }
    List<AuthMethod> methods =
        keys.authmethods() != null
            ? realm.convert("authmethods", keys.authmethods(), RealmReading::method)
            : null;
    boolean prototype = keys.isPrototype();
    boolean sso = keys.isSsoRealm();
    Uri prototypeUri = uri(keys.prototypeUri(), realm, "prototype_uri");
    Uri ssoUri = uri(keys.ssoRealmUri(), realm, "sso_realm_uri");
    if (prototype && prototypeUri != null) {
      realm.error("prototype_uri", "a prototype cannot have a prototype");
    }
    if (sso && ssoUri != null) {
      realm.error(
          "sso_realm_uri", "a single sign-on realm cannot use another single sign-on realm");
    }
    OAuth oauth = OAuthDocument.read(keys, realm);
    return uri == null
        ? null
        : new RealmDefinition(
            uri,
            description,
            prototype,
            prototypeUri,
            sso,
            ssoUri,
            keys.allowConnections(),
            methods,
            keys.securityEnabled(),
            RoutingKeys.read(whole.routing(), realm, routing),
            LimitsDocument.read(realm.child("limits")),
            oauth,
            keys.ticketCloseOnExpiry(),
            DynamicDocuments.authenticator(
                keys.dynamicAuthenticator(), realm.child("dynamic_authenticator")),
            DynamicDocuments.authorizer(
                keys.dynamicAuthorizer(), realm.child("dynamic_authorizer")),
            AuthorizationDocument.read(keys, realm));
  }

  private static AuthMethod method(String name) {
    AuthMethod method =
        name.equalsIgnoreCase("oidc")
            ? AuthMethod.OIDCRP
            : AuthMethod.of(name.toLowerCase(Locale.ROOT));
    if (method == null) {
      throw new IllegalArgumentException(
          "'"
              + name
              + "' is not a login method; known: "
              + Arrays.stream(AuthMethod.values())
                  .map(AuthMethod::wireName)
                  .collect(Collectors.joining(", ")));
    }
    return method;
  }

  @Override
  public @Nullable RealmDefinition definition() {
    return definition;
  }

  @Override
  public Set<String> groups() {
    Set<String> all = new HashSet<>(groups.keySet());
    if (before != null) {
      all.addAll(before.rules().groups().keySet());
    }
    return all;
  }

  @Nullable RealmContent content(Function<Uri, @Nullable Dependency> others, PasswordMaker maker) {
    RealmDefinition defined = definition;
    if (defined == null) {
      return null;
    }
    Dependency prototype = dependency("prototype_uri", defined.prototypeUri(), others);
    if (isUnfit(prototype, defined.prototypeUri(), RealmDefinition::prototype)) {
      section.error("prototype_uri", defined.prototypeUri() + " is not a prototype");
    }
    Dependency sso = dependency("sso_realm_uri", defined.ssoRealmUri(), others);
    if (isUnfit(sso, defined.ssoRealmUri(), RealmDefinition::ssoRealm)) {
      section.error("sso_realm_uri", defined.ssoRealmUri() + " is not a single sign-on realm");
    }
    Set<String> allGroups = groups();
    if (prototype != null) {
      allGroups.addAll(prototype.groups());
    }
    allGroups.remove(Group.ANONYMOUS);
    Names among = new Names("group", allGroups::contains, allGroups::stream, unresolved);
    checkGroups(among);
    AuthorizationDocument.checkRoles(section, allGroups);
    List<AuthMethod> methods = methods(defined, prototype);
    Map<String, User> users = users(defined.uri(), among, others, methods, maker);
    unresolved.check(
        section,
        name -> before != null && before.user(name) != null && !users.containsKey(name),
        name -> isPresent(name, prototype) && !groups.containsKey(name));
    RoleNames names =
        new RoleNames(
            names(users.keySet()), among, role -> defines(role, users.keySet(), prototype));
    List<Grant> grants =
        section.child("grants").children().stream()
            .flatMap(
                grant ->
                    GrantDocument.read(
                        grant, names, defined.routing().compatibility(), unresolved::takes)
                        .stream())
            .toList();
    List<Source> sources =
        section.child("sources").children().stream()
            .flatMap(source -> sources(source, names).stream())
            .toList();
    Stream.concat(
            IneffectiveLogins.ofSources(defined, methods, sources),
            IneffectiveLogins.ofIssuers(defined, methods))
        .forEach(it -> section.report(Severity.REMARK, "authmethods", it));
    return new RealmContent(
        defined,
        List.copyOf(users.values()),
        List.copyOf(groups.values()),
        sources,
        grants,
        unresolved.met());
  }

  private boolean defines(Role role, Set<String> users, @Nullable Dependency prototype) {
    return switch (role) {
      case Role.OfUser(String name) -> users.contains(name);
      case Role.OfGroup(String name) ->
          groups.containsKey(name) || (prototype != null && prototype.groups().contains(name));
      case Role.All _, Role.Anonymous _ -> false;
    };
  }

  /** Returns whether the realm already has a group, or inherits it from an existing prototype. */
  private boolean isPresent(String group, @Nullable Dependency prototype) {
    return (before != null && before.effectiveGroup(group) != null)
        || (prototype instanceof Present(Realm realm) && realm.effectiveGroup(group) != null);
  }

  /** Returns the names of the document's users and the realm's existing users. */
  private Names names(Set<String> defined) {
    Realm present = before;
    return present == null
        ? new Names("user", defined::contains, defined::stream, unresolved)
        : new Names(
            "user",
            name -> defined.contains(name) || present.user(name) != null,
            () -> Stream.concat(defined.stream(), present.users().stream().map(User::username)),
            unresolved);
  }

  private static List<AuthMethod> methods(RealmDefinition defined, @Nullable Dependency prototype) {
    List<AuthMethod> own = defined.authmethods();
    RealmDefinition above = prototype == null ? null : prototype.definition();
    List<AuthMethod> inherited = own == null && above != null ? above.authmethods() : own;
    return inherited == null ? AuthMethod.USUAL : inherited;
  }

  private @Nullable Dependency dependency(
      String key, @Nullable Uri uri, Function<Uri, @Nullable Dependency> others) {
    Dependency found = uri == null ? null : others.apply(uri);
    if (uri != null && found == null && !unresolved.takes(uri.text())) {
      section.error(key, "no realm '" + uri + "'");
    }
    return found;
  }

  private boolean isUnfit(
      @Nullable Dependency found, @Nullable Uri uri, Predicate<RealmDefinition> isOfTheKind) {
    RealmDefinition of = found == null ? null : found.definition();
    return of != null && uri != null && !isOfTheKind.test(of) && !unresolved.takes(uri.text());
  }

  private void checkGroups(Names among) {
    List<Location> sections = section.child("groups").children();
    for (Location group : sections) {
      GroupKeys keys = group.bind(GroupKeys.class);
      Set<String> parents = new HashSet<>(group.convert("groups", keys.groups(), among::existing));
      groups.computeIfPresent(keys.name(), (_, read) -> read.withGroups(parents));
    }
    for (Location group : sections) {
      String name = group.bind(GroupKeys.class).name();
      if (isAbove(name, name, new HashSet<>()) && !unresolved.takes(name)) {
        group.error("groups", "'" + name + "' would be a member of itself");
      }
    }
  }

  private boolean isAbove(String wanted, String of, Set<String> seen) {
    Group group = groups.get(of);
    return group != null
        && group.groups().stream()
            .anyMatch(
                parent ->
                    parent.equals(wanted) || (seen.add(parent) && isAbove(wanted, parent, seen)));
  }

  private Map<String, User> users(
      Uri realm,
      Names among,
      Function<Uri, @Nullable Dependency> others,
      List<AuthMethod> methods,
      PasswordMaker maker) {
    List<Location> sections = section.child("users").children();
    // Hashing a plain password takes tens of milliseconds.
    List<@Nullable User> read = new ArrayList<>();
    IntStream.range(0, sections.size())
        .parallel()
        .mapToObj(
            i -> new Indexed(i, UserDocument.read(sections.get(i), realm, among, methods, maker)))
        .sorted(Comparator.comparingInt(Indexed::index))
        .forEachOrdered(indexed -> read.add(indexed.user()));
    Map<String, User> users = new LinkedHashMap<>();
    Map<String, String> names = new HashMap<>();
    for (int i = 0; i < read.size(); i++) {
      User user = read.get(i);
      if (user == null) {
        continue;
      }
      if (users.put(user.username(), user) != null) {
        sections.get(i).error("username", "'" + user.username() + "' is defined twice");
      }
      checkNames(user, sections.get(i), names);
      Uri sso = user.ssoRealmUri();
      if (sso != null && others.apply(sso) == null && !unresolved.takes(sso.text())) {
        sections.get(i).error("sso_realm_uri", "no realm '" + sso + "'");
      }
    }
    return users;
  }

  private record Indexed(int index, @Nullable User user) {}

  private void checkNames(User user, Location at, Map<String, String> names) {
    List<String> all = new ArrayList<>(user.aliases());
    all.add(user.username());
    for (String name : all) {
      String other = names.put(name, user.username());
      if (other != null && !other.equals(user.username()) && !unresolved.takes(name)) {
        at.error("aliases", "'" + name + "' is already a name or alias of '" + other + "'");
      }
    }
  }

  static List<Source> sources(Location source, RoleNames names) {
    RealmDeclaration.SourceKeys keys = source.bind(RealmDeclaration.SourceKeys.class);
    warnIfEmpty(source, "usernames");
    List<Role> who = names.readUsers(source, keys.usernames());
    AuthMethod method = source.child("authmethod").attempt(() -> method(keys.authmethod()));
    Cidr network = network(keys.cidr(), source);
    ListenerLogin login =
        method == null
            ? null
            : ListenerLoginDocument.read(keys, source, who, method, names.groups());
    List<Source> sources = new ArrayList<>();
    for (Role role : who) {
      if (method != null) {
        sources.add(new Source(role, network, method, keys.meta(), login));
      }
    }
    return sources;
  }

  private static @Nullable Cidr network(@Nullable String text, Location source) {
    try {
      return text == null ? null : Cidr.parseMasked(text);
    } catch (IllegalArgumentException e) {
      source.error("cidr", "'" + text + "' " + e.getMessage());
      return null;
    }
  }
}
