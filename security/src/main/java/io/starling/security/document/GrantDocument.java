package io.starling.security.document;

import io.starling.router.port.Compatibility;
import io.starling.router.port.UriPatterns;
import io.starling.security.model.Grant;
import io.starling.security.model.Permission;
import io.starling.security.model.Placeholders;
import io.starling.security.model.Resource;
import io.starling.security.model.Role;
import io.starling.settings.DocumentKeys;
import io.starling.settings.DocumentKeys.Unknown;
import io.starling.settings.Key;
import io.starling.settings.Severity;
import io.starling.settings.binding.Location;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import io.starling.wamp.uri.UriRule;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Grants as documents: {@code {permissions, roles, resources: [{uri, match}]}}, or with {@code uri}
 * and {@code match} at the top. {@code effect: deny}, which Bondy lacks, makes them denials. Each
 * pair of role and resource is one grant.
 */
final class GrantDocument {

  @DocumentKeys(unknown = Unknown.WARNING)
  record Keys(
      @Key(doc = "Permissions such as `wamp.call`.") List<String> permissions,
      @Key(doc = "Users, groups, `all` or `anonymous`.") List<String> roles,
      @Key(inline = true) ResourceKeys resource,
      @Key(fallback = "[]", doc = "Several URIs or patterns.") List<ResourceKeys> resources,
      @Key(fallback = "allow", doc = "Whether it grants or denies.") Grant.Effect effect,
      @Key(unset = "none") @Nullable Object meta) {}

  @DocumentKeys(unknown = Unknown.WARNING)
  record ResourceKeys(
      @Key(unset = "none", doc = "A URI or pattern, or `any`.") @Nullable String uri,
      @Key(unset = "follows from `uri`", doc = "`exact`, `prefix`, `wildcard` or `mqtt`.")
          @Nullable String match,
      Location at) {}

  private GrantDocument() {}

  static List<Grant> read(Location grant, RoleNames names, Compatibility compatibility) {
    return read(grant, names, compatibility, permission -> false);
  }

  /**
   * Reads the grants of a document.
   *
   * @param isPresent selects permissions and URIs that are exempt from typo checks
   */
  static List<Grant> read(
      Location grant, RoleNames names, Compatibility compatibility, Predicate<String> isPresent) {
    Keys keys = grant.bind(Keys.class);
    Set<String> permissions =
        new LinkedHashSet<>(
            grant.convert("permissions", keys.permissions(), GrantDocument::permission));
    RealmDocuments.warnIfEmpty(grant, "permissions", "roles", "resources");
    List<Role> roles = names.roles(grant, keys.roles());
    Grant.Effect effect = keys.effect();
    for (String permission : permissions) {
      String mistake = Permission.mistake(permission);
      if (mistake != null && !isPresent.test(permission)) {
        if (effect == Grant.Effect.DENY) { // The denial would have no effect.
          grant.report(Severity.MISTAKE, "permissions", mistake);
        } else {
          grant.report(Severity.WARNING, "permissions", mistake);
        }
      }
    }
    List<Resource> resources = new Resources(effect, compatibility, isPresent).read(keys, grant);
    List<Grant> grants = new ArrayList<>();
    if (!permissions.isEmpty()) {
      for (Role role : roles) {
        for (Resource resource : resources) {
          grants.add(FilterGrants.fromStored(new Grant(role, resource, effect, permissions)));
        }
      }
    }
    return grants;
  }

