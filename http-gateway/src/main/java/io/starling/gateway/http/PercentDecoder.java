package io.starling.gateway.http;

import io.netty.handler.codec.http.QueryStringDecoder;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Decodes parts of URLs, and forms. What is not UTF-8 is refused, as in JSON: it would be replaced
 * by question marks, and two names could become one.
 *
 * <p>Encoded texts have one character for each octet, as Netty reads them.
 */
final class PercentDecoder {

  private static final int ASCII_END = 0x80;

  private PercentDecoder() {}

  /**
   * Returns a segment of a path.
   *
   * @throws IllegalArgumentException when an escape is malformed, or it is not UTF-8
   */
  static String segment(String encoded) {
    return text(
        encoded.indexOf('%') < 0
            ? encoded
            : URLDecoder.decode(encoded.replace("+", "%2B"), StandardCharsets.ISO_8859_1));
  }

  /**
   * Reads the parameters of a query, or the fields of a form, with all of their values.
   *
   * @throws IllegalArgumentException when an escape is malformed, or they are not UTF-8
   */
  static Map<String, List<String>> parameters(String encoded) {
    Map<String, List<String>> parameters = new LinkedHashMap<>();
    new QueryStringDecoder(encoded, StandardCharsets.ISO_8859_1, false, Integer.MAX_VALUE)
        .parameters()
        .forEach(
            (name, values) ->
                parameters.put(text(name), values.stream().map(PercentDecoder::text).toList()));
    return parameters;
  }

  private static String text(String octets) {
    if (octets.chars().allMatch(octet -> octet < ASCII_END)) {
      return octets;
    }
    try {
      return StandardCharsets.UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(octets.getBytes(StandardCharsets.ISO_8859_1)))
          .toString();
    } catch (CharacterCodingException malformed) {
      throw new IllegalArgumentException("is not UTF-8", malformed);
    }
  }
}
