/**
 * A consumer's progress, and the reports in which its owner saves it.
 *
 * <p>Start here: {@link io.starling.events.consumer.progress.Acknowledged}.
 */
@NullMarked
package io.starling.events.consumer.progress;

import org.jspecify.annotations.NullMarked;
