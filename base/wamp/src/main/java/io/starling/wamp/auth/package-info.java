/**
 * The authentication cryptography that clients and routers share, and hashes and random bytes for
 * other modules.
 *
 * <p>Start here: {@link io.starling.wamp.auth.Scram}, {@link io.starling.wamp.auth.Cra}, {@link
 * io.starling.wamp.auth.ChannelBinding}.
 *
 * <p>Threads: everything here is immutable or static.
 */
@NullMarked
package io.starling.wamp.auth;

import org.jspecify.annotations.NullMarked;
