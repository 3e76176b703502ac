package io.starling.cli.operations;

import io.starling.documents.json.Json;
import io.starling.settings.VisibleText;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Formats traced messages, lost messages and refused logins as lines. */
final class Passages {

  private Passages() {}

  /** Formats a message's type, URI, sender, receiver and outcome. */
  static String line(Map<?, ?> passage) {
    if (passage.containsKey("unreachable")) {
      return Instant.ofEpochMilli(number(passage.get("time"))) + " " + text(passage, "text");
    }
    String begin = timeAndNode(passage);
    if (passage.containsKey("left_out")) {
      return begin + " " + passage.get("left_out") + " more messages";
    }
    return String.join(
        " ",
        begin,
        text(passage, "realm"),
        text(passage, "type"),
        text(passage, "uri"),
        "from",
        text(passage, "from"),
        "to",
        text(passage, "to") + ":",
        outcome(passage) + payload(passage));
  }

  private static String outcome(Map<?, ?> passage) {
    if (passage.containsKey("error")) {
      boolean isFromCallee = "received".equals(passage.get("step"));
      return (isFromCallee ? "returned " : "failed with ") + text(passage, "error");
    }
    return text(passage, passage.containsKey("cause") ? "text" : "outcome");
  }

  /** Formats a refused login's user, address, method and reason. */
  static String refusedLogin(Map<?, ?> login) {
    return String.join(
        " ",
        timeAndNode(login),
        text(login, "realm"),
        text(login, "authid"),
        "from",
        text(login, "address"),
        "by",
        text(login, "method") + ":",
        text(login, "text"));
  }

  private static String timeAndNode(Map<?, ?> entry) {
    return Instant.ofEpochMilli(number(entry.get("time"))) + " " + text(entry, "node");
  }

  /** Returns the arguments or their size, if payloads were requested. */
  private static String payload(Map<?, ?> passage) {
    if (passage.containsKey("bytes")) {
      return " " + passage.get("bytes") + " bytes";
    }
    return passage.containsKey("args")
        ? VisibleText.line(
            " " + Json.write(passage.get("args")) + " " + Json.write(passage.get("kwargs")))
        : "";
  }

  private static long number(@Nullable Object value) {
    return value instanceof Number number ? number.longValue() : 0;
  }

  /** Escapes the value, so that a name or URI from a client cannot forge a line. */
  private static String text(Map<?, ?> passage, String key) {
    Object value = passage.get(key);
    return value == null ? "-" : VisibleText.line(String.valueOf(value));
  }
}
