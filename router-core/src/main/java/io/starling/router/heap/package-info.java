/**
 * Measures what the node keeps in memory, and charges it to the responsible account.
 *
 * <p>Start here: a {@code Lease} holds a value that {@code HeapSize} has measured and an {@code
 * Account} has paid for.
 */
@NullMarked
package io.starling.router.heap;

import org.jspecify.annotations.NullMarked;
