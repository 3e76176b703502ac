package io.starling.agents.offer;

import io.starling.kit.schema.PortableForm;
import io.starling.kit.schema.Subschemas;
import io.starling.wamp.message.Untyped;
import java.util.Map;

/**
 * Writes a tool's schemas for {@code tools/list}. The official clients discard the whole list if
 * one schema has an unexpected shape or does not compile. They also report a call as failed if
 * their own validator refuses its result.
 */
final class ToolSchemas {

  private ToolSchemas() {}

  /** Clients check only the shape of an input schema, so the model sees all of its keywords. */
  static Map<String, Object> input(Map<String, ?> schema) {
    Map<String, Object> listed = withObjectProperties(schema);
    listed.put("type", "object");
    return listed;
  }

  static Map<String, Object> output(Object schema) {
    return withObjectProperties(PortableForm.of(schema));
  }

  private static Map<String, Object> withObjectProperties(Object schema) {
    return Untyped.members(
        Subschemas.map(
            asObject(schema), (at, part) -> at.startsWith("/properties/") ? asObject(part) : part));
  }

  private static Object asObject(Object schema) {
    return schema instanceof Boolean allows
        ? (allows ? Map.of() : Map.of("not", Map.of()))
        : schema;
  }
}
