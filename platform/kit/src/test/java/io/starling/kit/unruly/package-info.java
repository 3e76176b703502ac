/**
 * An HTTP service that misbehaves on purpose, for tests of all that talk to programs of others.
 * Start with {@link io.starling.kit.unruly.UnrulyService}.
 */
package io.starling.kit.unruly;
