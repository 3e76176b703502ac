package io.starling.node.config;

import io.starling.settings.Key;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The section {@code dynamic_authorizer} of a realm: a procedure of a client that decides what
 * sessions may do.
 *
 * @param procedure null when there is none
 * @param realm null for the realm itself
 */
public record DynamicAuthorizerSettings(
    @Key(
            unset = "none",
            doc =
                "Procedure that acts as the [dynamic"
                    + " authorizer](rights.md#dynamic-authorization) for requests"
                    + " that are neither granted nor denied.")
        @Nullable String procedure,
    @Key(unset = "the realm itself", doc = "Realm in which the procedure is registered.")
        @Nullable String realm,
    @Key(
            fallback = "5s",
            min = "1ms",
            max = "1m",
            doc = "Timeout for the procedure, after which the request is refused.")
        Duration timeout) {

  /** Returns the document, or null when there is no procedure. */
  @Nullable Map<String, Object> document() {
    if (procedure == null) {
      return null;
    }
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("procedure", procedure);
    if (realm != null) {
      document.put("realm", realm);
    }
    document.put("timeout", timeout.toMillis());
    return document;
  }
}
