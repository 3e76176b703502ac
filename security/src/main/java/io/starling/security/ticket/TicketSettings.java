package io.starling.security.ticket;

import io.starling.security.model.AuthMethod;
import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import io.starling.settings.Schema;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The section {@code security.ticket}.
 *
 * @param authmethods null for all but anonymous and oauth2
 */
public record TicketSettings(
    @Key(fallback = "30d", min = "1s", max = "3650d", doc = "Default lifetime of a ticket.")
        Duration expiryTime,
    @Key(
            fallback = "30d",
            min = "1s",
            max = "3650d",
            doc =
                "Maximum lifetime that a request can ask for. Rotated signing keys stay valid"
                    + " for this long, so do not reduce it while longer-lived tickets exist.")
        Duration maxExpiryTime,
    @Key(
            unset = "all except anonymous and oauth2",
            doc =
                "Login methods whose sessions can issue tickets, if the user has the"
                    + " necessary grant.")
        @Nullable List<String> authmethods,
    @Key(
            fallback = "100",
            min = "1",
            max = "10000",
            doc =
                "Maximum number of tickets per user. At the limit, a new ticket replaces"
                    + " the one that expires first.")
        int perUser) {

  public static final TicketSettings DEFAULT = Schema.defaults(TicketSettings.class);

  public TicketSettings {
    authmethods = authmethods == null ? null : List.copyOf(authmethods);
    if (authmethods != null) {
      for (int i = 0; i < authmethods.size(); i++) {
        AuthMethod method = AuthMethod.of(authmethods.get(i));
        if (method == null || method == AuthMethod.ANONYMOUS) {
          throw ConfigException.of(
              "authmethods[" + i + "]",
              "sessions that log in with '"
                  + authmethods.get(i)
                  + "' can never issue tickets; remove this method from the list");
        }
      }
    }
    if (expiryTime.compareTo(maxExpiryTime) > 0) {
      throw ConfigException.of("expiry-time", "is longer than max-expiry-time");
    }
  }

  /** Returns whether sessions of a login method may issue tickets. */
  public boolean allows(AuthMethod method) {
    return authmethods == null
        ? method != AuthMethod.ANONYMOUS && method != AuthMethod.OAUTH2
        : authmethods.stream().anyMatch(name -> AuthMethod.of(name) == method);
  }
}
