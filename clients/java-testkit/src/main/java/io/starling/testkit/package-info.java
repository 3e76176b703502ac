/**
 * Runs a real router inside a test. It starts on free loopback ports within a few hundred
 * milliseconds, and its clients are closed after the test.
 *
 * <p>Start here: {@link io.starling.testkit.StarlingTest}, {@link
 * io.starling.testkit.EmbeddedRouter}. They need Java 25. {@link
 * io.starling.testkit.StarlingProcess} runs the whole product, and needs only Java 21.
 *
 * <p>Threads: an embedded router may be used from any thread. An injected parameter belongs to the
 * test that requested it.
 */
@NullMarked
package io.starling.testkit;

import org.jspecify.annotations.NullMarked;
