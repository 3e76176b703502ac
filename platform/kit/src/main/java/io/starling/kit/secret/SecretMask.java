package io.starling.kit.secret;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.documents.expression.BoundedWriter;
import io.starling.documents.json.Json;
import io.starling.settings.Secret;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Removes secrets from what a partner sends back, such as an error that quotes the request.
 *
 * <p>A secret is replaced where it appears as it is, percent-encoded, JSON-escaped, in Base64 or in
 * hexadecimal. Escaping has too many variants to list, so the mask also undoes up to two layers of
 * it, and one more inside Base64. If that uncovers a secret, the whole string is replaced.
 *
 * <p>A gap in words that the reader knows would reveal the secret that fills it. So keep your own
 * sentences out of the mask, and pass the names that a partner quotes to {@link #sparing}.
 *
 * <p>This stops accidents. A partner that knows a secret can always disclose it on purpose.
 */
public final class SecretMask {

  private static final String HIDDEN = Secret.of("").toString();

  /** A shorter secret, or its encoding, would appear in unrelated data by chance. */
  static final int DISTINCTIVE_LENGTH = 8;

  /** Appears in our URIs, commands and default names. */
  private static final String OWN_NAME = "starling";

  /** Hides nothing. */
  public static final SecretMask NONE = new SecretMask(List.of());

  private static final int LAYERS = 2;
  private static final Pattern NUMBER = Pattern.compile("[-.E0-9]+");
  private static final List<Escaping> ESCAPINGS = List.of(Escaping.values());

  /** Longest first, so that a secret which contains another one is replaced as a whole. */
  private final List<String> spellings;

  private final List<String> secrets;
  private final int shortest;

  private SecretMask(List<String> secrets) {
    this.secrets = secrets;
    this.spellings =
        secrets.stream()
            .flatMap(SecretMask::spellings)
            .filter(spelling -> !spelling.isEmpty())
            .distinct()
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList();
    this.shortest = spellings.isEmpty() ? Integer.MAX_VALUE : spellings.getLast().length();
  }

  /** Returns a mask for errors and logs, which hides secrets of any length. */
  public static SecretMask of(Collection<Secret> secrets) {
    return new SecretMask(
        secrets.stream()
            .flatMap(Secret::withFormer)
            .flatMap(SecretMask::withCredential)
            .map(Secret::reveal)
            .filter(it -> !it.isEmpty() && !it.equalsIgnoreCase(OWN_NAME))
            .distinct()
            .toList());
  }

  /** A secret can be a whole header, such as {@code Bearer TOKEN}, whose token is quoted alone. */
  private static Stream<Secret> withCredential(Secret secret) {
    return Stream.concat(
        Stream.of(secret), Harmless.credentialIn("authorization", secret.reveal()).stream());
  }

  /** Returns a mask for results. It ignores short secrets, because it would damage other data. */
  public static SecretMask forData(Collection<Secret> secrets) {
    return of(
        secrets.stream()
            .flatMap(Secret::withFormer)
            .filter(it -> it.reveal().length() >= DISTINCTIVE_LENGTH)
            .toList());
  }

  /** Returns a mask without the secrets that are part of some known words, such as a user name. */
  public SecretMask sparing(String... known) {
    return new SecretMask(
        secrets.stream()
            .filter(secret -> Stream.of(known).noneMatch(words -> words.contains(secret)))
            .toList());
  }

  private static Stream<String> spellings(String secret) {
    String json = Json.write(secret);
    String escaped = json.substring(1, json.length() - 1);
    List<String> texts =
        List.of(
            secret,
            escaped,
            escaped.replace("/", "\\/"),
            new BoundedWriter(_ -> {}).percentEncoded(secret).toText(),
            URLEncoder.encode(secret, UTF_8));
    byte[] bytes = secret.getBytes(UTF_8);
    Stream<String> encodings =
        Stream.concat(
            texts.stream().distinct().flatMap(text -> base64(text.getBytes(UTF_8))),
            Stream.of(
                HexFormat.of().formatHex(bytes),
                HexFormat.of().withUpperCase().formatHex(bytes),
                secret.replace(' ', '+'),
                new String(bytes, ISO_8859_1),
                new String(bytes, ISO_8859_1).replace(' ', '+')));
    return Stream.concat(texts.stream(), encodings.filter(it -> it.length() >= DISTINCTIVE_LENGTH));
  }

  /**
   * Base64 encodes groups of three bytes, so a secret inside a longer string has three encodings.
   * Each is cut to the characters that do not depend on the neighbouring bytes.
   */
  private static Stream<String> base64(byte[] bytes) {
    Stream<String> embedded =
        IntStream.range(0, 3)
            .mapToObj(
                offset -> {
                  byte[] shifted = new byte[offset + bytes.length];
                  System.arraycopy(bytes, 0, shifted, offset, bytes.length);
                  int end = shifted.length * 4 / 3;
                  int start = Math.min(end, Math.ceilDiv(offset * 4, 3));
                  return Base64.getEncoder().encodeToString(shifted).substring(start, end);
                });
    return Stream.concat(Stream.of(Base64.getEncoder().encodeToString(bytes)), embedded)
        .flatMap(standard -> Stream.of(standard, standard.replace('+', '-').replace('/', '_')));
  }

  /** Returns whether a string of this length is long enough for {@link #hide} to change it. */
  public boolean mayHideIn(int length) {
    return length >= shortest;
  }

  /** Returns whether {@link #hideIn} can replace a number. */
  public boolean mayHideNumbers() {
    return spellings.stream().anyMatch(it -> NUMBER.matcher(it).matches());
  }

  /** Returns a string without the secrets. */
  public String hide(String text) {
    if (!mayHideIn(text.length())) {
      return text;
    }
    String masked = text;
    for (String spelling : spellings) {
      masked = masked.replace(spelling, HIDDEN);
    }
    return hasEscapedSecret(masked, LAYERS, true) ? HIDDEN : masked;
  }

  private boolean hasEscapedSecret(String text, int layers, boolean searchesBase64) {
    if (searchesBase64 && hasEscapedSecret(Base64Text.escapedParts(text), 1, false)) {
      return true;
    }
    for (int i = 0; layers > 0 && i < ESCAPINGS.size(); i++) {
      String plain = ESCAPINGS.get(i).undo(text);
      if (plain.length() < text.length()
          && (containsSecret(plain)
              || hasEscapedSecret(plain, layers - 1, searchesBase64 && layers == LAYERS))) {
        return true;
      }
    }
    return false;
  }

  private boolean containsSecret(String text) {
    return spellings.stream().anyMatch(it -> text.contains(it) && !HIDDEN.contains(it))
        || (text.indexOf(Escaping.UNKNOWN) >= 0
            && secrets.stream().anyMatch(secret -> mayContain(text, secret)));
  }

  /**
   * Searches a text in which {@link Escaping#UNKNOWN} stands for any symbol or non-ASCII letter.
   */
  private static boolean mayContain(String text, String secret) {
    for (int start = 0; start + secret.length() <= text.length(); start++) {
      int matched = 0;
      while (matched < secret.length()
          && mayBe(text.charAt(start + matched), secret.charAt(matched))) {
        matched++;
      }
      if (matched == secret.length()) {
        return true;
      }
    }
    return false;
  }

  private static boolean mayBe(char found, char wanted) {
    return found == wanted
        || (found == Escaping.UNKNOWN && (wanted > '~' || !Character.isLetterOrDigit(wanted)));
  }

  /**
   * Returns a value without the secrets in its strings, numbers, keys and bytes. Only the parts
   * that contain a secret are copied.
   */
  public @Nullable Object hideIn(@Nullable Object value) {
    if (spellings.isEmpty()) {
      return value;
    }
    return switch (value) {
      case String text -> hide(text);
      case Number number when spellings.contains(number.toString()) -> HIDDEN;
      case byte[] bytes -> hideInBytes(bytes);
      case List<?> list -> hideInList(list);
      case Map<?, ?> object -> hideInObject(object);
      case null, default -> value;
    };
  }

  private byte[] hideInBytes(byte[] bytes) {
    String text = new String(bytes, ISO_8859_1);
    String masked = hide(text);
    return masked.equals(text) ? bytes : masked.getBytes(ISO_8859_1);
  }

  private List<?> hideInList(List<?> list) {
    List<@Nullable Object> masked = new ArrayList<>(list.size());
    list.forEach(item -> masked.add(hideIn(item)));
    return masked.equals(list) ? list : masked;
  }

  private Map<?, ?> hideInObject(Map<?, ?> object) {
    Map<String, @Nullable Object> masked = LinkedHashMap.newLinkedHashMap(object.size());
    object.forEach((key, member) -> masked.put(hide(String.valueOf(key)), hideIn(member)));
    return masked.equals(object) ? object : masked;
  }
}
