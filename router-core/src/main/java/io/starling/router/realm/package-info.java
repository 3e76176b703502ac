/**
 * The parts of a realm that the dealer and broker share: permissions, reserved URIs and ids.
 *
 * <p>Start here: {@link io.starling.router.realm.Permissions}.
 */
@NullMarked
package io.starling.router.realm;

import org.jspecify.annotations.NullMarked;