  private static String permission(String text) {
    if (!Uri.of(text).isValid(UriRule.LOOSE)) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a permission; write it like wamp.call");
    }
    return text;
  }

  /** Reads the URIs of one grant. */
  private record Resources(
      Grant.Effect effect, Compatibility compatibility, Predicate<String> isPresent) {

    List<Resource> read(Keys keys, Location grant) {
      List<Resource> resources = new ArrayList<>();
      if (grant.has("uri")) {
        add(keys.resource(), resources);
      }
      keys.resources().forEach(resource -> add(resource, resources));
      if (!grant.has("uri") && !grant.has("resources")) {
        grant.error("resources", "missing");
      }
      return resources;
    }

    private void add(ResourceKeys keys, List<Resource> to) {
      Location resource = keys.at();
      String text = keys.uri();
      if (text == null) {
        resource.error("uri", "missing");
        return;
      }
      String match = keys.match() == null ? null : keys.match().toLowerCase(Locale.ROOT);
      if (text.equals("any") || text.equals("*") || (text.isEmpty() && !"exact".equals(match))) {
        to.add(new Resource(Uri.of(""), MatchPolicy.PREFIX));
        return;
      }
      if (UriPatterns.hasStar(text) && !isPresent.test(text)) {
        String wildcard = asWildcard(text, match);
        if (wildcard == null) {
          warnOfStar(resource, text);
        } else {
          text = wildcard;
        }
      }
      Uri uri = Uri.of(text);
      MatchPolicy policy =
          match == null ? derived(resource, uri) : MatchPolicy.ofSubscription(match);
      if (policy == null) {
        resource.error("match", "is not allowed; allowed: exact, prefix, wildcard, mqtt");
      } else if (policy == MatchPolicy.FILTER && !isFilter(uri)) {
        resource.error(
            "uri",
            "'"
                + text
                + "' is not a valid filter for match: mqtt; write it with dots and with + or a"
                + " final #, such as site.+.alarms.#");
      } else if (!uri.isValid(policy.rule(false))) {
        resource.error("uri", "'" + text + "' is not a valid URI for match: " + policy.wireName());
      } else {
        if (policy == MatchPolicy.PREFIX && effect != Grant.Effect.DENY) {
          warnOfOpenPrefix(resource, text);
        }
        String mistake = Placeholders.mistake(text, policy);
        if (mistake != null && !isPresent.test(text)) {
          resource.report(Severity.MISTAKE, "uri", mistake);
        }
        to.add(new Resource(uri, policy));
      }
    }

    /**
     * Returns the policy of a URI without {@code match}. As a wildcard pattern, a denial with a
     * final dot would leave the deeper URIs open.
     */
    private MatchPolicy derived(Location resource, Uri uri) {
      if (effect == Grant.Effect.DENY && uri.text().endsWith(".")) {
        if (uri.isValid(MatchPolicy.PREFIX.rule(false))) {
          return MatchPolicy.PREFIX;
        }
        resource.report(
            Severity.WARNING,
            "uri",
            "'"
                + uri
                + "' is ambiguous; write '"
                + uri.text().replaceAll("(?<=^|\\.)(?=\\.)", "+")
                + "#' with match: mqtt to deny all URIs below it, or add match: wildcard");
      }
      return firstValid(uri);
    }

    /** Returns the pattern that stars stand for, or null. A final star could also mean a prefix. */
    private @Nullable String asWildcard(String text, @Nullable String match) {
      String pattern = UriPatterns.withEmptyComponents(text);
      boolean isWildcard = match == null ? !text.endsWith("*") : match.equals("wildcard");
      return compatibility.acceptsStarsInGrants() && isWildcard && !UriPatterns.hasStar(pattern)
          ? pattern
          : null;
    }

    /** No MQTT topic has a URI with a slash, so a denial with one would have no effect. */
    private static boolean isFilter(Uri uri) {
      return uri.isValid(MatchPolicy.FILTER.rule(false)) && !uri.text().contains("/");
    }

    /** WAMP compares a prefix character by character, so it can end inside a component. */
    private void warnOfOpenPrefix(Location resource, String prefix) {
      if (!prefix.endsWith(".") && !UriPatterns.hasStar(prefix) && !isPresent.test(prefix)) {
        resource.report(
            Severity.REMARK,
            "uri",
            "the prefix '"
                + prefix
                + "' also allows URIs such as '"
                + prefix
                + "_admin.delete'; write '"
                + prefix
                + ".' to allow only the URIs below it");
      }
    }

    /** A star matches nothing. That is harmless in a grant, but a mistake in a denial. */
    private void warnOfStar(Location resource, String uri) {
      if (effect == Grant.Effect.DENY) {
        resource.report(Severity.MISTAKE, "uri", UriPatterns.starMistake(uri));
      } else {
        resource.report(Severity.REMARK, "uri", UriPatterns.starMistake(uri));
      }
    }
  }

  private static MatchPolicy firstValid(Uri uri) {
    for (MatchPolicy policy :
        List.of(MatchPolicy.EXACT, MatchPolicy.WILDCARD, MatchPolicy.PREFIX)) {
      if (uri.isValid(policy.rule(false))) {
        return policy;
      }
    }
    return MatchPolicy.EXACT;
  }
}
