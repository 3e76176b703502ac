package io.starling.cli;

import io.starling.client.ConnectionException;
import io.starling.client.WampException;
import io.starling.documents.json.Json;
import io.starling.wamp.message.WampUris;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Formats results and errors as JSON lines. */
public final class Replies {

  private Replies() {}

  /**
   * Waits for a reply.
   *
   * @throws CommandFailure with the error as JSON
   */
  public static <T extends @Nullable Object> T await(CompletableFuture<T> reply) {
    try {
      return reply.join();
    } catch (CompletionException e) {
      throw failure(e.getCause() == null ? e : e.getCause());
    }
  }

  /** Returns the failure that prints an error as JSON. */
  public static CommandFailure failure(Throwable cause) {
    return switch (cause) {
      case WampException error -> failure(error, Optional.empty());
      case ConnectionException lost -> failure(errorOf(lost), String.valueOf(lost.getMessage()));
      case RuntimeException bug -> throw bug;
      default -> throw new IllegalStateException(cause);
    };
  }

  /** A hint is part of the JSON line, because scripts parse standard error. */
  static CommandFailure failure(WampException error, Optional<String> hint) {
    Map<String, String> first = new LinkedHashMap<>(Map.of("error", error.uri()));
    hint.ifPresent(text -> first.put("hint", text));
    return new CommandFailure(payload(first, error.args(), error.kwargs()));
  }

  static CommandFailure failure(String error, String text) {
    return new CommandFailure(payload(Map.of("error", error), List.of(text), Map.of()));
  }

  /** To a script, a node that stops is the same as one that fails. */
  private static String errorOf(ConnectionException lost) {
    return lost.closeReason()
        .filter(reason -> !reason.equals(WampUris.SYSTEM_SHUTDOWN.text()))
        .orElse(WampUris.NETWORK_FAILURE.text());
  }

  /** Returns a payload as a JSON line that starts with the entries of {@code first}. */
  public static String payload(Map<String, ?> first, List<?> args, Map<String, ?> kwargs) {
    Map<String, Object> line = new LinkedHashMap<>(first);
    line.put("args", args);
    line.put("kwargs", kwargs);
    return Json.write(line);
  }
}
