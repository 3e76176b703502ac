package io.starling.agents.offer;

import io.starling.documents.expression.EncodedJson;
import io.starling.documents.json.Json;
import io.starling.kit.description.Description;
import io.starling.router.port.CallOutcome;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts WAMP values to MCP content. */
final class Contents {

  /** Longer strings are returned as a resource, so that an agent can choose not to read them. */
  private static final int TEXT_MAX = 64 << 10;

  private static final String BINARY = "application/octet-stream";
  private static final String JSON = "application/json";
  private static final String TEXT = "text/plain";

  private Contents() {}

  /**
   * Returns a payload as one value: the only argument, a list of arguments, an object of keywords,
   * or an object with both.
   */
  static @Nullable Object value(CallOutcome outcome) {
    return Description.value(outcome.args(), outcome.kwargs());
  }

  static Map<String, Object> block(@Nullable Object value, Offer of) {
    String mediaType = of.description.mediaType();
    if (value instanceof byte[] octets) {
      for (String kind : new String[] {"image", "audio"}) {
        if (mediaType != null && mediaType.startsWith(kind + "/")) {
          return Map.of("type", kind, "data", base64(octets), "mimeType", mediaType);
        }
      }
    } else {
      String text = text(value);
      if (text.length() <= TEXT_MAX) {
        return Map.of("type", "text", "text", text);
      }
    }
    return Map.of("type", "resource", "resource", resource(value, of, "result:" + of.uri));
  }

  static Map<String, Object> resource(@Nullable Object value, Offer of, String uri) {
    String mediaType = of.description.mediaType();
    Map<String, Object> resource = new LinkedHashMap<>();
    resource.put("uri", uri);
    if (value instanceof byte[] octets) {
      resource.put("mimeType", mediaType == null ? BINARY : mediaType);
      resource.put("blob", base64(octets));
    } else {
      String usual = value instanceof String ? TEXT : JSON;
      resource.put("mimeType", mediaType == null ? usual : mediaType);
      resource.put("text", text(value));
    }
    return resource;
  }

  static String text(@Nullable Object value) {
    return switch (value) {
      case String text -> text;
      case EncodedJson json -> json.text();
      case null, default -> Json.write(value);
    };
  }

  private static String base64(byte[] octets) {
    return Base64.getEncoder().encodeToString(octets);
  }
}
