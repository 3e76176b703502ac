package io.starling.security.directory;

import io.starling.router.port.UriPatterns;
import io.starling.security.model.Grant;
import io.starling.security.model.Group;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Role;
import io.starling.security.model.User;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The inconsistencies in a directory. No single edit causes one, but concurrent edits on different
 * nodes can, and a store can have denials that match nothing. Editing the named object fixes each.
 */
public final class Findings {

  private final Realm realm;
  private final List<String> sentences = new ArrayList<>();
  private final Set<String> names = new TreeSet<>();

  private Findings(Realm realm) {
    this.realm = realm;
  }

  /** Lists the findings, one sentence each, sorted by realm. */
  public static List<String> of(SecurityDirectory directory) {
    List<String> all = new ArrayList<>();
    directory.realms().stream()
        .sorted(Comparator.comparing(realm -> realm.uri().text()))
        .forEach(realm -> all.addAll(in(realm, directory::realm).sentences));
    return all;
  }

  /**
   * Finds the inconsistencies in one realm.
   *
   * @param others finds a realm
   */
  public static Findings in(Realm realm, Function<Uri, @Nullable Realm> others) {
    Findings findings = new Findings(realm);
    findings.look(others);
    return findings;
  }

  public List<String> sentences() {
    return Collections.unmodifiableList(sentences);
  }

  /**
   * Returns the dangling or ambiguous names. Another realm must list them as unresolved to accept
   * this content unchanged.
   */
  public Set<String> names() {
    return Collections.unmodifiableSet(names);
  }

  private void look(Function<Uri, @Nullable Realm> others) {
    RealmDefinition definition = realm.definition();
    lookAt(others, definition.prototypeUri(), "the prototype", "so no client can join");
    lookAt(
        others,
        definition.ssoRealmUri(),
        "the single sign-on realm",
        "so its users are missing too");
    Map<String, Group> groups = new TreeMap<>(realm.rules().groups());
    groups.values().forEach(group -> lookAt("group", group.name(), group.groups()));
    Set<String> circle = GroupCycles.among(groups);
    if (!circle.isEmpty()) {
      add(
          "the groups "
              + String.join(", ", circle)
              + " are members of each other, so they inherit each other's denials but not grants",
          circle);
    }
    Map<String, Set<String>> aliases = new TreeMap<>();
    for (User user : realm.users()) {
      lookAt("user", user.username(), user.groups());
      user.aliases()
          .forEach(
              alias -> aliases.computeIfAbsent(alias, _ -> new TreeSet<>()).add(user.username()));
    }
    aliases.forEach(this::lookAt);
    Map<Role, Set<String>> left = new TreeMap<>(Comparator.comparing(Role::toString));
    for (Grant grant : realm.rules().grants()) {
      note(
          left,
          grant.role(),
          String.join(",", new TreeSet<>(grant.permissions())) + " on " + grant.resource());
      lookAt(grant);
    }
    realm.sources().forEach(source -> note(left, source.who(), "logins by " + source.method()));
    left.forEach(
        (role, what) ->
            add(
                "there are grants or sources for "
                    + role
                    + ", which does not exist: "
                    + String.join("; ", what),
                name(role)));
  }

  private void note(Map<Role, Set<String>> left, Role role, String what) {
    if (!isThere(role)) {
      left.computeIfAbsent(role, _ -> new TreeSet<>()).add(what);
    }
  }

  private void lookAt(
      Function<Uri, @Nullable Realm> others, @Nullable Uri uri, String what, String consequence) {
    if (uri != null && others.apply(uri) == null) {
      add(what + " " + uri + " does not exist, " + consequence, uri.text());
    }
  }

  private void lookAt(String kind, String name, Set<String> groups) {
    groups.stream()
        .sorted()
        .filter(group -> realm.effectiveGroup(group) == null)
        .forEach(
            group ->
                add(
                    kind + " " + name + " is in the group " + group + ", which does not exist",
                    group));
  }

  private void lookAt(String alias, Set<String> users) {
    if (users.size() > 1) {
      add(
          String.join(" and ", users) + " share the alias " + alias + ", so it identifies no user",
          alias);
    } else if (realm.user(alias) != null && !users.contains(alias)) {
      add(
          "the alias " + alias + " of " + users.iterator().next() + " is another user's name",
          alias);
    }
  }

  /** Reports a star in a grant's URI. Edits refuse it, but a stored grant can have one. */
  private void lookAt(Grant grant) {
    String uri = grant.resource().uri().text();
    if (UriPatterns.hasStar(uri)) {
      boolean isDenial = grant.effect() == Grant.Effect.DENY;
      add(
          (isDenial ? "a denial" : "a grant")
              + " for "
              + grant.role()
              + (isDenial ? " closes nothing: " : " opens nothing: ")
              + UriPatterns.starMistake(uri),
          uri);
    }
  }

  private boolean isThere(Role role) {
    return switch (role) {
      case Role.All _, Role.Anonymous _ -> true;
      case Role.OfUser(String name) -> realm.user(name) != null;
      case Role.OfGroup(String name) -> realm.effectiveGroup(name) != null;
    };
  }

  private static String name(Role role) {
    return switch (role) {
      case Role.OfUser(String name) -> name;
      case Role.OfGroup(String name) -> name;
      case Role.All _, Role.Anonymous _ -> role.toString();
    };
  }

  private void add(String finding, String name) {
    add(finding, Set.of(name));
  }

  private void add(String finding, Set<String> of) {
    sentences.add(realm + ": " + finding);
    names.addAll(of);
  }
}
