package io.starling.gateway.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.documents.expression.Sizes;
import io.starling.kit.files.MediaTypes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses {@code multipart/form-data} (RFC 7578). Files and nested multipart fields stay binary. Any
 * other field is parsed by its content type, and is a string if it has none.
 */
final class MultipartForm {

  private static final byte[] LINE_END = {'\r', '\n'};
  private static final byte[] HEAD_END = {'\r', '\n', '\r', '\n'};
  private static final byte[] END = {'-', '-'};

  private static final Pattern BOUNDARY = parameter("boundary");
  private static final Pattern NAME = parameter("name");
  private static final Pattern FILE_NAME = parameter("filename\\*?");

  /** Maximum size of a field's headers, in bytes. */
  private static final int HEAD_MAX = 16 << 10;

  /** The memory overhead of a field. */
  private static final long FIELD = Sizes.MEMBER + Sizes.list(1) + Sizes.text(0);

  private final byte[] octets;
  private final byte[] delimiter;
  private final LongConsumer memory;
  private final Map<String, List<@Nullable Object>> fields = new LinkedHashMap<>();

  private MultipartForm(byte[] octets, String boundary, LongConsumer memory) {
    this.octets = octets;
    this.delimiter = ("\r\n--" + boundary).getBytes(ISO_8859_1);
    this.memory = memory;
  }

  /**
   * Reads the fields of a form, with all of their values.
   *
   * @param contentType the header, which names the boundary
   * @throws IllegalArgumentException when it is malformed
   */
  static Map<String, List<@Nullable Object>> read(
      byte[] octets, String contentType, LongConsumer memory) {
    String boundary = parameter(contentType, BOUNDARY);
    if (boundary == null || boundary.isEmpty()) {
      throw new IllegalArgumentException("names no boundary in its content-type");
    }
    MultipartForm form = new MultipartForm(octets, boundary, memory);
    form.read();
    return form.fields;
  }

  private void read() {
    int at = isAt(0, delimiter, LINE_END.length) ? -LINE_END.length : find(delimiter, 0);
    while (!isAt(at + delimiter.length, END, 0)) {
      // A field without headers begins with the empty line.
      int head = find(LINE_END, at + delimiter.length);
      int headEnd = find(HEAD_END, head);
      if (headEnd - head > HEAD_MAX) {
        throw new IllegalArgumentException("has a field whose headers are too long");
      }
      int value = headEnd + HEAD_END.length;
      at = find(delimiter, value);
      add(new String(octets, head, headEnd - head, UTF_8), Arrays.copyOfRange(octets, value, at));
    }
  }

  /** A boundary contains no line break, so this simple search takes linear time. */
  private int find(byte[] wanted, int from) {
    for (int at = from; at <= octets.length - wanted.length; at++) {
      if (octets[at] == wanted[0] && isAt(at, wanted, 0)) {
        return at;
      }
    }
    throw new IllegalArgumentException("ends within a field");
  }

  /** Returns whether {@code wanted}, starting at {@code from}, occurs at an index. */
  private boolean isAt(int place, byte[] wanted, int from) {
    int end = place + wanted.length - from;
    return end <= octets.length && Arrays.equals(octets, place, end, wanted, from, wanted.length);
  }

  private void add(String head, byte[] value) {
    String disposition = header(head, "content-disposition");
    String name = parameter(disposition, NAME);
    if (name == null) {
      throw new IllegalArgumentException("has a field without a name");
    }
    if (!header(head, "content-transfer-encoding").matches("(?i)|7bit|8bit|binary")) {
      throw new IllegalArgumentException("has a field with a content-transfer-encoding");
    }
    memory.accept(FIELD + Sizes.text(name.length()) + value.length);
    String type = header(head, "content-type");
    boolean isBinary =
        parameter(disposition, FILE_NAME) != null
            || MediaTypes.withoutParameters(type).startsWith("multipart/");
    fields
        .computeIfAbsent(name, _ -> new ArrayList<>(1))
        .add(isBinary ? value : Bodies.read(value, type.isEmpty() ? "text/plain" : type, memory));
  }

  private static String header(String head, String name) {
    for (String line : head.split("\r\n", -1)) {
      int colon = line.indexOf(':');
      if (colon > 0 && line.substring(0, colon).strip().toLowerCase(Locale.ROOT).equals(name)) {
        return line.substring(colon + 1).strip();
      }
    }
    return "";
  }

  private static Pattern parameter(String name) {
    return Pattern.compile("(?i);\\s*" + name + "\\s*=\\s*(?:\"((?:\\\\\"|[^\"])*+)\"|([^;\\s]*))");
  }

  /** Returns a header's parameter, and undoes the percent-encoding that browsers apply. */
  private static @Nullable String parameter(String header, Pattern wanted) {
    Matcher found = wanted.matcher(header);
    if (!found.find()) {
      return null;
    }
    return found.group(1) == null
        ? found.group(2)
        : found
            .group(1)
            .replace("\\\"", "\"")
            .replace("%22", "\"")
            .replace("%0D", "\r")
            .replace("%0A", "\n");
  }
}
