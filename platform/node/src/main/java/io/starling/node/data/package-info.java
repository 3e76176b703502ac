/**
 * A node's part in the lifecycle of stored data.
 *
 * <p>Start here: {@link io.starling.node.data.Readiness}.
 */
@NullMarked
package io.starling.node.data;

import org.jspecify.annotations.NullMarked;
