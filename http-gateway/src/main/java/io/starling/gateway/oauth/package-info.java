/**
 * The OAuth 2 tokens (RFC 6749) that realms issue. Independent of HTTP.
 *
 * <p>Start here: {@link io.starling.gateway.oauth.TokenIssuer}.
 *
 * <p>Threads: safe for all; issuing and revoking wait for the store.
 */
@NullMarked
package io.starling.gateway.oauth;

import org.jspecify.annotations.NullMarked;
