package io.starling.connectors.document;

import io.starling.documents.expression.Compiler;
import io.starling.kit.document.Reading;
import io.starling.kit.http.Upstream;
import io.starling.kit.secret.Harmless;
import io.starling.settings.ByteSize;
import io.starling.settings.Durations;
import io.starling.settings.Secret;
import io.starling.settings.Suggestion;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An object in a connector document. A missing or invalid value is reported at its line, and a
 * placeholder is returned, so that one pass finds all errors.
 */
public final class Section {

  /** Headers that belong to the connection, or that the connector sets itself. */
  private static final Set<String> RESERVED_HEADERS =
      Set.of(
          "host",
          "connection",
          "content-length",
          "content-type",
          "transfer-encoding",
          "te",
          "trailer",
          "upgrade",
          "expect",
          "keep-alive",
          "proxy-authorization",
          "accept-encoding");

  private static final int TOKEN_MIN = 8;
  private static final Pattern ORIGIN = Pattern.compile("https?://[^/?#]*+");

  /** Stands for a URL that is invalid, or whose secret only a node can read. */
  private static final URI UNKNOWN_URL = URI.create("https://invalid");

  private final @Nullable Object value;
  private final String pointer;
  private final Reading reading;
  private final List<Secret> secrets;
  private final Set<String> known = new LinkedHashSet<>();

  Section(Map<String, @Nullable Object> document, Reading reading) {
    this(document, "", reading, new ArrayList<>());
  }

  private Section(@Nullable Object value, String pointer, Reading reading, List<Secret> secrets) {
    this.value = value;
    this.pointer = pointer;
    this.reading = reading;
    this.secrets = secrets;
  }

  /** Returns whether a document can name this header. */
  public static boolean isHeaderName(String name) {
    return name.matches("[\\w!#$%&'*+.^`|~-]{1,128}")
        && !RESERVED_HEADERS.contains(name.toLowerCase(Locale.ROOT));
  }

  boolean isAbsent() {
    return value == null;
  }

  Map<?, ?> members() {
    if (value instanceof Map<?, ?> map) {
      return map;
    }
    if (value != null) {
      fault("expected an object");
    }
    return Map.of();
  }

  List<String> keys() {
    return members().keySet().stream().map(String::valueOf).toList();
  }

  @Nullable Object get(String key) {
    known.add(key);
    return members().get(key);
  }

  String pointer(String key) {
    return Compiler.pointer(pointer, key);
  }

  void fault(String text) {
    reading.findings().fault(pointer, text);
  }

  void fault(String key, String text) {
    reading.findings().fault(members().containsKey(key) ? pointer(key) : pointer, text);
  }

  void warn(String key, String text) {
    reading.findings().warn(pointer(key), text);
  }

  void ineffective(String key, String text) {
    reading.findings().ineffective(pointer(key), text);
  }

  Section section(String key) {
    return new Section(get(key), pointer(key), reading, secrets);
  }

  /** Returns the objects of a list, which must not be empty. */
  List<Section> sections(String key) {
    if (get(key) instanceof List<?> list
        && !list.isEmpty()
        && list.stream().allMatch(Objects::nonNull)) {
      return IntStream.range(0, list.size())
          .mapToObj(i -> new Section(list.get(i), pointer(key) + "/" + i, reading, secrets))
          .toList();
    }
    fault(key, key + " must be a list with at least one entry");
    return List.of();
  }

  String text(String key) {
    String text = optionalText(key);
    if (get(key) == null) {
      fault(key, key + " is missing");
    }
    return text == null ? "" : text;
  }

  @Nullable String optionalText(String key) {
    Object given = get(key);
    if (given != null && !(given instanceof String)) {
      fault(key, "expected a string");
    }
    return given instanceof String text ? text : null;
  }

  /** Returns a string, or the items of a list of strings. */
  List<String> texts(String key) {
    List<?> items = get(key) instanceof List<?> list ? list : Collections.singletonList(get(key));
    if (items.isEmpty() || !items.stream().allMatch(String.class::isInstance)) {
      fault(key, "expected a string, or a list of strings");
    }
    return items.stream().map(String::valueOf).toList();
  }

  /** Returns one of some words. A null fallback makes the key mandatory. */
  String choice(String key, List<String> words, @Nullable String fallback) {
    Object given = get(key);
    if (given instanceof String word && words.contains(word)) {
      return word;
    }
    if (given != null || fallback == null) {
      fault(key, key + " must be one of " + String.join(", ", words));
    }
    return fallback == null ? "" : fallback;
  }

  boolean flag(String key, boolean fallback) {
    return Boolean.parseBoolean(
        bounded(
            key,
            String.valueOf(fallback),
            "true or false",
            text -> text.matches("true|false") ? text : null));
  }

