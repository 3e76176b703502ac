package io.starling.gateway.endpoint;

import io.starling.gateway.http.Target;
import io.starling.kit.http.Upstream;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns a service's own URLs into paths of the gateway, like nginx's {@code proxy_redirect
 * default}. If {@code /shop/items/1} was forwarded to {@code /api/items/1}, then the service's
 * {@code /api} is the gateway's {@code /shop}.
 *
 * @param scheme the client's scheme, which a service may put before its own address
 * @param path the client's path
 * @param target the upstream request's target, without the service's base path
 * @param isServed whether the gateway serves a path to this realm's clients
 */
public record Relocation(
    Upstream upstream, String scheme, String path, String target, Predicate<String> isServed) {

  private static final Pattern URL = Pattern.compile("(?i)(?:(https?):)?//([^/?#]*+)(.*)");

  /** Browsers would read what follows as a host. */
  private static final Pattern TWO_SLASHES = Pattern.compile("/[/\\\\\\s]");

  /** Returns the location for the client. One that the gateway would not serve is unchanged. */
  String of(String location) {
    Matcher url = URL.matcher(location);
    if (!url.matches() || !isOfService(url)) {
      return location;
    }
    String outer = trimmed(UriText.asSent(path));
    String inner = trimmed(UriText.pathOf(target));
    while (!inner.isEmpty() && outer.endsWith(inner.substring(inner.lastIndexOf('/')))) {
      outer = trimmed(outer.substring(0, outer.lastIndexOf('/')));
      inner = trimmed(inner.substring(0, inner.lastIndexOf('/')));
    }
    String prefix = upstream.basePath() + inner;
    if (!url.group(3).replaceFirst("[?#].*|$", "/").startsWith(prefix + "/")) {
      return location;
    }
    String rest = outer + url.group(3).substring(prefix.length());
    String moved = rest.startsWith("/") ? rest : "/" + rest;
    if (!isServed.test(moved.split("[?#]", 2)[0])) {
      return location;
    }
    return TWO_SLASHES.matcher(moved).lookingAt() ? "/." + moved : moved;
  }

  private boolean isOfService(Matcher url) {
    String named = url.group(1);
    String authority = upstream.authority();
    return (named == null
            || named.equalsIgnoreCase(scheme)
            || named.equalsIgnoreCase(upstream.isTls() ? "https" : "http"))
        && (url.group(2).equalsIgnoreCase(authority)
            || url.group(2).equalsIgnoreCase(authority + ":" + upstream.port()));
  }

  private static String trimmed(String path) {
    String trimmed = Target.withoutSlashesAtTheEnd(path);
    return trimmed.equals("/") ? "" : trimmed;
  }
}
