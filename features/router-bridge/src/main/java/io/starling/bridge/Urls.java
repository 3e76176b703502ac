package io.starling.bridge;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Arrays;
import java.util.stream.Collectors;

/** Hides the parts of a URL that may be secrets: the user information and the query's values. */
final class Urls {

  private Urls() {}

  /** Returns the URL without its secrets. */
  static String redact(String url) {
    URI parsed;
    try {
      parsed = new URI(url);
    } catch (URISyntaxException _) {
      return redactMalformed(url);
    }
    String authority = parsed.getRawAuthority();
    if (authority == null || parsed.getScheme() == null || hasStrayAtSign(parsed)) {
      return redactMalformed(url);
    }
    return parsed.getScheme()
        + "://"
        + authority.replaceFirst(".*@", BridgeDocument.HIDDEN + "@")
        + parsed.getRawPath()
        + (parsed.getRawQuery() == null ? "" : "?" + redactQuery(parsed.getRawQuery()));
  }

  /** A password with an unescaped slash, question mark or hash ends the authority early. */
  private static boolean hasStrayAtSign(URI url) {
    return url.getHost() == null && url.toString().contains("@");
  }

  private static String redactMalformed(String url) {
    return url.matches("(?s).*[@?#].*") ? BridgeDocument.HIDDEN : url;
  }

  private static String redactQuery(String query) {
    return Arrays.stream(query.split("&", -1))
        .map(parameter -> parameter.substring(0, parameter.indexOf('=') + 1))
        .map(name -> name + BridgeDocument.HIDDEN)
        .collect(Collectors.joining("&"));
  }
}
