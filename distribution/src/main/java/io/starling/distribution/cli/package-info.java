/**
 * The subcommands that need a node's own code: they start a node, read its configuration or its
 * files, or run a feature's checks offline. All others are in {@link io.starling.cli}.
 *
 * <p>Start here: {@link io.starling.distribution.cli.AllCommands}.
 */
@NullMarked
package io.starling.distribution.cli;

import org.jspecify.annotations.NullMarked;
