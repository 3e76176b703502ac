package io.starling.wamp.uri;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Turns any string into exactly one URI component, and back. MQTT topic levels and the values of
 * placeholders in grants are escaped this way.
 *
 * <p>Characters that URIs forbid, and {@code . % / +}, are percent-encoded. The empty string
 * becomes {@code %}. A name that could lead into the router's namespaces has its first letter
 * encoded.
 */
public final class UriEscapes {

  private static final char ESCAPE = '%';
  private static final String EMPTY = "%";
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  /** The router also reserves {@code com.bondy} and {@code com.leapsight.bondy}. */
  private static final int LAST_RESERVED_INDEX = 2;

  private UriEscapes() {}

  /**
   * Returns the component for a string.
   *
   * @param index the position of the component in its URI, from 0
   */
  public static String escape(String text, int index) {
    if (text.isEmpty()) {
      return EMPTY;
    }
    boolean isReserved =
        index == 0
            ? TopicFilters.ROUTER_NAMESPACES.contains(text)
            : index <= LAST_RESERVED_INDEX && text.equals("bondy");
    StringBuilder escaped = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if ((isReserved && i == 0) || ".%/+".indexOf(c) >= 0 || UriRules.isForbidden(c)) {
        for (byte octet : String.valueOf(c).getBytes(UTF_8)) {
          escaped.append(ESCAPE).append(HEX.toHexDigits(octet));
        }
      } else {
        escaped.append(c);
      }
    }
    return escaped.toString();
  }

  /** Returns the string that {@link #escape} turns into a component, or null if there is none. */
  public static @Nullable String unescape(String component, int index) {
    String text = component.equals(EMPTY) ? "" : decode(component);
    return escape(text, index).equals(component) ? text : null;
  }

  private static String decode(String component) {
    if (component.indexOf(ESCAPE) < 0) {
      return component;
    }
    byte[] bytes = component.getBytes(UTF_8);
    ByteArrayOutputStream decoded = new ByteArrayOutputStream(bytes.length);
    int i = 0;
    while (i < bytes.length) {
      if (bytes[i] == ESCAPE
          && i + 2 < bytes.length
          && HexFormat.isHexDigit(bytes[i + 1])
          && HexFormat.isHexDigit(bytes[i + 2])) {
        decoded.write(
            HexFormat.fromHexDigit(bytes[i + 1]) << 4 | HexFormat.fromHexDigit(bytes[i + 2]));
        i += 3;
      } else {
        decoded.write(bytes[i++]);
      }
    }
    return decoded.toString(UTF_8);
  }

  /** Returns the length of a URI in which each escaped byte counts as one character. */
  public static int unescapedLength(Uri uri) {
    return decode(uri.text()).length();
  }
}
