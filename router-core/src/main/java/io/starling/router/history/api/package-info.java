/**
 * What other modules need to store and read histories: the storage interface, positions, pages and
 * readers.
 *
 * <p>Start here: {@link io.starling.router.history.api.EventHistory} and {@link
 * io.starling.router.history.api.Place}.
 *
 * <p>Threads: as each class says.
 */
@NullMarked
package io.starling.router.history.api;

import org.jspecify.annotations.NullMarked;
