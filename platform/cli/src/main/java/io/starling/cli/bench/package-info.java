/**
 * The load generator of {@code starling bench}. It drives any WAMP router with the project's own
 * client, and measures the results.
 *
 * <p>Start here: {@link io.starling.cli.bench.Bench}, which runs a {@link
 * io.starling.cli.bench.Load}. {@link io.starling.cli.bench.Window} decides what counts as received
 * or lost, and uses no clock or network.
 *
 * <p>Threads: a load sends and receives on its clients' event loops. {@link
 * io.starling.cli.bench.Bench} runs in the calling thread.
 */
@NullMarked
package io.starling.cli.bench;

import org.jspecify.annotations.NullMarked;
