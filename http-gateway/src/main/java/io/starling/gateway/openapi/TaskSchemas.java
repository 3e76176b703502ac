package io.starling.gateway.openapi;

import io.starling.documents.json.Json;
import io.starling.gateway.endpoint.Endpoint.Action;
import io.starling.gateway.endpoint.Endpoint.Operation;
import io.starling.gateway.specification.TaskPaths;
import org.jspecify.annotations.Nullable;

/** The JSON Schemas of the task operations' responses, for OpenAPI. */
final class TaskSchemas {

  private static final String LINKS =
      """
      {"type": "object", "required": ["id", "status_url", "events_url"], "properties": {
        "id": {"type": "string"},
        "status_url": {"type": "string", "format": "uri-reference"},
        "events_url": {"type": "string", "format": "uri-reference"}}}
      """;

  private static final String STATUS =
      """
      {"type": "object", "required": ["id", "state", "attempt"], "properties": {
        "id": {"type": "string"},
        "state": {"type": "string", "enum": ["waiting", "running", "completed", "failed", "canceled"]},
        "attempt": {"type": "integer"},
        "created": {"type": "string", "format": "date-time"},
        "updated": {"type": "string", "format": "date-time"},
        "due": {"type": "string", "format": "date-time"},
        "expires": {"type": "string", "format": "date-time"},
        "conflict": {"type": "boolean"},
        "result": {"type": "object", "properties": {
          "args": {"type": "array", "items": {}}, "kwargs": {"type": "object"}}},
        "error": {"type": "object", "properties": {"uri": {"type": "string"},
          "args": {"type": "array", "items": {}}, "kwargs": {"type": "object"}}}}}
      """;

  private static final String EVENTS =
      """
      {"type": "string", "description": "Events whose data is {offset, output, done, task}."}
      """;

  private TaskSchemas() {}

  /** Returns the schema of a task operation's default body, or null for any other body. */
  static @Nullable Object of(Operation operation) {
    return switch (operation.action()) {
      case Action.StartTask _ when operation.onResult().body().equals(TaskPaths.BODY) ->
          Json.read(LINKS);
      case Action.UseTask use ->
          Json.read(use.verb() == Action.UseTask.Verb.FOLLOW ? EVENTS : STATUS);
      default -> null;
    };
  }
}
