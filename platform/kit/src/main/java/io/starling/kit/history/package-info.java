/**
 * For features that forward the events of a durable history from a saved position.
 *
 * <p>Start here: {@link io.starling.kit.history.Backlog}.
 */
@NullMarked
package io.starling.kit.history;

import org.jspecify.annotations.NullMarked;
