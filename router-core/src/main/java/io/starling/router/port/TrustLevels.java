package io.starling.router.port;

import io.starling.settings.Checked;
import io.starling.settings.ConfigException;
import io.starling.settings.DocumentKeys;
import io.starling.settings.DocumentKeys.Unknown;
import io.starling.settings.Key;
import io.starling.wamp.message.Authrole;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The trust levels of a realm's callers and publishers, which callees and subscribers receive as
 * {@code trustlevel} (WAMP, "Call Trust Levels", "Publication Trust Levels"). A higher number means
 * more trust; the application decides how to use it.
 *
 * <p>Threads: immutable.
 *
 * @param authids level by authid, which takes precedence; at least 0
 * @param authroles level by authrole; at least 0
 */
@DocumentKeys(unknown = Unknown.WARNING)
public record TrustLevels(
    @Key(
            name = "trust-levels-by-authid",
            fallback = "{}",
            doc =
                "Trust level (0 or higher) by authid. Callees and subscribers receive the"
                    + " sender's level as `trustlevel`. Deleting a user removes their entry. If you"
                    + " reuse a name, set its level after you add the user.")
        Map<String, Integer> authids,
    @Key(
            name = "trust-levels-by-authrole",
            fallback = "{}",
            doc = "Trust level by authrole, for sessions whose authid has no level.")
        Map<String, Integer> authroles)
    implements Checked {

  /** Assigns no levels. */
  public static final TrustLevels NONE = new TrustLevels(Map.of(), Map.of());

  /** Copies the maps in their order. */
  public TrustLevels {
    authids = copy(authids);
    authroles = copy(authroles);
  }

  /** Each message checks for empty maps, and a wrapper would add a virtual call to that. */
  private static Map<String, Integer> copy(Map<String, Integer> levels) {
    return levels.isEmpty() ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(levels));
  }

  /** Refuses negative levels. */
  @Override
  public void check() {
    check("trust_levels_by_authid", authids);
    check("trust_levels_by_authrole", authroles);
  }

  private static void check(String key, Map<String, Integer> levels) {
    levels.forEach(
        (name, level) -> {
          if (level < 0) {
            throw ConfigException.of(
                key + ".\"" + name + "\"", level + " is not a trust level; expected 0 or more");
          }
        });
  }

  /** Returns these levels without the given authids. */
  public TrustLevels without(Collection<String> removed) {
    Map<String, Integer> left = new LinkedHashMap<>(authids);
    removed.forEach(left::remove);
    return new TrustLevels(left, authroles);
  }

  /** Returns these levels, plus those that {@code source} has for some authids. */
  public TrustLevels with(TrustLevels source, Collection<String> added) {
    Map<String, Integer> all = new LinkedHashMap<>(authids);
    added.forEach(authid -> all.computeIfAbsent(authid, source.authids::get));
    return new TrustLevels(all, authroles);
  }

  /** Returns the level of a principal, -1 when it has none. */
  public long of(Principal principal) {
    if (authids.isEmpty() && authroles.isEmpty()) {
      return -1;
    }
    Integer level = authids.get(principal.authid());
    if (level == null) {
      level = authroles.get(principal.authrole());
    }
    return level != null
        ? level
        : authroles.getOrDefault(Authrole.unescaped(principal.authrole()), -1);
  }
}
