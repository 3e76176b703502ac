package io.starling.events.reading;

import io.starling.router.history.api.PlacedEvent;
import io.starling.router.memory.KeptEvent;
import io.starling.router.port.ValueMemory;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.serializer.PayloadReader;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Shows stored events to an administrator. An event whose payload cannot be shown is returned
 * without it, so that it does not block the events after it.
 *
 * <p>Threads: belongs to one thread.
 */
final class EventView {

  private static final int NESTING_MAX = 256;

  /** Parsed values may take this many times the size of a page. */
  private static final int PARSED_FACTOR = 8;

  private final PayloadReader reader = new PayloadReader(NESTING_MAX);
  private final ValueMemory.Share memory;
  private final long payloadBytesMax;

  EventView(ValueMemory.Share memory, long payloadBytesMax) {
    this.memory = memory;
    this.payloadBytesMax = payloadBytesMax;
  }

  /** Returns how much of a page an event uses. */
  long cost(PlacedEvent placed) {
    long encoded = placed.event().bytes();
    try {
      return Math.max(encoded, reader.parsedSize(placed.event().payload()) / PARSED_FACTOR);
    } catch (ProtocolViolation _) {
      return encoded;
    }
  }

  Map<String, Object> of(PlacedEvent placed) {
    KeptEvent event = placed.event();
    Map<String, Object> view = new LinkedHashMap<>();
    view.put("time", Instant.ofEpochMilli(placed.unixMillis()).toString());
    view.put("publication", event.id());
    view.put("topic", event.topic().text());
    view.putAll(payload(event));
    return view;
  }

  private Map<String, Object> payload(KeptEvent event) {
    int size = event.payload().size();
    if (size > payloadBytesMax) {
      return omitted(size, "it exceeds your connection's message size limit");
    }
    try {
      Map<String, Object> payload = new LinkedHashMap<>();
      payload.put("args", reader.args(event.payload(), memory));
      payload.put("kwargs", reader.kwargs(event.payload(), memory));
      return payload;
    } catch (ProtocolViolation unreadable) {
      return omitted(size, unreadable.text());
    } catch (ValueMemory.Refusal refusal) {
      if (refusal.isFull()) {
        throw refusal;
      }
      return omitted(size, refusal.text());
    }
  }

  private static Map<String, Object> omitted(int size, String reason) {
    return Map.of("omitted", "the payload of " + size + " bytes is not shown: " + reason);
  }
}
