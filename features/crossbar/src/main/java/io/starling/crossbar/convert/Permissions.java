package io.starling.crossbar.convert;

import static io.starling.wamp.uri.MatchPolicy.EXACT;
import static io.starling.wamp.uri.MatchPolicy.PREFIX;
import static io.starling.wamp.uri.MatchPolicy.WILDCARD;

import io.starling.security.model.Grant.Effect;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import io.starling.wamp.uri.UriRule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts the permissions of one role to rules with the precedence {@code most_specific}.
 *
 * <p>Crossbar.io decides about a URI in two steps:
 *
 * <ol>
 *   <li>It finds the plain entry with the longest URI that the requested URI starts with. If that
 *       entry is not a prefix entry and its URI differs, the request is denied. So an exact entry
 *       <em>hides</em> shorter prefix entries.
 *   <li>Unless an exact entry matched, it finds the wildcard entry in the same way, by the text
 *       before {@code ..}. That entry wins if it matches. Otherwise it hides shorter wildcards.
 * </ol>
 *
 * <p>Each entry becomes a grant of what it allows, and a denial of what a less specific rule would
 * allow in its place.
 */
final class Permissions {

  /** Crossbar.io's wildcards match only if they have this form. */
  private static final Pattern WORKING_WILDCARD =
      Pattern.compile("(?=\\.\\.|[^.])(?:\\.|[a-z0-9][a-z0-9_-]*+)*+");

  /** Text that is literal in Crossbar.io, but a pattern, placeholder or namespace in Starling. */
  private static final Pattern SPECIAL =
      Pattern.compile(
          "[*{}#\\s]|(?<=^(?:starling|bondy))\\.|(?<=^com\\.(?:leapsight\\.)?bondy)\\.");

  private final Collection<Permission> plain;
  private final Collection<Permission> wildcards;
  private final List<Rule> grants = new ArrayList<>();
  private final List<Rule> denials = new ArrayList<>();

  private Permissions(Collection<Permission> plain, Collection<Permission> wildcards) {
    this.plain = plain;
    this.wildcards = wildcards;
  }

  static List<Rule> convert(List<Permission> entries) {
    Map<String, Permission> plain = new LinkedHashMap<>();
    Map<String, Permission> wildcards = new LinkedHashMap<>();
    for (Permission entry : entries) {
      Permission replaced = (entry.isWildcard() ? wildcards : plain).put(entry.key(), entry);
      if (replaced != null) {
        replaced
            .source()
            .note(
                "this permission was left out, because Crossbar.io replaces it with the later one"
                    + " for \""
                    + entry.uri()
                    + "\"");
      }
    }
    return new Permissions(plain.values(), wildcards.values()).rules();
  }

  private List<Rule> rules() {
    plain.forEach(this::addPlain);
    wildcards.forEach(this::addWildcard);
    List<Rule> rules = new ArrayList<>(grants);
    for (Rule denial : denials) {
      List<String> needed =
          denial.permissions().stream().filter(it -> isOverridingGrant(denial, it)).toList();
      if (!needed.isEmpty()) {
        rules.add(new Rule(Effect.DENY, needed, denial.uri(), denial.match()));
      }
    }
    return rules.stream().distinct().toList();
  }

  private void addPlain(Permission entry) {
    String uri = entry.uri();
    Matcher special = SPECIAL.matcher(uri);
    if (uri.startsWith(".")) {
      noteNoEffect(entry);
    } else if (special.find()) {
      entry
          .source()
          .omit(
              "the permission for \"" + uri + "\", which would have a special meaning in Starling",
              "In a permission that has the key 'match', * is not a wildcard. Correct or"
                  + " remove the permission.");
      deny(
          entry.match() == PREFIX ? entry.allowed() : Set.of(),
          uri.substring(0, special.start()),
          PREFIX);
    } else if (entry.match() == PREFIX) {
      add(entry.allowed(), uri, PREFIX);
    } else {
      addExact(entry);
    }
  }

  private void addExact(Permission entry) {
    String uri = entry.uri();
    if (Uri.of(uri).isValid(UriRule.LOOSE)) {
      Set<String> allowed = entry.allowed();
      if (entry.match() == WILDCARD) { // It ranks below real wildcards.
        allowed = new HashSet<>(allowed);
        for (Permission wildcard : wildcards) {
          if (isWorking(wildcard) && wildcard.matches(uri)) {
            allowed.retainAll(wildcard.allowed());
          }
        }
      }
      add(allowed, uri, EXACT);
    } else {
      entry
          .source()
          .omit(
              "the permission for \"" + uri + "\", which matches no procedure or topic",
              "If you meant all URIs that start with it, set match to prefix.");
    }
    deny(Set.of(), uri, PREFIX);
    if (plain.stream()
        .anyMatch(
            it -> it.match() == PREFIX && uri.startsWith(it.uri()) && !it.allowed().isEmpty())) {
      entry
          .source()
          .note(
              "as in Crossbar.io, this permission also denies longer URIs that start with " + uri);
    }
  }

  private void addWildcard(Permission entry) {
    if (!isWorking(entry)) {
      noteNoEffect(entry);
      return;
    }
    boolean isPartlyHidden =
        wildcards.stream()
            .map(Permission::key)
            .anyMatch(
                key ->
                    !key.equals(entry.key())
                        && key.startsWith(entry.key())
                        && entry.matchesSome(key));
    if (isPartlyHidden || SPECIAL.matcher(entry.uri()).find()) {
      entry
          .source()
          .omit(
              "the access that the wildcard \"" + entry.uri() + "\" allows",
              "This wildcard could allow more in Starling: either Crossbar.io overrides part of it"
                  + " with a longer wildcard, or it matches Starling's own procedures. Add the"
                  + " grants that you intend.");
      deny(entry.allowed(), entry.uri(), WILDCARD);
    } else {
      add(entry.allowed(), entry.uri(), WILDCARD);
    }
  }

  private static boolean isWorking(Permission wildcard) {
    return WORKING_WILDCARD.matcher(wildcard.uri()).matches();
  }

  private static void noteNoEffect(Permission entry) {
    entry
        .source()
        .note(
            "this permission was left out, because \""
                + entry.uri()
                + "\" matches no URI in Crossbar.io");
  }

  private void add(Set<String> allowed, String uri, MatchPolicy match) {
    List<String> granted = Rule.ALL_PERMISSIONS.stream().filter(allowed::contains).toList();
    if (!granted.isEmpty()) {
      grants.add(new Rule(Effect.ALLOW, granted, uri, match));
    }
    deny(allowed, uri, match);
  }

  private void deny(Set<String> except, String uri, MatchPolicy match) {
    List<String> denied = Rule.ALL_PERMISSIONS.stream().filter(it -> !except.contains(it)).toList();
    denials.add(new Rule(Effect.DENY, denied, uri, match));
  }

  /** Returns whether a grant might allow a permission if the denial did not exist. */
  private boolean isOverridingGrant(Rule denial, String permission) {
    return grants.stream()
        .filter(grant -> grant.permissions().contains(permission))
        .anyMatch(
            grant ->
                switch (grant.match()) {
                  case PREFIX -> denial.match() == WILDCARD || denial.uri().startsWith(grant.uri());
                  case WILDCARD -> denial.match() != PREFIX;
                  default -> false;
                });
  }
}
