/**
 * The log: numbered records in segments, checkpoints, and a superblock, on a disk. It knows bytes,
 * not entries.
 *
 * <p>The store replays its {@link io.starling.store.log.Log} into memory. A {@link
 * io.starling.store.log.Journal} is the same on disk, but is read where it lies, from any place.
 *
 * <p>Start here: {@link io.starling.store.log.Journal} to use one, {@link
 * io.starling.store.log.Log} and {@link io.starling.store.log.Frame} for what is on disk.
 *
 * <p>Threads: one at a time, but for a {@link io.starling.store.log.CheckpointFile}, which another
 * thread may write meanwhile, and for the readers of a journal.
 */
@NullMarked
package io.starling.store.log;

import org.jspecify.annotations.NullMarked;
