/**
 * Streams the durable and retained events of a whole cluster into a backup. Events keep their
 * sequences and numbers, so saved positions stay valid after a restore.
 *
 * <p>Start here: {@link io.starling.events.backup.EventBackup}, {@link
 * io.starling.events.backup.Chunk}.
 */
@NullMarked
package io.starling.events.backup;

import org.jspecify.annotations.NullMarked;
