/**
 * Password hashing and verification.
 *
 * <p>Start here: {@link io.starling.security.password.Passwords}.
 */
@NullMarked
package io.starling.security.password;

import org.jspecify.annotations.NullMarked;
