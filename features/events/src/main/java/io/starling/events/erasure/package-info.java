/**
 * Erases events from all nodes, for data protection. An erasure is a store entry, so a node that
 * was offline learns of it later. It stays until its realm is deleted, and keeps replication from
 * writing the events again.
 *
 * <p>Start here: {@link io.starling.events.erasure.Eraser}, {@link
 * io.starling.events.erasure.EraseProcedure}.
 */
@NullMarked
package io.starling.events.erasure;

import org.jspecify.annotations.NullMarked;
