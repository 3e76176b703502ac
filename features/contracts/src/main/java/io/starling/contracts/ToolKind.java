package io.starling.contracts;

import io.starling.documents.json.Json;
import io.starling.kit.description.Description;
import io.starling.kit.description.DescriptionKeys;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentKind;
import io.starling.kit.document.Reading;
import io.starling.kit.schema.CheckBudget;
import io.starling.kit.schema.Violation;
import io.starling.router.port.UriPatterns;
import io.starling.settings.DocumentKeys;
import io.starling.settings.DocumentKeys.Unknown;
import io.starling.settings.Key;
import io.starling.settings.binding.Location;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Administrators' descriptions of procedures and topics, as a kind of document. */
@Key(
    name = "tools",
    fallback = "[]",
    doc = "[Descriptions for AI agents](agents.md) to load at each start.")
final class ToolKind implements DocumentKind<ToolKind.Tool> {

  private static final String PROCEDURE = "procedure";
  private static final String TOPIC = "topic";

  /** Clients can read a description whole, so it may have keys of its author's own. */
  @DocumentKeys(unknown = Unknown.ALLOWED, digits = true)
  record Keys(
      @Key(unset = "none", doc = "The procedure that is described.") @Nullable String procedure,
      @Key(unset = "none", doc = "The topic that is described.") @Nullable String topic,
      @Key(inline = true, doc = "The description.") DescriptionKeys described) {}

  /**
   * The description of one procedure or topic.
   *
   * @param description without its URI
   */
  record Tool(Uri uri, boolean isTopic, Map<String, Object> description) {
    private String key() {
      return isTopic ? TOPIC : PROCEDURE;
    }
  }

  @Override
  public String name() {
    return "tool";
  }

  @Override
  public Scope scope() {
    return Scope.REALM;
  }

  @Override
  public Class<Keys> declaration() {
    return Keys.class;
  }

  @Override
  public Tool parse(Map<String, @Nullable Object> document, Reading reading) {
    Map<String, Object> description = new LinkedHashMap<>();
    for (Map.Entry<String, @Nullable Object> member : document.entrySet()) {
      Object value = member.getValue();
      if (value != null) {
        description.put(member.getKey(), value);
      }
    }
    boolean isTopic = description.containsKey(TOPIC);
    if (isTopic == description.containsKey(PROCEDURE)) {
      throw new IllegalArgumentException("expected an object with a procedure, or with a topic");
    }
    String key = isTopic ? TOPIC : PROCEDURE;
    String uri = String.valueOf(description.get(key));
    if (reading.source() != Reading.Source.STORE) {
      description.computeIfPresent(
          key, (_, it) -> it instanceof Double || it instanceof Boolean ? uri : it);
      Location at = reading.locate(description);
      at.bind(Keys.class);
      CheckBudget.forSchemas()
          .run(() -> checkSchemas(at))
          .forEach(fault -> at.error(fault.split(" ", 2)[0], uri + ": " + Violation.brief(fault)));
      if (UriPatterns.hasStar(uri)) {
        reading.findings().unusable("/" + key, "'" + uri + "' must be one URI, without '*'");
      }
    }
    description.remove(key);
    return new Tool(Uri.of(uri), isTopic, description);
  }

  private static List<String> checkSchemas(Location at) {
    List<String> faults = new ArrayList<>();
    Description.schema("arguments", at.child("arguments").value(), faults);
    Description.schema("result", at.child("result").value(), faults);
    return faults;
  }

  /** A procedure and a topic can have the same URI. */
  @Override
  public String id(Tool tool) {
    return tool.key() + " " + tool.uri();
  }

  @Override
  public List<String> ids(String uri) {
    return List.of(PROCEDURE + " " + uri, TOPIC + " " + uri);
  }

  @Override
  public String nameOf(String id) {
    return id.substring(id.indexOf(' ') + 1);
  }

  @Override
  public Map<String, @Nullable Object> write(Tool tool) {
    Map<String, @Nullable Object> document = new LinkedHashMap<>();
    document.put(tool.key(), tool.uri().text());
    document.putAll(tool.description());
    return document;
  }

  @Override
  public List<String> examples() {
    return List.of(
        """
        procedure: com.shop.price
        title: Price
        description: Returns the price of an item.
        """);
  }

  @Override
  public String noun() {
    return "description";
  }

  @Override
  public String key() {
    return "uri";
  }

  @Override
  public String argument() {
    return "descriptions";
  }

  @Override
  public List<String> columns() {
    return List.of(PROCEDURE, TOPIC, "kind", "title");
  }

  @Override
  public boolean isPausable() {
    return false;
  }

  /** Every client that can call a procedure can read its description. */
  @Override
  public boolean isPublic() {
    return true;
  }

  @Override
  public String storeType() {
    return "tool-document";
  }

  @Override
  public String encode(Document<Tool> tool) {
    return Json.write(write(tool.content()));
  }

  @Override
  public Document<Tool> decode(String id, String value, Reading reading) {
    return new Document<>(reading.realm(), id, reading.parse(this, Json.read(value)), false);
  }
}
