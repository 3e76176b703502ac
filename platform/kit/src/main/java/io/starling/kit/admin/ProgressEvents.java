package io.starling.kit.admin;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.starling.documents.json.Json;
import io.starling.kit.endpoint.Answer;
import io.starling.router.port.CallOutcome;
import io.starling.transport.http.HttpExchange;
import io.starling.transport.http.SentEvents;
import io.starling.wamp.message.EncodedValue;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.ValueCodec;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Streams a call's progressive results as server-sent events. The stream starts with the first
 * result, so that a refusal is an ordinary HTTP response.
 *
 * <p>Threads: safe for all.
 */
final class ProgressEvents {

  /** The most bytes that are buffered for a slow client. */
  private static final long WAITING_MAX = 4 << 20;

  private final HttpExchange exchange;
  private @Nullable SentEvents events;

  ProgressEvents(HttpExchange exchange) {
    this.exchange = exchange;
  }

  /** Sends a progressive result. An empty one is a keep-alive. */
  synchronized void add(CallOutcome.Result progress) {
    SentEvents present = events;
    if (present == null) {
      present = SentEvents.begin(exchange, new DefaultHttpHeaders(), WAITING_MAX);
      events = present;
    }
    if (progress.args().isEmpty()) {
      present.keepAlive();
    } else {
      present.send(null, line(progress.args().getFirst()));
    }
  }

  /** Embedded payloads are copied without parsing, so they can have line breaks between tokens. */
  private static String line(@Nullable Object value) {
    if (!EncodedValue.occursIn(value)) {
      return Json.write(value);
    }
    byte[] json = new ValueCodec(SerializerFormat.JSON).write(value);
    return new String(json, StandardCharsets.UTF_8).replace('\n', ' ').replace('\r', ' ');
  }

  /** Runs an action when the client disconnects. */
  void onAbandoned(Runnable action) {
    exchange.onAbandoned(action);
  }

  /**
   * Ends the stream; returns false if it has not started.
   *
   * @param last the call's final result or error
   */
  synchronized boolean end(Answer last) {
    SentEvents present = events;
    if (present == null) {
      return false;
    }
    Object value = last.value();
    if (value != null && !value.equals(List.of())) {
      present.send(null, Json.write(value));
    }
    present.end();
    return true;
  }
}
