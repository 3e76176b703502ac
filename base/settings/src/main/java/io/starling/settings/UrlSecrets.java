package io.starling.settings;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Redacts the password and the secret query parameters of URLs that are shown or quoted. */
public final class UrlSecrets {

  /** Anything in front of the host: a name with a password, or a token alone. */
  private static final Pattern USER = Pattern.compile("(?<=:/{1,3})[^/?#\\s]*(?=@)");

  /** A password with a slash, which ends the host, unless it is a port. */
  private static final Pattern SLASHED =
      Pattern.compile("(?<=:/{1,3})[^/?#\\s:@]*:(?!\\d+(?:[/?#\\s'\"]|$))[^\\s@]*(?=@)");

  private static final Pattern PARAMETER =
      Pattern.compile(
          "(?i)(?<=[?&;#])([\\w.%-]*(?:auth|credentials?|key|pass|passw(?:or)?d|pwd|secret|sig"
              + "|signature|token)=)(?!\\(hidden\\))[^&#\\s]*?(?=['\"),;\\]}]*(?:[&#\\s]|$))");

  private static final Pattern QUERY = Pattern.compile("(?<=\\?)\\S+");

  /** A parameter of a query, with its name if it has one. */
  private static final Pattern ANY_PARAMETER = Pattern.compile("(?=[^&])([^&=]*=)?[^&]*");

  private UrlSecrets() {}

  /** Redacts all URLs in a string. */
  public static String hiddenIn(String text) {
    if (text.indexOf(":/") < 0) {
      return text;
    }
    String named = USER.matcher(text).replaceAll(UrlSecrets::nameOnly);
    named = SLASHED.matcher(named).replaceAll(UrlSecrets::nameOnly);
    return PARAMETER.matcher(named).replaceAll("$1(hidden)");
  }

  /** Like {@link #hiddenIn}, but hides every value of a query, whatever its name. */
  public static String hiddenWithQueriesIn(String text) {
    return text.contains(":/")
        ? QUERY.matcher(hiddenIn(text)).replaceAll(UrlSecrets::parameterNames)
        : text;
  }

  private static String parameterNames(MatchResult query) {
    return Matcher.quoteReplacement(ANY_PARAMETER.matcher(query.group()).replaceAll("$1(hidden)"));
  }

  private static String nameOnly(MatchResult user) {
    int colon = user.group().indexOf(':');
    return Matcher.quoteReplacement(user.group().substring(0, colon + 1) + Secret.of(""));
  }
}
