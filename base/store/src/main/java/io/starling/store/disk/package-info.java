/**
 * The port to a directory of files, which the store does all its input and output through, and the
 * real files behind it. Tests have a disk that loses power in their place.
 *
 * <p>Start here: {@link io.starling.store.disk.Disk}, {@link io.starling.store.disk.FileDisk}.
 *
 * <p>Threads: see {@link io.starling.store.disk.Disk}.
 */
@NullMarked
package io.starling.store.disk;

import org.jspecify.annotations.NullMarked;
