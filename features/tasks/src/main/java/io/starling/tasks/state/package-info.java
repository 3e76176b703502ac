/**
 * The entries of a task log, and the table that merges them.
 *
 * <p>Start here: {@link io.starling.tasks.state.TaskTable}.
 *
 * <p>Threads: confined to the realm's thread, unless a class or method says otherwise.
 */
@NullMarked
package io.starling.tasks.state;

import org.jspecify.annotations.NullMarked;
