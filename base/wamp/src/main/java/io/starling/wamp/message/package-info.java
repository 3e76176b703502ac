/**
 * WAMP messages: one record per type, with typed options and details, and opaque payloads.
 *
 * <p>Start here: {@link io.starling.wamp.message.Message}, {@link
 * io.starling.wamp.message.MessageType}, {@link io.starling.wamp.message.Payload}.
 *
 * <p>Threads: everything here is immutable; the buffer of an {@link
 * io.starling.wamp.message.EncodedPayload} is reference counted.
 */
@NullMarked
package io.starling.wamp.message;

import org.jspecify.annotations.NullMarked;
