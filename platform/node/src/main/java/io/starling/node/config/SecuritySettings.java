package io.starling.node.config;

import io.starling.administration.audit.AuditSettings;
import io.starling.security.authentication.AuthenticationSettings;
import io.starling.security.oauth.OAuthSettings;
import io.starling.security.ticket.TicketSettings;
import io.starling.settings.Applies;
import io.starling.settings.Key;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The section {@code security}.
 *
 * @param realmsFile null when there is none
 * @param masterRealm need not be defined: it exists, with a group {@code administrators}
 */
public record SecuritySettings(
    @Key(
            unset = "none",
            applies = Applies.AT_RELOAD,
            doc =
                "JSON or YAML file with additional realms. It is merged with `realms` at each"
                    + " start.")
        @Nullable Path realmsFile,
    @Key(
            fallback = "starling.master",
            doc = "URI of the realm whose administrators can administer all realms.")
        String masterRealm,
    @Key(inline = true, doc = "The audit log.") AuditSettings audit,
    @Key(inline = true, doc = "How logins are checked.") AuthenticationSettings authentication,
    @Key(
            fallback = "30s",
            min = "1s",
            max = "10m",
            doc = "Maximum clock difference allowed between a token issuer and this node.")
        Duration clockLeeway,
    @Key(doc = "Tickets, which users issue for themselves.") TicketSettings ticket,
    @Key(doc = "Tokens from external issuers.") OAuthSettings oauth2) {

  /** Refuses an invalid master realm URI. */
  public SecuritySettings {
    RealmEntry.checkUri("master-realm", masterRealm);
  }
}
