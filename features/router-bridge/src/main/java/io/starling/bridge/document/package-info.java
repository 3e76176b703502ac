/**
 * Bridge documents: their keys, their checks and their stored form.
 *
 * <p>Start here: {@link io.starling.bridge.document.BridgeKind}.
 */
@NullMarked
package io.starling.bridge.document;

import org.jspecify.annotations.NullMarked;
