package io.starling.kit.http;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of an HTTP service.
 *
 * @param port never 0
 * @param basePath the prefix of all its paths; empty, or starts with a slash
 */
public record Upstream(boolean isTls, String host, int port, String basePath) {

  private static final int HTTP = 80;
  private static final int HTTPS = 443;
  private static final int PORT_MAX = 65_535;

  /** {@link URI#getHost} refuses underscores, which are common in container names. */
  private static final Pattern AUTHORITY =
      Pattern.compile("(\\[[^]]++]|\\w[\\w.-]*+)(?::(\\d{1,5})?)?");

  /**
   * Parses a URL such as {@code https://api.example.com/v2}. The scheme defaults to HTTP.
   *
   * @throws IllegalArgumentException if the URL is invalid
   */
  public static Upstream of(String url) {
    try {
      URI uri = new URI(url.contains("://") ? url : "http://" + url);
      String scheme = String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT);
      boolean isTls = scheme.equals("https");
      Matcher authority = AUTHORITY.matcher(Objects.requireNonNullElse(uri.getRawAuthority(), ""));
      if ((isTls || scheme.equals("http"))
          && authority.matches()
          && uri.getQuery() == null
          && uri.getFragment() == null) {
        String host = authority.group(1).replaceAll("[\\[\\]]", "");
        int port = authority.group(2) == null ? 0 : Integer.parseInt(authority.group(2));
        String path = uri.getRawPath().replaceAll("/+$", "");
        if (port <= PORT_MAX) {
          return new Upstream(isTls, host, port > 0 ? port : isTls ? HTTPS : HTTP, path);
        }
      }

    } catch (URISyntaxException malformed) {
      // Reported below, like a missing host.
    }
    boolean mayHaveSecrets = url.indexOf('@') >= 0 || url.indexOf('?') >= 0;
    throw new IllegalArgumentException(
        "must be a URL such as https://api.example.com, "
            + (mayHaveSecrets ? "without a user name or a query" : "found " + url));
  }

  /**
   * Returns the scheme, host and port of a URL.
   *
   * @throws IllegalArgumentException if it is not an HTTP URL
   */
  public static Upstream originOf(URI url) {
    return of(
        url.getScheme() + "://" + String.valueOf(url.getRawAuthority()).replaceFirst(".*@", ""));
  }

  /** Returns the path and query of a URL. */
  public static String targetOf(URI url) {
    String path = url.getRawPath() == null || url.getRawPath().isEmpty() ? "/" : url.getRawPath();
    return url.getRawQuery() == null ? path : path + "?" + url.getRawQuery();
  }

  /** Returns the value of the {@code Host} header. */
  public String authority() {
    String name = host.indexOf(':') < 0 ? host : "[" + host + "]";
    return port == (isTls ? HTTPS : HTTP) ? name : name + ":" + port;
  }
}
