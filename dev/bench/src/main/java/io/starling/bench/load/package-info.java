/**
 * The load generator of the benchmark scripts. It drives WAMP routers and NATS in the same way. It
 * uses none of the product's code, so a change to the product cannot change the load. Messages are
 * encoded before the run, and only the necessary fields of replies are read.
 *
 * <p>Start here: {@code Scenario} for a kind of load, {@code Client} for a protocol, and {@code
 * Driver}, which connects them.
 *
 * <p>Threads: one event loop owns all clients and counters. The main thread sets up the run and
 * waits.
 */
@NullMarked
package io.starling.bench.load;

import org.jspecify.annotations.NullMarked;
