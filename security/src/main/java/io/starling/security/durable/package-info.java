/**
 * Persists the directory in the store, and applies the configured realms to it.
 *
 * <p>Start here: {@link io.starling.security.durable.DurableDirectory}.
 */
@NullMarked
package io.starling.security.durable;

import org.jspecify.annotations.NullMarked;
