package io.starling.security.authentication;

import io.starling.security.directory.SecurityDirectory;
import io.starling.security.oauth.Issuers;
import io.starling.security.oauth.OAuthSettings;
import io.starling.security.oauth.RevokedTokens;
import io.starling.security.ticket.Tickets;
import io.starling.security.token.MemorySecrets;
import java.time.Clock;

/**
 * What logins work with besides the directory.
 *
 * @param recordUpgrade takes better stored forms of passwords
 * @param tickets what clients may log in with as well
 * @param issuers where the keys of others come from, whose tokens realms trust
 * @param revoked access tokens that have ended early
 */
public record LoginServices(
    RecordUpgrade recordUpgrade, Tickets tickets, Issuers issuers, RevokedTokens revoked) {

  /** Where no access token is ever revoked. */
  public LoginServices(RecordUpgrade recordUpgrade, Tickets tickets, Issuers issuers) {
    this(
        recordUpgrade,
        tickets,
        issuers,
        new RevokedTokens(new MemorySecrets(new SecurityDirectory()), Clock.systemUTC()));
  }

  /** All in memory, gone with the process. */
  public static LoginServices inMemory(SecurityDirectory directory, Clock clock) {
    return new LoginServices(
        directory::restatePasswords,
        Tickets.inMemory(directory, clock),
        new Issuers(OAuthSettings.DEFAULT));
  }
}
