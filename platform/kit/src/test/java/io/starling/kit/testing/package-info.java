/**
 * A small node for tests of features, and those who use it over HTTP. Start with {@link
 * io.starling.kit.testing.SmallNode}.
 */
package io.starling.kit.testing;
