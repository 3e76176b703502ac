package io.starling.kafka.rule;

import io.starling.documents.expression.Expression;
import io.starling.wamp.message.SerializerFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The expressions that build a Kafka record.
 *
 * @param topic the Kafka topic
 * @param key null for no key
 * @param value null for the unchanged arguments
 * @param headers the headers by name
 * @param partition null lets Kafka choose by the key
 * @param format the value's encoding
 */
public record RecordTemplate(
    Expression topic,
    @Nullable Expression key,
    @Nullable Expression value,
    Map<String, Expression> headers,
    @Nullable Expression partition,
    SerializerFormat format) {}
