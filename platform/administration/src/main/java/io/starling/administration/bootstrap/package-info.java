/**
 * A node's initial state: the realms that its configuration declares, and the first administrator's
 * login.
 *
 * <p>Start here: {@link io.starling.administration.bootstrap.DeclaredRealms}, {@link
 * io.starling.administration.bootstrap.Bootstrap}.
 */
@NullMarked
package io.starling.administration.bootstrap;

import org.jspecify.annotations.NullMarked;
