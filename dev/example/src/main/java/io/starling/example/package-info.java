/**
 * An example feature. A heartbeat is a document with a name and an interval. One node of the
 * cluster owns it, and publishes {@code starling.heartbeat} in its realm at that interval.
 *
 * <p>Start here: {@link io.starling.example.HeartbeatProvider}.
 */
@NullMarked
package io.starling.example;

import org.jspecify.annotations.NullMarked;
