/**
 * The mapping between MQTT topics and WAMP URIs.
 *
 * <p>Start here: {@link io.starling.mqtt.topic.Topic}, {@link io.starling.mqtt.topic.TopicFilter}.
 */
@NullMarked
package io.starling.mqtt.topic;

import org.jspecify.annotations.NullMarked;
