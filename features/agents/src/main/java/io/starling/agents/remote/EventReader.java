package io.starling.agents.remote;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Parses a stream of server-sent events (WHATWG HTML, section 9.2).
 *
 * <p>Threads: one thread at a time.
 */
final class EventReader {

  /**
   * An event.
   *
   * @param id the most recent event id in the stream; empty if there was none
   */
  record Event(String id, String data) {}

  private final Deque<Event> found = new ArrayDeque<>();
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private final StringBuilder data = new StringBuilder();
  private final int sizeMax;
  private String id = "";
  private Duration retry = Duration.ZERO;
  private boolean hasData;
  private boolean wasReturn;

  /** Creates a parser for events of at most {@code sizeMax} bytes. */
  EventReader(int sizeMax) {
    this.sizeMax = sizeMax;
  }

  /**
   * Parses the next chunk of the stream.
   *
   * @throws ServerFailure if an event is too long
   */
  void add(byte[] part) {
    for (byte octet : part) {
      if (octet == '\n' && wasReturn) {
        wasReturn = false;
      } else if (octet == '\n' || octet == '\r') {
        wasReturn = octet == '\r';
        read(line.toString(StandardCharsets.UTF_8));
        line.reset();
      } else {
        wasReturn = false;
        line.write(octet);
        if (line.size() + data.length() > sizeMax) {
          throw ServerResponse.tooLong(sizeMax);
        }
      }
    }
  }

  private void read(String text) {
    if (text.isEmpty()) {
      if (hasData) {
        found.add(new Event(id, data.toString()));
      }
      data.setLength(0);
      hasData = false;
      return;
    }
    int colon = text.indexOf(':');
    String field = colon < 0 ? text : text.substring(0, colon);
    String value = colon < 0 ? "" : text.substring(colon + 1);
    value = value.startsWith(" ") ? value.substring(1) : value;
    switch (field) {
      case "data" -> {
        data.append(hasData ? "\n" : "").append(value);
        hasData = true;
      }
      case "id" -> id = value;
      case "retry" -> {
        if (value.matches("[0-9]{1,6}")) {
          retry = Duration.ofMillis(Long.parseLong(value));
        }
      }
      default -> {} // A comment, or a field that only browsers need.
    }
  }

  /** Removes and returns the next event, or null if none is complete. */
  @Nullable Event next() {
    return found.poll();
  }

  /** Returns the most recent event id; empty if there was none. */
  String lastId() {
    return id;
  }

  /** Returns the reconnection delay that the server has requested. */
  Duration retry() {
    return retry;
  }
}
