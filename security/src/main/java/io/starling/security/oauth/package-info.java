/**
 * OAuth 2 access tokens: their verification and revocation, and the issuers' keys.
 *
 * <p>Start here: {@link io.starling.security.oauth.Issuers}.
 *
 * <p>Threads: safe for all. Keys are fetched on the calling thread, which must not be an event
 * loop.
 */
@NullMarked
package io.starling.security.oauth;

import org.jspecify.annotations.NullMarked;
