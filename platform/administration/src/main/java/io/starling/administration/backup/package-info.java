/**
 * Backups of a node's data, written while the node runs.
 *
 * <p>Start here: {@link io.starling.administration.backup.Backup}.
 */
@NullMarked
package io.starling.administration.backup;

import org.jspecify.annotations.NullMarked;
