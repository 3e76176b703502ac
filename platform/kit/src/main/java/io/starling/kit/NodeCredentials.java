package io.starling.kit;

import io.starling.kit.http.CurrentSettings;
import io.starling.kit.secret.NamedSecrets;
import io.starling.security.authentication.LoginSecret;
import io.starling.security.oauth.OAuthSettings;
import io.starling.security.oauth.RevokedTokens;
import io.starling.security.ticket.Tickets;

/**
 * The secrets with which features issue and verify credentials.
 *
 * @param loginSecret is the same on all nodes of a cluster
 * @param issuerSettings the section {@code security.oauth2}
 * @param namedSecrets the secrets that the configuration defines for documents
 * @param current the settings that are in effect after reloads and rotations
 */
public record NodeCredentials(
    LoginSecret loginSecret,
    Tickets tickets,
    RevokedTokens revokedTokens,
    OAuthSettings issuerSettings,
    NamedSecrets namedSecrets,
    CurrentSettings current) {}
