package io.starling.transport.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Decodes queries, forms and path segments as the URL Standard says (sections 1.3 and 5.1). Netty's
 * decoder differs from it for {@code ;}, {@code #}, {@code ?}, empty names and a lone {@code %}.
 *
 * <p>Invalid UTF-8 is refused, as in JSON. The standard replaces it, which loses data and can turn
 * two names into one.
 *
 * <p>A string named {@code octets} has one character for each octet, as Netty reads a request.
 */
public final class UrlEncoded {

  private static final int ASCII_END = 0x80;

  private UrlEncoded() {}

  /**
   * Returns the fields of a form or a query in their order, each with all of its values.
   *
   * @throws IllegalArgumentException if a name or a value is not UTF-8
   */
  public static Map<String, List<String>> fields(byte[] form) {
    return fields(new String(form, ISO_8859_1));
  }

  /** Like {@link #fields(byte[])}, for a request's query. */
  public static Map<String, List<String>> fields(String octets) {
    Map<String, List<String>> fields = new LinkedHashMap<>();
    split(octets)
        .forEach(
            parts ->
                fields
                    .computeIfAbsent(text(parts[0]), _ -> new ArrayList<>(1))
                    .add(parts.length == 2 ? text(parts[1]) : ""));
    return fields;
  }

  /** Returns the names in a configured URL's query, which need not be UTF-8 once it is decoded. */
  public static List<String> names(String query) {
    return split(new String(query.getBytes(UTF_8), ISO_8859_1))
        .map(parts -> new String(percentDecoded(parts[0]).getBytes(ISO_8859_1), UTF_8))
        .toList();
  }

  private static Stream<String[]> split(String octets) {
    return Stream.of(octets.replace('+', ' ').split("&", -1))
        .filter(field -> !field.isEmpty())
        .map(field -> field.split("=", 2));
  }

  /**
   * Decodes one component, such as a path segment.
   *
   * @throws IllegalArgumentException if it is not UTF-8
   */
  public static String text(String octets) {
    String decoded = percentDecoded(octets);
    if (decoded.chars().allMatch(octet -> octet < ASCII_END)) {
      return decoded;
    }
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(decoded.getBytes(ISO_8859_1))).toString();
    } catch (CharacterCodingException malformed) {
      throw new IllegalArgumentException("a name or a value is not UTF-8", malformed);
    }
  }

  /** Replaces each escape with its octet. A {@code %} that starts no escape stands for itself. */
  public static String percentDecoded(String octets) {
    if (octets.indexOf('%') < 0) {
      return octets;
    }
    StringBuilder decoded = new StringBuilder(octets.length());
    int at = 0;
    while (at < octets.length()) {
      if (isEscape(octets, at)) {
        decoded.append((char) HexFormat.fromHexDigits(octets, at + 1, at + 3));
        at += 3;
      } else {
        decoded.append(octets.charAt(at++));
      }
    }
    return decoded.toString();
  }

  private static boolean isEscape(String octets, int at) {
    return octets.charAt(at) == '%'
        && at + 2 < octets.length()
        && HexFormat.isHexDigit(octets.charAt(at + 1))
        && HexFormat.isHexDigit(octets.charAt(at + 2));
  }
}
