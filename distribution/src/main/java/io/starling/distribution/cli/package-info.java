/**
 * The subcommands that need a complete installation: backups, and the class caches.
 *
 * <p>Start here: {@link io.starling.distribution.cli.AllCommands}.
 */
@NullMarked
package io.starling.distribution.cli;

import org.jspecify.annotations.NullMarked;
