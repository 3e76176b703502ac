/**
 * The authentication methods, and which of them a realm's sources admit.
 *
 * <p>Start here: {@link io.starling.security.authentication.RealmAuthenticator}, then any {@code
 * ...Method}.
 *
 * <p>Threads: attempts begin on event loops and never block them. Slow work runs in a {@code
 * LoginPool}.
 */
@NullMarked
package io.starling.security.authentication;

import org.jspecify.annotations.NullMarked;
