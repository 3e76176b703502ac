/**
 * The subcommands that start a node, read its configuration or check an HTTP API offline. The
 * commands that only need a connection are in {@link io.starling.cli}.
 *
 * <p>Start here: {@link io.starling.node.cli.InstalledCommands}.
 */
@NullMarked
package io.starling.node.cli;

import org.jspecify.annotations.NullMarked;
