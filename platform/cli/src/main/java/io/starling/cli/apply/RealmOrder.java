package io.starling.cli.apply;

import io.starling.settings.binding.RealmFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The order in which the realms of a file are sent: each one after its prototype, and after the
 * single sign-on realms that it or its users name. Realms are sent in rounds, because each round
 * reads the file again. Realms that no other realm needs are sent last, in the order of the file.
 */
final class RealmOrder {

  private static final String PROTOTYPE = "prototype_uri";
  private static final String SSO = "sso_realm_uri";

  /** What one realm needs from the other realms of the file. */
  private static final class Needs {
    /** A prototype provides groups, so it has to be sent first. */
    private @Nullable String prototype;

    /** A single sign-on realm only has to exist. */
    private final Set<String> ssoRealms = new HashSet<>();

    private boolean isSsoRealm;
  }

  private final Map<String, Needs> needs = new HashMap<>();
  private final List<Set<String>> rounds = new ArrayList<>();
  private final Map<String, Set<String>> forwardReferences = new HashMap<>();
  private final Set<String> needed = new HashSet<>();
  private boolean hasGroups;

  /**
   * Finds the order.
   *
   * @param presentPrototypes returns the prototype of each realm that the node has, which a file
   *     need not repeat; called only if that can matter
   */
  RealmOrder(RealmFile file, Supplier<Map<String, String>> presentPrototypes) throws IOException {
    file.realms().forEach(realm -> needs.putIfAbsent(uri(realm), new Needs()));
    if (needs.size() > 1) {
      file.read(_ -> true, new References());
    }
    if (hasGroups) {
      presentPrototypes.get().forEach(this::inherits);
    }
    needs.keySet().forEach(uri -> needed.addAll(direct(uri)));
    arrange();
  }

  /** Returns the URI of a realm as it is written, even if it is missing or invalid. */
  static String uri(RealmFile.Realm realm) {
    return String.valueOf(realm.content().get("uri"));
  }

  /** Returns the URIs of each round. */
  List<Set<String>> rounds() {
    return rounds;
  }

  /** Returns the single sign-on realms that a realm names but that a cycle puts after it. */
  Set<String> forwardReferences(String uri) {
    return forwardReferences.getOrDefault(uri, Set.of());
  }

  private Set<String> direct(String uri) {
    Needs of = needs(uri);
    Set<String> direct = new TreeSet<>(of.ssoRealms);
    if (of.prototype != null) {
      direct.add(of.prototype);
    }
    direct.removeIf(other -> other.equals(uri) || !needs.containsKey(other));
    return direct;
  }

  private void inherits(String uri, String prototype) {
    Needs of = needs.get(uri);
    if (of != null && of.prototype == null) {
      of.prototype = prototype;
    }
  }

  private void arrange() {
    Set<String> pending = new TreeSet<>(needed);
    while (!pending.isEmpty()) {
      Set<String> round = those(pending, uri -> direct(uri).stream().noneMatch(pending::contains));
      if (round.isEmpty()) {
        round = Set.of(breakCycle(pending));
      }
      rounds.add(round);
      pending.removeAll(round);
    }
    rounds.add(those(needs.keySet(), uri -> !needed.contains(uri)));
    rounds.removeIf(Set::isEmpty);
  }

  /** Returns the realm to send first when all pending realms wait for each other. */
  private String breakCycle(Set<String> pending) {
    String first =
        Collections.min(pending, Comparator.comparing(uri -> waitsForPrototype(uri, pending)));
    forwardReferences.put(
        first,
        those(needs(first).ssoRealms, uri -> pending.contains(uri) && needs(uri).isSsoRealm));
    return first;
  }

  private boolean waitsForPrototype(String uri, Set<String> pending) {
    String prototype = needs(uri).prototype;
    return prototype != null && pending.contains(prototype);
  }

  private Needs needs(String uri) {
    return Objects.requireNonNull(needs.get(uri));
  }

  private static Set<String> those(Set<String> uris, Predicate<String> which) {
    return uris.stream().filter(which).collect(Collectors.toSet());
  }

  /** Collects the realms that each realm and its users name. */
  private final class References implements RealmFile.Listener {
    private final Set<String> namedByUsers = new HashSet<>();

    @Override
    public void item(String list, @Nullable Object item) {
      hasGroups |= list.equals("groups");
      if (list.equals("users")
          && item instanceof Map<?, ?> user
          && user.get(SSO) instanceof String sso) {
        namedByUsers.add(sso);
      }
    }

    @Override
    public void end(RealmFile.Realm realm) {
      Map<String, @Nullable Object> content = realm.content();
      content.forEach( // A list that is a YAML alias arrives with the realm, not item by item.
          (key, value) -> {
            if (value instanceof List<?> items) {
              items.forEach(item -> item(key, item));
            }
          });
      Needs of = needs(uri(realm));
      of.isSsoRealm |= Boolean.TRUE.equals(content.get("is_sso_realm"));
      of.ssoRealms.addAll(namedByUsers);
      namedByUsers.clear();
      if (content.get(SSO) instanceof String sso) {
        of.ssoRealms.add(sso);
      }
      if (content.get(PROTOTYPE) instanceof String prototype) {
        of.prototype = prototype;
      }
    }
  }
}
