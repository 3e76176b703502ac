/**
 * The vocabulary of settings. A record that can be bound has {@link io.starling.settings.Key} at
 * each component: there the default, the bounds and the meaning stand, and nowhere else.
 *
 * <p>Threads: everything is immutable.
 */
@NullMarked
package io.starling.settings;

import org.jspecify.annotations.NullMarked;
