/**
 * Connects tasks to a node: its procedures, links, threads and files.
 *
 * <p>Start here: {@link io.starling.tasks.TaskProvider}.
 *
 * <p>Threads: safe for all, unless a class says otherwise.
 */
@NullMarked
package io.starling.tasks;

import org.jspecify.annotations.NullMarked;
