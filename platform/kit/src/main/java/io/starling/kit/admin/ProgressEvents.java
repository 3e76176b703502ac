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
 * The answer to a client that follows what a procedure tells: an event for each progressive result.
 * It begins with the first one, so that a refusal is an answer like others.
 *
 * <p>Threads: safe for all.
 */
final class ProgressEvents {

  /** How many octets wait at most for a client that does not read. */
  private static final long WAITING_MAX = 4 << 20;

  private final HttpExchange exchange;
  private @Nullable SentEvents events;

  ProgressEvents(HttpExchange exchange) {
    this.exchange = exchange;
  }

  /** Tells a progressive result; one without a value tells that the call goes on. */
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

  /** Runs something when the client goes. */
  void onAbandoned(Runnable action) {
    exchange.onAbandoned(action);
  }

  /**
   * Ends the answer; false when it has not begun.
   *
   * @param last what came of the call: an error, or the result behind the progressive ones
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
