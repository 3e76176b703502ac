/**
 * The load generator behind {@code starling bench}: drives any WAMP router with the project's own
 * client, and counts what came of it.
 *
 * <p>Start here: {@link io.starling.cli.bench.Bench}, which runs a {@link
 * io.starling.cli.bench.Load}. What is counted, and when something is lost, is decided by {@link
 * io.starling.cli.bench.Window}, which knows no clock and no network.
 *
 * <p>Threads: a load sends and receives on the event loops of its clients; {@link
 * io.starling.cli.bench.Bench} runs in the thread that called it.
 */
@NullMarked
package io.starling.cli.bench;

import org.jspecify.annotations.NullMarked;
