/**
 * Forwards WAMP calls over Kafka, as a request record and a reply record.
 *
 * <p>Start here: {@link io.starling.kafka.call.Calls}.
 */
@NullMarked
package io.starling.kafka.call;

import org.jspecify.annotations.NullMarked;
