package io.starling.kafka;

import io.starling.documents.json.Json;
import io.starling.kafka.feature.BrokerBridge;
import io.starling.kafka.feature.RuleKind;
import io.starling.kafka.link.IgnoredProperties;
import io.starling.kafka.link.InvalidProperties;
import io.starling.kafka.rule.RuleReader;
import io.starling.kit.document.Reading;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Creates the bridge. A node loads this provider when Kafka is configured. */
public final class KafkaBridgeProvider implements BrokerBridge.Provider {

  /** A topic name that a node's configuration defines. */
  private static final Pattern TOPIC_NAME = Pattern.compile("\\bkafka\\.topics\\.([\\w-]+)");

  /** Called by {@link java.util.ServiceLoader}. */
  public KafkaBridgeProvider() {}

  @Override
  public BrokerBridge open(BrokerBridge.Surroundings surroundings) {
    return new KafkaBridge(surroundings);
  }

  @Override
  public Map<String, String> ignoredProperties(Map<String, String> properties) {
    return IgnoredProperties.in(properties);
  }

  @Override
  public List<String> invalidProperties(Map<String, String> properties) {
    return InvalidProperties.in(properties);
  }

  @Override
  public RuleKind.@Nullable Rules parse(Map<String, @Nullable Object> document, Reading reading) {
    Map<String, String> topics = new HashMap<>();
    TOPIC_NAME
        .matcher(Json.write(document))
        .results()
        .forEach(name -> topics.put(name.group(1), name.group(1)));
    return RuleReader.parse(document, reading, Set.of(), topics);
  }
}
