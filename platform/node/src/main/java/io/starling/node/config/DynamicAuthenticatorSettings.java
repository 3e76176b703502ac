package io.starling.node.config;

import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The section {@code dynamic_authenticator} of a realm: a procedure of a client that decides who
 * logs in.
 *
 * @param procedure null when there is none
 * @param realm null for the realm itself
 */
public record DynamicAuthenticatorSettings(
    @Key(
            unset = "none",
            doc =
                "Procedure that acts as the [dynamic"
                    + " authenticator](logins.md#dynamic-authentication).")
        @Nullable String procedure,
    @Key(unset = "the realm itself", doc = "Realm in which the procedure is registered.")
        @Nullable String realm,
    @Key(
            fallback = "[ticket, password]",
            doc = "Login methods that the procedure handles in place of the realm's users.")
        List<String> authmethods,
    @Key(
            fallback = "5s",
            min = "1ms",
            max = "1m",
            doc = "Timeout for the procedure, after which the login fails.")
        Duration timeout) {

  /** Refuses values out of bounds with a {@link ConfigException}. */
  public DynamicAuthenticatorSettings {
    authmethods = List.copyOf(authmethods);
  }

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
    document.put("authmethods", authmethods);
    document.put("timeout", timeout.toMillis());
    return document;
  }
}
