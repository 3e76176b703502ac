package io.starling.crossbar.bridge;

import io.netty.handler.codec.http.HttpHeaders;
import io.starling.documents.json.Json;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.endpoint.Body;
import io.starling.router.port.ValueMemory;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.ReceiverLists;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The call or publication that a request asks for. */
record Action(Uri uri, Payload payload, PublishOptions options) {

  private static final Pattern WORD_START = Pattern.compile("(?:^|-)[a-z]");

  private static final List<String> PUBLISH_OPTIONS =
      Stream.concat(Stream.of("retain"), ReceiverLists.NAMES.stream()).toList();

  /** Clients of Crossbar.io send these options, which cannot restrict anything here. */
  private static final Pattern WITHOUT_EFFECT =
      Pattern.compile("acknowledge|exclude_me|disclose_me|x?_.*");

  /**
   * Parses a request.
   *
   * @throws ApiError if it is malformed
   */
  static Action of(
      EndpointSettings endpoint, HttpHeaders headers, byte[] body, LongConsumer memory) {
    return switch (endpoint.type()) {
      case CALLER -> {
        Map<?, ?> request = parse(body, memory);
        Uri procedure = uri(request, "procedure");
        refuseUnread(request, "procedure", List.of());
        yield new Action(procedure, payload(request), PublishOptions.DEFAULT);
      }
      case PUBLISHER -> {
        Map<?, ?> request = parse(body, memory);
        Uri topic = uri(request, "topic");
        refuseUnread(request, "topic", PUBLISH_OPTIONS);
        yield new Action(topic, payload(request), options(object(request, "options")));
      }
      case WEBHOOK -> {
        memory.accept(2L * body.length);
        Object event = Map.of("headers", byName(headers), "body", Body.text(body));
        Uri topic = Uri.of(Objects.requireNonNull(endpoint.topic()));
        yield new Action(topic, Payload.of(event), PublishOptions.DEFAULT);
      }
    };
  }

  private static Map<?, ?> parse(byte[] body, LongConsumer memory) {
    try {
      if (Json.read(body, memory) instanceof Map<?, ?> request) {
        return request;
      }
    } catch (ValueMemory.Refusal full) {
      throw ApiError.ofArgument(full);
    } catch (IllegalArgumentException malformed) {
      throw ApiError.invalid("the body " + malformed.getMessage());
    }
    throw ApiError.invalid("the body must be a JSON object");
  }

  private static Uri uri(Map<?, ?> request, String key) {
    if (request.get(key) instanceof String uri) {
      return Uri.of(uri);
    }
    throw ApiError.invalid("the body must have the key " + key + ", with a string as its value");
  }

  /** A misspelt or misplaced receiver list must not turn a private event into a public one. */
  private static void refuseUnread(Map<?, ?> request, String target, List<String> options) {
    List<String> keys = List.of(target, "args", "kwargs", "options");
    for (Object key : request.keySet()) {
      if (!keys.contains(key)) {
        throw unknown("key", key, keys);
      }
    }
    for (String name : object(request, "options").keySet()) {
      if (!options.contains(name) && !WITHOUT_EFFECT.matcher(name).matches()) {
        throw unknown("option", name, options);
      }
    }
  }

  private static ApiError unknown(String kind, Object name, List<String> known) {
    String names = known.isEmpty() ? "none" : String.join(", ", known);
    return ApiError.invalid(
        String.format(Locale.ROOT, "unknown %s '%.60s'; known here: %s", kind, name, names));
  }

  private static Payload payload(Map<?, ?> request) {
    List<?> args =
        switch (request.get("args")) {
          case null -> List.of();
          case List<?> list -> list;
          case Map<?, ?> map when map.isEmpty() -> List.of();
          default -> throw ApiError.invalid("args must be an array");
        };
    return Payload.of(args, object(request, "kwargs"));
  }

  private static Map<String, @Nullable Object> object(Map<?, ?> request, String key) {
    Map<String, @Nullable Object> members = new LinkedHashMap<>();
    switch (request.get(key)) {
      case null -> {}
      case List<?> list when list.isEmpty() -> {} // PHP encodes an empty map as an array.
      case Map<?, ?> map -> map.forEach((name, value) -> members.put(String.valueOf(name), value));
      default -> throw ApiError.invalid(key + " must be an object");
    }
    return members;
  }

  private static PublishOptions options(Map<String, @Nullable Object> options) {
    boolean retain =
        switch (options.get("retain")) {
          case null -> false;
          case Boolean flag -> flag;
          default -> throw ApiError.invalid("options.retain must be true or false");
        };
    return PublishOptions.DEFAULT.withRetain(retain).withReceivers(receivers(options));
  }

  private static Receivers receivers(Map<?, ?> options) {
    try {
      return ReceiverLists.computed(options);
    } catch (IllegalArgumentException invalid) {
      throw ApiError.invalid("options." + invalid.getMessage());
    }
  }

  /** Subscribers look headers up by Crossbar.io's spelling, such as {@code X-Github-Event}. */
  private static Map<String, List<String>> byName(HttpHeaders headers) {
    Map<String, List<String>> byName = new LinkedHashMap<>();
    for (Map.Entry<String, String> header : headers) {
      String name =
          WORD_START
              .matcher(header.getKey().toLowerCase(Locale.ROOT))
              .replaceAll(
                  start -> Matcher.quoteReplacement(start.group().toUpperCase(Locale.ROOT)));
      byName.computeIfAbsent(name, _ -> new ArrayList<>()).add(header.getValue());
    }
    return byName;
  }
}
