/**
 * Signed tokens (RFC 7519): the realms' signing keys, and the verification of any issuer's tokens.
 *
 * <p>Start here: {@link io.starling.security.token.RealmKeys} and {@link
 * io.starling.security.token.TokenVerifier}.
 *
 * <p>Threads: safe for all. Verifying a signature takes a millisecond: not on event loops.
 */
@NullMarked
package io.starling.security.token;

import org.jspecify.annotations.NullMarked;
