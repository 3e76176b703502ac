package io.starling.events.consumer;

import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentKind;
import io.starling.kit.document.Reading;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Declares consumers as documents. {@link ConsumerEdits} completes each parsed definition. */
final class ConsumerKind implements DocumentKind<Definition> {

  @Override
  public String name() {
    return Definition.KIND;
  }

  @Override
  public Scope scope() {
    return Scope.REALM;
  }

  @Override
  public Definition parse(Map<String, @Nullable Object> fields, Reading reading) {
    ConsumerDocument document = ConsumerDocument.of(fields);
    String mistake = document.mistake();
    if (mistake != null) {
      throw new IllegalArgumentException(mistake);
    }
    return Definition.declared(reading.realm(), document);
  }

  @Override
  public String id(Definition content) {
    return content.name();
  }

  @Override
  public Map<String, @Nullable Object> write(Definition content) {
    return content.document().write();
  }

  @Override
  public List<String> examples() {
    return List.of(
        """
        name: billing
        topic: com.shop.orders
        procedure: com.billing.on_order
        backoff: [1s, 1m, 1h]
        """);
  }

  @Override
  public List<String> columns() {
    return List.of("name", "topic", "procedure");
  }

  @Override
  public Set<String> statusKeys() {
    return ConsumerView.KEYS;
  }

  @Override
  public String encode(Document<Definition> document) {
    return document.content().withPaused(document.isPaused()).entry().value();
  }

  @Override
  public Document<Definition> decode(String id, String value, Reading reading) {
    Definition definition = Definition.read(reading.realm(), value);
    return new Document<>(reading.realm(), id, definition, definition.isPaused());
  }
}
