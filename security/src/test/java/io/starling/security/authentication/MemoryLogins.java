package io.starling.security.authentication;

import io.starling.security.directory.SecurityDirectory;
import io.starling.security.oauth.Issuers;
import io.starling.security.oauth.RevokedTokens;
import io.starling.security.ticket.TicketSettings;
import io.starling.security.ticket.Tickets;
import io.starling.security.token.MemorySecrets;
import io.starling.security.token.RealmKeys;
import io.starling.security.token.TokenVerifier;
import java.time.Clock;
import java.time.Duration;

/** Login services that keep their state in {@link MemorySecrets}. */
public final class MemoryLogins {

  private MemoryLogins() {}

  /** Returns tickets with the default settings. */
  public static Tickets tickets(SecurityDirectory directory, Clock clock) {
    MemorySecrets secrets = new MemorySecrets(directory);
    return new Tickets(
        directory,
        new RealmKeys(secrets, TicketSettings.DEFAULT.maxExpiryTime(), clock),
        new TokenVerifier(clock, Duration.ofSeconds(30)),
        TicketSettings.DEFAULT,
        secrets,
        clock);
  }

  /** Returns services without revoked access tokens. */
  public static LoginServices services(RecordUpgrade upgrade, Tickets tickets, Issuers issuers) {
    MemorySecrets secrets = new MemorySecrets(new SecurityDirectory());
    return new LoginServices(
        upgrade, tickets, issuers, new RevokedTokens(secrets, Clock.systemUTC()));
  }
}
