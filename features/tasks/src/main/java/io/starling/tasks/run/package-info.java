/**
 * Decides which node runs a realm's tasks, and what happens to each task. The package has no
 * threads, clocks, sockets or files of its own.
 *
 * <p>Start here: {@link io.starling.tasks.run.RealmTasks}.
 *
 * <p>Threads: confined to the realm's thread, unless a class or method says otherwise.
 */
@NullMarked
package io.starling.tasks.run;

import org.jspecify.annotations.NullMarked;
