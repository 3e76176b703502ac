/**
 * Programs that run a whole node in one process, without sockets. They measure what a load
 * generator cannot, such as the memory of a million sessions. {@code dev/bench/README.md} says how
 * to run them.
 *
 * <p>Start here: {@link io.starling.transport.MemoryNode}, {@link
 * io.starling.bench.inprocess.Million}.
 *
 * <p>Threads: clients live on the event loop of their channel; the main thread starts and measures.
 */
@NullMarked
package io.starling.bench.inprocess;

import org.jspecify.annotations.NullMarked;
