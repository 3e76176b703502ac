package io.starling.openid.provider;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses and compares URLs the way that a browser will read them. */
public final class WebUrls {

  private static final int LENGTH_MAX = 1024;

  /** No user, wildcard, backslash, space or control character, on which parsers disagree. */
  private static final Pattern FORM =
      Pattern.compile(
          "https?://(?:[\\w.-]++|\\[[\\p{XDigit}:.]++])(?::\\d{1,5})?(?:[/?#][!-~&&[^\\\\]]*+)?");

  private static final Pattern DOT_SEGMENT = Pattern.compile("(?i)/(?:\\.|%2e){1,2}(?:/|%2f|$)");
  private static final Pattern LOOPBACK =
      Pattern.compile(
          "https?://(?:(?:[\\w.-]+\\.)?localhost|127(?:\\.\\d{1,3}){3}|\\[::1])(?::\\d+)?");

  /** Characters that browsers leave unescaped in an address, although a URI cannot contain them. */
  private static final Pattern TOLERATED =
      Pattern.compile("[|^{}`\\x{a0}-\\x{10ffff}]|%(?!\\p{XDigit}{2})");

  /** Ends an address at its query, its fragment, or a printable character that no path can have. */
  private static final Pattern PLAIN_START =
      Pattern.compile("https?://[^/?#]*+(?:/[^?# \"<>\\[\\]]*+)?");

  private WebUrls() {}

  /** Escapes the characters that only browsers tolerate. A host with one of them stays invalid. */
  static String escape(String address) {
    return TOLERATED
        .matcher(address)
        .replaceAll(found -> URLEncoder.encode(found.group(), StandardCharsets.UTF_8));
  }

  /** Returns an absolute HTTP URL, or null if the string is not one or is ambiguous. */
  public static @Nullable URI parse(String text) {
    return text.length() > LENGTH_MAX ? null : parseAnyLength(text);
  }

  /**
   * Returns where an address leads that is too long or unusual to parse; null if that is unclear.
   */
  static @Nullable URI parseStart(String text) {
    Matcher start = PLAIN_START.matcher(text);
    return start.lookingAt() ? parseAnyLength(start.group()) : null;
  }

  private static @Nullable URI parseAnyLength(String text) {
    if (!FORM.matcher(text).matches()) {
      return null;
    }
    try {
      URI url = new URI(text);
      return DOT_SEGMENT.matcher(url.getRawPath()).find() ? null : url;
    } catch (URISyntaxException malformed) {
      return null;
    }
  }

  /** Returns the {@code Origin} header that a browser sends for a page at a URL. */
  public static String originOf(URI url) {
    String defaultPort = url.getScheme().equals("https") ? ":443$" : ":80$";
    return url.getScheme()
        + "://"
        + url.getRawAuthority().toLowerCase(Locale.ROOT).replaceFirst(defaultPort, "");
  }

  /** Returns whether a URL uses TLS or stays on this machine. */
  static boolean isSecure(URI url) {
    return url.getScheme().equals("https") || LOOPBACK.matcher(originOf(url)).matches();
  }

  /** Returns whether a URL has an entry's path, or is below an entry that ends with a slash. */
  static boolean isCoveredBy(URI url, URI entry) {
    String path = pathOf(entry);
    return originOf(url).equals(originOf(entry))
        && (path.endsWith("/") ? pathOf(url).startsWith(path) : pathOf(url).equals(path));
  }

  private static String pathOf(URI url) {
    return url.getRawPath().isEmpty() ? "/" : url.getRawPath();
  }
}
