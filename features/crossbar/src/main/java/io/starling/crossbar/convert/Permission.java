package io.starling.crossbar.convert;

import io.starling.wamp.uri.MatchPolicy;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * One entry of a Crossbar.io role's {@code permissions}.
 *
 * @param allowed the Starling permissions that it gives; it denies all others
 */
record Permission(Section source, String uri, MatchPolicy match, Set<String> allowed) {

  static Permission read(Section entry, int version) {
    entry.skip("cache");
    Set<String> allowed = allowed(entry, version);
    String uri = entry.text("uri");
    if (uri.contains("..") && uri.contains("<")) {
      throw entry.invalid(
          "uri",
          "mixes an empty wildcard component with a named one such as <id>; write every wildcard as"
              + " an empty component, as in a..c");
    }
    if (entry.has("match") || !uri.contains("*")) {
      return new Permission(entry, uri, match(entry, MatchPolicy.EXACT), allowed);
    }
    boolean isPrefix = uri.indexOf('*') == uri.length() - 1;
    return new Permission(
        entry, uri.replace("*", ""), isPrefix ? MatchPolicy.PREFIX : MatchPolicy.WILDCARD, allowed);
  }

  static MatchPolicy match(Section entry, MatchPolicy fallback) {
    return switch (entry.text("match", fallback.wireName())) {
      case "exact" -> MatchPolicy.EXACT;
      case "prefix" -> MatchPolicy.PREFIX;
      case "wildcard" -> MatchPolicy.WILDCARD;
      default -> throw entry.invalid("match", "must be exact, prefix or wildcard");
    };
  }

  private static Set<String> allowed(Section entry, int version) {
    Section allow = version == 1 && !entry.has("allow") ? entry : entry.section("allow");
    Set<String> allowed = new HashSet<>();
    for (String action : List.of("call", "register", "publish", "subscribe")) {
      if (allow.flag(action, false)) {
        allowed.add("wamp." + action);
      }
    }
    if (allowed.contains(Rule.REGISTER)) {
      allowed.add(Rule.FORCE_REREGISTER);
    }
    if (entry.section("disclose").flag("caller", false)) {
      allowed.add(Rule.DISCLOSE_CALLER);
    }
    if (entry.section("disclose").flag("publisher", false)) {
      allowed.add(Rule.DISCLOSE_PUBLISHER);
    }
    if (entry.has("validate")) {
      entry.omit(
          "validate",
          "payload validation. To be safe, the converted permission allows no calls or"
              + " publications",
          "Describe the payloads in a contract (docs/contracts.md), and then add the grants.");
      allowed.removeAll(Set.of(Rule.CALL, Rule.PUBLISH));
    }
    return allowed;
  }

  /** Returns whether Crossbar.io treats it as a wildcard, which does not depend on the match. */
  boolean isWildcard() {
    return uri.contains("..");
  }

  /** Returns its lookup key in Crossbar.io. A later entry with an equal key replaces it. */
  String key() {
    return isWildcard() ? uri.substring(0, uri.indexOf("..")) : uri;
  }

  /** Returns whether this wildcard matches a URI. */
  boolean matches(String other) {
    return uri.split("\\.", -1).length == other.split("\\.", -1).length
        && agrees(other.split("\\.", -1), Integer.MAX_VALUE);
  }

  /** Returns whether this wildcard matches any URI with a given prefix. */
  boolean matchesSome(String start) {
    String[] components = start.split("\\.", -1);
    return components.length <= uri.split("\\.", -1).length
        && agrees(components, components.length - 1);
  }

  /** Compares components. The one at the index {@code partial} only has to be a prefix. */
  private boolean agrees(String[] components, int partial) {
    String[] own = uri.split("\\.", -1);
    for (int i = 0; i < components.length; i++) {
      boolean isEqual =
          i == partial ? own[i].startsWith(components[i]) : own[i].equals(components[i]);
      if (!own[i].isEmpty() && !isEqual) {
        return false;
      }
    }
    return true;
  }
}
