package io.starling.agents.remote;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Finds the events in a stream of them (server-sent events, WHATWG HTML, section 9.2).
 *
 * <p>Threads: belongs to one at a time.
 */
final class EventReader {

  /**
   * An event.
   *
   * @param id of the last event that had one; empty when none had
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

  /**
   * Makes one.
   *
   * @param sizeMax of an event
   */
  EventReader(int sizeMax) {
    this.sizeMax = sizeMax;
  }

  /**
   * Takes a part of the stream.
   *
   * @throws ServerFailure when an event is too long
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
      default -> {} // A comment, or what only browsers need.
    }
  }

  /** Takes the next event out; null when there is none yet. */
  @Nullable Event next() {
    return found.poll();
  }

  /** Returns the id of the last event that had one; empty when none had. */
  String lastId() {
    return id;
  }

  /** Returns how long a client should wait before it comes back. */
  Duration retry() {
    return retry;
  }
}
