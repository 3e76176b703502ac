/**
 * Stores a realm's tasks in the kit's replicated log.
 *
 * <p>Start here: {@link io.starling.tasks.log.TaskLog}.
 *
 * <p>Threads: confined to the realm's thread, unless a class or method says otherwise.
 */
@NullMarked
package io.starling.tasks.log;

import org.jspecify.annotations.NullMarked;
