/**
 * Durations and failures as they appear in messages for users.
 *
 * <p>Threads: safe for all.
 */
@NullMarked
package io.starling.wamp.text;

import org.jspecify.annotations.NullMarked;
