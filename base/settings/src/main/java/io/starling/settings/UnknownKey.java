package io.starling.settings;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Classifies an unknown key in the document of a realm, an API or a rule, from any source.
 *
 * <p>Such documents come from Bondy, and people add comments to them, so a meaningless key is
 * harmless. But ignoring a misspelling or a synonym of a known key would allow what its author
 * meant to forbid.
 *
 * @param message the explanation, without the key itself
 */
public record UnknownKey(Kind kind, String message) {

  /** The harm of ignoring the key. */
  public enum Kind {
    /** None: it is a comment, or a Bondy key that has no meaning here. */
    REMARK,

    /** Probably none: the key is not recognized. */
    FOREIGN,

    /** It stands for a known key, whose setting would be silently lost. */
    MISTAKE
  }

  /**
   * Key names whose intended setting would be lost.
   *
   * @param beside the names are mistakes only in sections that know this key
   * @param advice what to write instead
   */
  private record Words(String beside, String advice, Set<String> words) {
    private Words {
      words = words.stream().map(UnknownKey::bare).collect(Collectors.toSet());
    }

    static Words meaning(String key, String written, String... words) {
      return new Words(key, "did you mean '" + written + "'?", Set.of(words));
    }
  }

  private static final Pattern NO_LETTER = Pattern.compile("[^\\p{L}\\p{N}]");
  private static final Pattern REMARK =
      Pattern.compile("_.*|\\$.*|x[-_].*|//.*|#.*|comments?|description|notes?|remarks?");

  private static final Set<String> OF_BONDY =
      Set.of(
          "encryption_keys",
          "has_authorized_keys",
          "has_password",
          "info",
          "oauth2",
          "password_opts",
          "private_keys",
          "public_keys",
          "security_status",
          "type",
          "version");

  private static final String SWITCHED_OFF =
      "this cannot be switched off; omit the whole section instead";
  private static final String CONDITION =
      "conditions are not supported; the entry would apply unconditionally";
  private static final Set<String> SWITCHES =
      Set.of("active", "disable", "disabled", "enable", "enabled", "inactive");
  private static final Set<String> CONDITIONS =
      Set.of("condition", "conditions", "except", "expires", "expires_at", "unless", "until");

  private static final List<Words> MISTAKES =
      List.of(
          Words.meaning(
              "effect",
              "effect: deny",
              "block",
              "blocked",
              "denied",
              "deny",
              "disallow",
              "forbid",
              "forbidden"),
          Words.meaning(
              "effect",
              "effect: allow' or 'effect: deny",
              "access",
              "action",
              "allow",
              "allowed",
              "decision",
              "permit",
              "policy",
              "type"),
          Words.meaning("roles", "roles", "group", "groups", "user", "usernames", "users"),
          Words.meaning("match", "match", "match_policy", "match_type", "matching"),
          new Words("effect", SWITCHED_OFF, SWITCHES),
          new Words("effect", CONDITION, CONDITIONS),
          Words.meaning(
              "cidr",
              "cidr",
              "address",
              "addresses",
              "from",
              "host",
              "hosts",
              "ip",
              "ip_address",
              "ips",
              "mask",
              "net",
              "netmask",
              "network",
              "networks",
              "range",
              "subnet",
              "subnets"),
          Words.meaning("usernames", "usernames", "groups", "role", "roles", "user", "users"),
          new Words("cidr", SWITCHED_OFF, SWITCHES),
          new Words("cidr", CONDITION, CONDITIONS),
          Words.meaning(
              "enabled",
              "enabled: false",
              "active",
              "banned",
              "blocked",
              "deactivated",
              "disable",
              "disabled",
              "inactive",
              "locked",
              "suspended"),
          Words.meaning(
              "allow_connections",
              "allow_connections: false",
              "active",
              "closed",
              "disable",
              "disabled",
              "enable",
              "enabled"),
          Words.meaning(
              "authmethods",
              "authmethods",
              "allow_anonymous",
              "anonymous",
              "authentication",
              "methods"),
          Words.meaning(
              "security",
              "security",
              "auth",
              "authentication",
              "authmethod",
              "authmethods",
              "authorization",
              "login",
              "oauth2",
              "secure",
              "secured"),
          Words.meaning("prototype_uri", "prototype_uri", "extends", "parent", "prototype"),
          Words.meaning("limits", "limits", "quota", "quotas", "rate_limits"),
          Words.meaning("required_claims", "required_claims", "claims", "require"));

  /**
   * Misspelling these allows nothing: they are informational, or their absence is noticed at once.
   */
  private static final Set<String> HARMLESS = Set.of("description", "meta", "name");

  /** Classifies a key that is not among {@code known}, the valid keys of its section. */
  public static UnknownKey of(String key, Collection<String> known) {
    if (REMARK.matcher(key.toLowerCase(Locale.ROOT)).matches()) {
      return new UnknownKey(Kind.REMARK, "unknown key, treated as a comment");
    }
    String word = bare(key);
    for (Words mistake : MISTAKES) {
      if (mistake.words.contains(word) && known.contains(mistake.beside)) {
        return new UnknownKey(Kind.MISTAKE, "unknown key; " + mistake.advice);
      }
    }
    if (OF_BONDY.contains(key)) {
      return new UnknownKey(Kind.REMARK, "unknown Bondy key, which has no effect here");
    }
    List<String> harmful = known.stream().filter(name -> !HARMLESS.contains(name)).toList();
    Optional<String> meant = Suggestion.of(key, harmful);
    return meant.isPresent()
        ? new UnknownKey(Kind.MISTAKE, "unknown key; " + meant.get())
        : new UnknownKey(Kind.FOREIGN, "unknown key; known here: " + String.join(", ", known));
  }

  /** Keeps only letters and digits, so {@code ipAddress} equals {@code ip_address}. */
  private static String bare(String key) {
    return NO_LETTER.matcher(key).replaceAll("").toLowerCase(Locale.ROOT);
  }
}
