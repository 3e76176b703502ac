/**
 * Named secrets. The node's configuration defines them, and documents refer to them as {@code
 * {secret: NAME}}, so that the store, exports and the audit log never contain their values.
 *
 * <p>Start here: {@link io.starling.kit.secret.NamedSecrets}.
 *
 * <p>Threads: all types are immutable.
 */
@NullMarked
package io.starling.kit.secret;

import org.jspecify.annotations.NullMarked;
