package io.starling.security.authentication;

import io.starling.security.oauth.Issuers;
import io.starling.security.oauth.RevokedTokens;
import io.starling.security.ticket.Tickets;

/**
 * What logins work with besides the directory.
 *
 * @param recordUpgrade takes better stored forms of passwords
 * @param tickets what clients may log in with as well
 * @param issuers where the keys of others come from, whose tokens realms trust
 * @param revoked access tokens that have ended early
 */
public record LoginServices(
    RecordUpgrade recordUpgrade, Tickets tickets, Issuers issuers, RevokedTokens revoked) {}
