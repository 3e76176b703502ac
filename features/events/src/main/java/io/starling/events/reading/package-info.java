/**
 * Lets administrators read durable events, page by page.
 *
 * <p>Start here: {@link io.starling.events.reading.ReadProcedure}.
 */
@NullMarked
package io.starling.events.reading;

import org.jspecify.annotations.NullMarked;
