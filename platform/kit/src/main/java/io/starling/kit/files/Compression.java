package io.starling.kit.files;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decides whether a file is sent with gzip (RFC 9110, section 12.5.3). */
public final class Compression {

  /** A smaller file fits in one packet. */
  private static final long SIZE_MIN = 1 << 10;

  /** A larger file would not stay in the cache of {@link GzipEncoder}. */
  private static final long SIZE_MAX = 8 << 20;

  private static final Pattern TYPES = Pattern.compile("text/.*|.*[/+](json|xml|wasm)");
  private static final Pattern CODING =
      Pattern.compile("(gzip|identity|\\*)(?:\\s*;\\s*q=([01](?:\\.[0-9]*)?))?");

  private Compression() {}

  /**
   * Returns whether to compress a file. Ranges always refer to the uncompressed file.
   *
   * @param response has the file's {@code Content-Type}, and gets {@code Vary} if the decision
   *     depends on the request
   */
  public static boolean negotiate(HttpHeaders request, HttpHeaders response, long size) {
    String type = response.get(HttpHeaderNames.CONTENT_TYPE, "");
    if (size < SIZE_MIN || size > SIZE_MAX || !TYPES.matcher(type).matches()) {
      return false;
    }
    response.add(HttpHeaderNames.VARY, HttpHeaderNames.ACCEPT_ENCODING);
    return !request.contains(HttpHeaderNames.RANGE)
        && prefersGzip(String.join(",", request.getAll(HttpHeaderNames.ACCEPT_ENCODING)));
  }

  private static boolean prefersGzip(String accepted) {
    Map<String, Double> weights = new HashMap<>();
    for (String item : accepted.toLowerCase(Locale.ROOT).split(",", -1)) {
      Matcher coding = CODING.matcher(item.strip());
      if (coding.matches()) {
        String weight = coding.group(2);
        weights.put(coding.group(1), weight == null ? 1 : Double.parseDouble(weight));
      }
    }
    double others = weights.getOrDefault("*", 0.0);
    double gzip = weights.getOrDefault("gzip", others);
    return gzip > 0 && gzip >= weights.getOrDefault("identity", others);
  }
}
