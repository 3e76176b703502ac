/**
 * Backups of what a node keeps: files that are made while it runs.
 *
 * <p>Start here: {@link io.starling.administration.backup.Backup}.
 */
@NullMarked
package io.starling.administration.backup;

import org.jspecify.annotations.NullMarked;
