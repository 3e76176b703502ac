package io.starling.security.authentication;

import io.starling.security.oauth.Issuers;
import io.starling.security.oauth.RevokedTokens;
import io.starling.security.ticket.Tickets;

/**
 * The dependencies of logins, other than the directory.
 *
 * @param recordUpgrade stores upgraded password records
 * @param tickets verifies login tickets
 * @param issuers supplies the keys of trusted token issuers
 * @param revoked the revoked access tokens
 */
public record LoginServices(
    RecordUpgrade recordUpgrade, Tickets tickets, Issuers issuers, RevokedTokens revoked) {}
