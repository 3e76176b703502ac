package io.starling.kafka.feature;

import io.starling.kit.document.DocumentKind;
import io.starling.kit.document.Reading;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Documents with Kafka rules. Rules use the node's own login at Kafka, so only the master realm
 * administers them. The parser is a parameter because it is in the bridge's own class loader.
 */
public record RuleKind<T extends RuleKind.Rules>(Parser<T> parser) implements DocumentKind<T> {

  /** A parsed document. */
  public interface Rules {

    String id();

    /** Returns the document as it was loaded. */
    Map<String, @Nullable Object> document();
  }

  /** See {@link DocumentKind#parse}. */
  @FunctionalInterface
  public interface Parser<T> {

    /** Returns the rules; null after reporting an error. */
    @Nullable T parse(Map<String, @Nullable Object> document, Reading reading);
  }

  @Override
  public String name() {
    return "kafka";
  }

  @Override
  public Scope scope() {
    return Scope.CLUSTER;
  }

  @Override
  public Class<RuleKeys> declaration() {
    return RuleKeys.class;
  }

  @Override
  public @Nullable T parse(Map<String, @Nullable Object> document, Reading reading) {
    return parser.parse(document, reading);
  }

  @Override
  public String id(T rules) {
    return rules.id();
  }

  @Override
  public Map<String, @Nullable Object> write(T rules) {
    return rules.document();
  }

  @Override
  public List<String> examples() {
    return List.of(
        """
        id: shop
        subscriptions:
          - match: {realm: realm1, topic: com.shop.sold}
            action: {topic: orders, value: "{{event.kwargs}}"}
        """);
  }

  @Override
  public String noun() {
    return "rule document";
  }

  @Override
  public String key() {
    return "id";
  }

  @Override
  public String argument() {
    return "rules";
  }

  @Override
  public String section() {
    return "kafka_rules";
  }

  @Override
  public String path() {
    return "/kafka";
  }

  @Override
  public String missingError() {
    return "no_such_rules";
  }

  @Override
  public List<String> columns() {
    return List.of("id", "kind");
  }

  @Override
  public String storeType() {
    return "kafka-rules";
  }
}
