package io.starling.kit.unruly;

import java.util.Locale;
import java.util.Map;

/**
 * A request.
 *
 * @param target path and query
 * @param headers by their names in lower case
 * @param body empty as long as it has not been read
 */
public record Asked(String method, String target, Map<String, String> headers, String body) {

  /** Returns a header; empty when it is not there. */
  public String header(String name) {
    return headers.getOrDefault(name.toLowerCase(Locale.ROOT), "");
  }

  int bodyLength() {
    if (headers.containsKey("transfer-encoding")) {
      throw new IllegalStateException("requests need a Content-Length here");
    }
    return headers.containsKey("content-length") ? Integer.parseInt(header("content-length")) : 0;
  }
}
