package io.starling.agents.remote;

import io.starling.router.port.CallOutcome;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An external server's tool, mapped to a procedure.
 *
 * @param name the tool's name on the server
 * @param description the procedure's description, in the format that callees use
 * @param positional the names of the arguments that may be passed by position
 */
record RemoteTool(
    String name,
    Uri uri,
    Map<String, Object> description,
    List<String> positional,
    MirroredArguments mirrored) {

  private static final Map<String, String> HINTS =
      Map.of(
          "readOnlyHint", "read_only",
          "destructiveHint", "destructive",
          "idempotentHint", "idempotent",
          "openWorldHint", "open_world");

  /**
   * Parses an entry of {@code tools/list}.
   *
   * @param server the server's configured name
   * @throws IllegalArgumentException if the tool cannot be called
   */
  static RemoteTool of(Map<String, ?> told, String server, String prefix) {
    if (!(told.get("name") instanceof String name) || name.isEmpty()) {
      throw new IllegalArgumentException("has no name");
    }
    Map<String, @Nullable Object> schema = Untyped.dict(told.get("inputSchema"));
    List<String> positional = new ArrayList<>();
    if (schema.get("required") instanceof List<?> required) {
      required.forEach(each -> positional.add(String.valueOf(each)));
    }
    return new RemoteTool(
        name,
        Uri.of(prefix + component(name)),
        describe(told, schema, positional, server),
        List.copyOf(positional),
        MirroredArguments.of(schema));
  }

  /** Converts a tool name to a URI suffix without empty components, whitespace or {@code #}. */
  private static String component(String name) {
    return name.replaceAll("[\\s#]", "_").replaceAll("^\\.|\\.$|\\.(?=\\.)", "_");
  }

  private static Map<String, Object> describe(
      Map<String, ?> told, Map<String, ?> schema, List<String> positional, String server) {
    Map<String, @Nullable Object> annotations = Untyped.dict(told.get("annotations"));
    Map<String, Object> description = new LinkedHashMap<>();
    Object title = told.get("title") == null ? annotations.get("title") : told.get("title");
    if (title != null) {
      description.put("title", title);
    }
    if (told.get("description") instanceof String text) {
      description.put("description", text);
    }
    description.put("arguments", schema);
    if (!positional.isEmpty()) {
      description.put("positional", positional);
    }
    if (told.get("outputSchema") instanceof Map<?, ?> result) {
      description.put("result", result);
    }
    Map<String, Object> hints = new LinkedHashMap<>();
    annotations.forEach(
        (key, value) -> {
          if (value instanceof Boolean && HINTS.containsKey(key)) {
            hints.put(HINTS.get(key), value);
          }
        });
    if (!hints.isEmpty()) {
      description.put("hints", hints);
    }
    description.put("server", server);
    return description;
  }

  /**
   * Converts a call's arguments to the tool's named arguments.
   *
   * @throws ServerFailure if there are too many positional arguments
   */
  Map<String, @Nullable Object> arguments(
      List<@Nullable Object> args, Map<String, @Nullable Object> kwargs) {
    if (args.size() > positional.size()) {
      throw new ServerFailure(
          WampUris.INVALID_ARGUMENT,
          "expected keyword arguments"
              + (positional.isEmpty() ? "" : "; only these can be positional: " + positional));
    }
    Map<String, @Nullable Object> arguments = new LinkedHashMap<>();
    for (int i = 0; i < args.size(); i++) {
      arguments.put(positional.get(i), plain(args.get(i)));
    }
    kwargs.forEach((name, value) -> arguments.put(name, plain(value)));
    return arguments;
  }

  /** Encodes a binary value in Base64, as MCP requires. */
  private static @Nullable Object plain(@Nullable Object value) {
    return value instanceof byte[] octets ? Base64.getEncoder().encodeToString(octets) : value;
  }

  /**
   * Converts a tool's result. Structured content that is an object becomes keyword arguments. Other
   * content blocks become one argument each.
   */
  static CallOutcome outcome(Map<String, @Nullable Object> result) {
    List<@Nullable Object> args = new ArrayList<>();
    Map<String, @Nullable Object> kwargs = new LinkedHashMap<>();
    boolean isError = Boolean.TRUE.equals(result.get("isError"));
    Object structured = result.get("structuredContent");
    if (structured instanceof Map<?, ?>) {
      kwargs.putAll(Untyped.dict(structured));
    } else if (structured != null) {
      args.add(structured);
    }
    if (result.get("content") instanceof List<?> contents) {
      for (Object each : contents) {
        Map<String, @Nullable Object> content = Untyped.dict(each);
        // Text blocks only repeat the structured content for models.
        if (isError || structured == null || !"text".equals(content.get("type"))) {
          args.add(value(content));
        }
      }
    }
    return isError
        ? new CallOutcome.Failure(WampUris.RUNTIME_ERROR, args, kwargs)
        : new CallOutcome.Result(args, kwargs);
  }

  private static @Nullable Object value(Map<String, @Nullable Object> content) {
    Map<String, @Nullable Object> resource = Untyped.dict(content.get("resource"));
    return switch (String.valueOf(content.get("type"))) {
      case "text" -> content.get("text");
      case "image", "audio" -> octets(content.get("data"));
      case "resource" ->
          resource.containsKey("blob") ? octets(resource.get("blob")) : resource.get("text");
      default -> content;
    };
  }

  private static @Nullable Object octets(@Nullable Object text) {
    try {
      return Base64.getMimeDecoder().decode(String.valueOf(text));
    } catch (IllegalArgumentException other) {
      return text;
    }
  }
}
