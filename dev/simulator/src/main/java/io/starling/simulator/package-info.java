/**
 * Runs whole nodes in virtual time. The sources are in {@code src/test}. Maven warns about a module
 * without any main source.
 */
package io.starling.simulator;
