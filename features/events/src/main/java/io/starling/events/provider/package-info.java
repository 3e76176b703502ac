/** Connects durable events with durable consumers, which depend on them. */
@NullMarked
package io.starling.events.provider;

import org.jspecify.annotations.NullMarked;
