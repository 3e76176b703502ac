package io.starling.security.model;

import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import io.starling.wamp.uri.UriEscapes;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The values of {@code {authid}} and {@code {client_id}} in the URIs of grants. Each value is
 * escaped to exactly one component, so no name can widen a grant.
 *
 * @param authid null for anonymous sessions
 * @param clientId null for sessions that do not use MQTT
 */
public record Placeholders(@Nullable String authid, @Nullable String clientId) {

  /** Stands for the name of the session's user. */
  public static final String AUTHID = "{authid}";

  /** Stands for the MQTT client id. */
  public static final String CLIENT_ID = "{client_id}";

  /** No values, so that no grant with a placeholder applies. */
  public static final Placeholders NONE = new Placeholders(null, null);

  private static final Pattern MISSPELLED =
      Pattern.compile("(?i)\\$?\\{(auth_?id|client[_-]?id|user(name)?)}");

  /** Returns whether a grant's URI has a placeholder. */
  public static boolean areIn(Grant grant) {
    return areIn(grant.resource().uri().text());
  }

  private static boolean areIn(String text) {
    return text.contains(AUTHID) || text.contains(CLIENT_ID);
  }

  /** Returns what is wrong with the placeholders of a URI and how to correct it, or null. */
  public static @Nullable String mistake(String uri, MatchPolicy match) {
    for (String component : uri.split("\\.", -1)) {
      if (areIn(component) && !isPlaceholder(component)) {
        return "'" + uri + "': a placeholder must be a whole component, as in devices." + AUTHID;
      }
      if (!isPlaceholder(component) && MISSPELLED.matcher(component).matches()) {
        return "'" + component + "' is not a placeholder; write " + AUTHID + " or " + CLIENT_ID;
      }
    }
    return match == MatchPolicy.PREFIX && (uri.endsWith(AUTHID) || uri.endsWith(CLIENT_ID))
        ? "the prefix '" + uri + "' would also match longer names; write '" + uri + ".'"
        : null;
  }

  private static boolean isPlaceholder(String component) {
    return component.equals(AUTHID) || component.equals(CLIENT_ID);
  }

  /** Returns a grant with the values filled in, or null if it needs a value that is missing. */
  public @Nullable Grant resolve(Grant grant) {
    if (!areIn(grant)) {
      return grant;
    }
    Resource resource = grant.resource();
    String[] components = resource.uri().text().split("\\.", -1);
    String end = "";
    for (int i = 0; i < components.length; i++) {
      if (isPlaceholder(components[i])) {
        String value = components[i].equals(AUTHID) ? authid : clientId;
        if (value == null) {
          return null;
        }
        components[i] = UriEscapes.escape(value, i);
        end = i == components.length - 1 && resource.match() == MatchPolicy.PREFIX ? "." : "";
      }
    }
    Resource resolved = new Resource(Uri.of(String.join(".", components) + end), resource.match());
    return new Grant(grant.role(), resolved, grant.effect(), grant.permissions());
  }
}
