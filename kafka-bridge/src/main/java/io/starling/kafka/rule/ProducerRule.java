package io.starling.kafka.rule;

import io.starling.wamp.uri.Uri;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Permits a realm's sessions to write to topics with {@code kafka.produce}.
 *
 * @param client the connection name; null for the default and the realm's other rules' connections
 * @param realm the callers' realm
 * @param topics the Kafka topics
 */
public record ProducerRule(@Nullable String client, Uri realm, Set<String> topics) {}