  int number(String key, int fallback, int min, int max) {
    return bounded(
        key,
        fallback,
        "a number from " + min + " to " + max,
        text -> within(Integer.valueOf(text), min, max));
  }

  Duration duration(String key, Duration fallback) {
    return bounded(
        key,
        fallback,
        "a duration from 10ms to 1h, such as 30s",
        text -> within(Durations.parse(text), Duration.ofMillis(10), Duration.ofHours(1)));
  }

  int size(String key, int fallback) {
    return bounded(
            key,
            (long) fallback,
            "a size from 1KiB to 64MiB",
            text -> within(ByteSize.parse(text).bytes(), 1L << 10, 64L << 20))
        .intValue();
  }

  private static <T extends Comparable<T>> @Nullable T within(T given, T min, T max) {
    return given.compareTo(min) >= 0 && given.compareTo(max) <= 0 ? given : null;
  }

  private <T> T bounded(
      String key, T fallback, String expected, Function<String, @Nullable T> parser) {
    Object given = get(key);
    try {
      T parsed = given == null ? fallback : parser.apply(String.valueOf(given));
      if (parsed != null) {
        return parsed;
      }
    } catch (IllegalArgumentException malformed) {
      // Reported like a value that is out of range.
    }
    fault(key, "expected " + expected);
    return fallback;
  }

  /**
   * Returns an HTTP URL, which is a string or a named secret. The error does not quote it, because
   * it may contain a password.
   */
  URI url(String key) {
    boolean isSecret = get(key) instanceof Map;
    String text = isSecret ? secret(key).reveal() : text(key);
    if (isSecret ? !hasSecrets() : !(get(key) instanceof String)) {
      return UNKNOWN_URL;
    }
    String mistake = mistakeInUrl(text);
    if (mistake != null) {
      fault(key, "expected a URL such as https://api.example.com/v1; " + mistake);
      return UNKNOWN_URL;
    }
    URI url = URI.create(URI.create(text).toASCIIString());
    if (isSecret) {
      addTokensIn(url);
    }
    return url;
  }

  /** Records the parts of a URL that may be tokens. A service can quote one without the rest. */
  void addTokensIn(URI url) {
    Stream.of(Upstream.targetOf(url).split("[/?&=]"))
        .filter(part -> part.length() >= TOKEN_MIN && !Harmless.isWords(part))
        .forEach(part -> secrets.add(Secret.of(part)));
  }

  private static @Nullable String mistakeInUrl(String text) {
    Matcher origin = ORIGIN.matcher(text);
    if (!origin.lookingAt()) {
      return "it must start with http:// or https://";
    }
    if (origin.group().contains("@")) {
      return "put the user and password under 'login', not in the URL";
    }
    if (text.contains("#")) {
      return "remove the part from '#' on, or write %23 for that character";
    }
    try {
      Upstream _ = Upstream.of(origin.group());
    } catch (IllegalArgumentException malformed) {
      return "its host or port is invalid";
    }
    try {
      URI _ = new URI(text);
      return null;
    } catch (URISyntaxException malformed) {
      return "character " + (malformed.getIndex() + 1) + " must be removed or percent-encoded";
    }
  }

  /** Records a credential that the document contains, so that it is hidden in responses too. */
  void addInlineSecret(String value) {
    secrets.add(Secret.of(value));
  }

  String headerName(String key, String name) {
    if (!isHeaderName(name)) {
      fault(
          key,
          name.equalsIgnoreCase("content-type")
              ? "set content_type next to body instead"
              : "is not a header that a connector can set");
    }
    return name;
  }

  /** Resolves a member of the form {@code {secret: NAME}}. */
  Secret secret(String key) {
    if (get(key) == null) {
      fault(key, key + " is missing; write " + key + ": {secret: NAME}");
      return Secret.of("missing");
    }
    return section(key).asSecret();
  }

  Secret asSecret() {
    secrets.add(reading.secret(value, pointer));
    return secrets.getLast();
  }

  /** Returns the secrets that the whole document has used so far. */
  List<Secret> secrets() {
    return List.copyOf(secrets);
  }

  /** Returns whether secrets have their real values, which is only the case on a node. */
  boolean hasSecrets() {
    return reading.secrets() != null && !reading.findings().hasFaults();
  }

  /** Reports the keys that nothing has asked for. */
  void refuseOtherKeys() {
    for (String key : keys()) {
      if (!known.contains(key)) {
        fault(
            key,
            "unknown key; "
                + Suggestion.of(key, known).orElse("allowed here: " + String.join(", ", known)));
      }
    }
  }
}
