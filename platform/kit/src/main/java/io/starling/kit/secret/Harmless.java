package io.starling.kit.secret;

import io.starling.settings.Secret;
import io.starling.settings.UrlSecrets;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parts of a document that are known to contain no secret. Everything else in a header or a URL
 * is hidden, because no list of secret names is ever complete.
 */
public final class Harmless {

  private static final String HIDDEN = Secret.of("").toString();

  private static final Pattern HEADER =
      Pattern.compile(
          "(?i)accept(-language|-charset)?|access-control-[a-z-]+|cache-control|vary|user-agent"
              + "|content-(type|language|disposition|security-policy)|strict-transport-security"
              + "|x-content-type-options|x-frame-options|([a-z]+-)*version");

  private static final Pattern CREDENTIAL_NAME =
      Pattern.compile(
          "(?i).*(authorization|cookie|credentials?|passw(or)?d|secret|token"
              + "|(access|api|private|secret|subscription)[-_]?key)");

  private static final Pattern SCHEME = Pattern.compile("(?i)^(?:basic|bearer|token) +");

  /** A path and functions. The arguments of functions can be literals, except for lists of keys. */
  private static final String EXPRESSION =
      "\\{\\{\\s*+[\\w.-]++(?:\\s*+\\|>\\s*+(?:with(?:out)?\\(\\[[\\w\\s,-]*+]\\)|[\\w:]++))*+\\s*+}}";

  private static final Pattern ONE_EXPRESSION = Pattern.compile(EXPRESSION);
  private static final Pattern PLACEHOLDER = Pattern.compile(EXPRESSION + "|\\{[\\w.-]++}");

  /** Any other segment of a URL can be its password, as in the webhooks of chat services. */
  private static final Pattern USUAL_SEGMENT =
      Pattern.compile("|v\\d{1,2}|api|rest|graphql|mcp|ws|wamp|oauth2?|token|(web)?hooks?");

  /** Random characters contain many such pairs, so only these count as words. */
  private static final String SHORT_WORD = "As|At|By|Id|In|Is|Me|Of|On|Or|To|Up";

  private static final Pattern WORDS =
      Pattern.compile(
          "(?:[-_.:~$@]|[A-Z]?[a-z]{2,20}+|"
              + SHORT_WORD
              + "|(?<![A-Za-z\\d])v?\\d{1,4}+(?![A-Za-z\\d]))*+");

  private static final Pattern AFTER_HOST =
      Pattern.compile("(?i)((?:https?|wss?)://[^/?#\\s]*+)([^\\s\"]++)");
  private static final Pattern SEGMENT = Pattern.compile("[^/#\"]++");
  private static final Pattern PARAMETER = Pattern.compile("([^&=\"]*+=)?+([^&\"]++)?+");

  private Harmless() {}

  /** Returns whether a header's value is harmless, whatever it is. */
  public static boolean isHeader(String name) {
    return HEADER.matcher(name).matches();
  }

  /** Returns false if a name, such as {@code api_key}, says that its value is a secret. */
  public static boolean isName(String name) {
    return isHeader(name) || !CREDENTIAL_NAME.matcher(name).matches();
  }

  /**
   * Returns what must be hidden if a service echoes a header with a literal value. That is the
   * value without its scheme, unless the header is harmless or the value would match other text by
   * chance.
   */
  public static Optional<Secret> credentialIn(String header, String value) {
    String credential = SCHEME.matcher(value.strip()).replaceFirst("");
    return isHeader(header) || credential.length() < SecretMask.DISTINCTIVE_LENGTH
        ? Optional.empty()
        : Optional.of(Secret.of(credential));
  }

  /** Returns whether a string is one expression that only passes on other values. */
  public static boolean isExpression(String text) {
    return ONE_EXPRESSION.matcher(text).matches();
  }

  /** Returns whether a part of a path consists of words, and not of random characters. */
  public static boolean isWords(String segment) {
    return WORDS.matcher(segment).matches();
  }

  /** Returns a string whose URLs show their hosts and their usual segments, such as {@code /v1}. */
  public static String urlsIn(String text) {
    return AFTER_HOST
        .matcher(UrlSecrets.hiddenIn(text))
        .replaceAll(
            url ->
                Matcher.quoteReplacement(
                    url.group(1) + target(url.group(2), USUAL_SEGMENT.asMatchPredicate())));
  }

  /** Returns the path of an operation, in which segments that consist of words are shown. */
  public static String path(String path) {
    return target(path, Harmless::isWords);
  }

  private static String target(String target, Predicate<String> isHarmless) {
    String[] parts = target.split("\\?", 2);
    String path =
        SEGMENT.matcher(parts[0]).replaceAll(segment -> shown(segment.group(), isHarmless));
    return parts.length == 1
        ? path
        : path + "?" + PARAMETER.matcher(parts[1]).replaceAll(Harmless::parameter);
  }

  private static String parameter(MatchResult parameter) {
    String name = Objects.requireNonNullElse(parameter.group(1), "");
    String value = Objects.requireNonNullElse(parameter.group(2), "");
    return Matcher.quoteReplacement(name) + shown(value, String::isEmpty);
  }

  private static String shown(String part, Predicate<String> isHarmless) {
    return isHarmless.test(PLACEHOLDER.matcher(part).replaceAll(""))
        ? Matcher.quoteReplacement(part)
        : HIDDEN;
  }
}
