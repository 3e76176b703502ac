/**
 * A durable store of small entries.
 *
 * <p>Start here: {@link io.starling.store.Store}, {@link io.starling.store.Transaction}, {@link
 * io.starling.store.View}.
 *
 * <p>Threads: a {@link io.starling.store.Store} is thread-safe, and returns immutable objects.
 * Everything below {@code Core} is confined to the one writer thread.
 */
@NullMarked
package io.starling.store;

import org.jspecify.annotations.NullMarked;
