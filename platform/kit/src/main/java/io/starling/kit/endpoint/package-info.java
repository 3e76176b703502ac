/**
 * Parts that the HTTP endpoints of all features share: request bodies that are buffered while the
 * sender logs in, JSON responses, and errors.
 *
 * <p>Threads: everything is safe for all.
 */
@NullMarked
package io.starling.kit.endpoint;

import org.jspecify.annotations.NullMarked;
