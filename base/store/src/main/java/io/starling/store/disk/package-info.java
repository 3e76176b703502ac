/**
 * The port through which the store does all file I/O, and its implementation for real files. Tests
 * substitute a disk that simulates power cuts.
 *
 * <p>Start here: {@link io.starling.store.disk.Disk}, {@link io.starling.store.disk.FileDisk}.
 *
 * <p>Threads: see {@link io.starling.store.disk.Disk}.
 */
@NullMarked
package io.starling.store.disk;

import org.jspecify.annotations.NullMarked;
