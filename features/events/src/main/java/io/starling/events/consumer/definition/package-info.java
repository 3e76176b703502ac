/**
 * The definitions of consumers, and the permissions to change and call them.
 *
 * <p>Start here: {@link io.starling.events.consumer.definition.ConsumerDocument}.
 */
@NullMarked
package io.starling.events.consumer.definition;

import org.jspecify.annotations.NullMarked;
