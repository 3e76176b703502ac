/**
 * The log: numbered records in segments, checkpoints, and a superblock, on a disk. It handles
 * bytes, not entries.
 *
 * <p>The store replays its {@link io.starling.store.log.Log} into memory. A {@link
 * io.starling.store.log.Journal} has the same format, but is read directly from disk, from any
 * position.
 *
 * <p>Start here: {@link io.starling.store.log.Journal} to use one, {@link
 * io.starling.store.log.Log} and {@link io.starling.store.log.Frame} for the file format.
 *
 * <p>Threads: one at a time. Other threads may concurrently write a {@link
 * io.starling.store.log.CheckpointFile} or read a journal.
 */
@NullMarked
package io.starling.store.log;

import org.jspecify.annotations.NullMarked;
