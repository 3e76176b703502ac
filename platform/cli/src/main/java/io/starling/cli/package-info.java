/**
 * What the subcommands of {@code starling} share: options, contexts, input files and output.
 *
 * <p>Start here: {@link io.starling.cli.launch.CommandLines}. Each subcommand is a class in the
 * subpackage for its subject. Commands print through {@link io.starling.cli.Terminal} and exit with
 * an {@link io.starling.cli.ExitCode}.
 *
 * <p>Threads: a command runs in the calling thread. Event and call handlers run in the client's
 * threads.
 */
@NullMarked
package io.starling.cli;

import org.jspecify.annotations.NullMarked;
