package io.starling.graphql.socket;

import io.starling.graphql.execution.Memory;
import io.starling.router.port.MemoryRefusal;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.RetainedState;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.serializer.ValueBound;
import io.starling.wamp.uri.Uri;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The live map of one {@code @watch} subscription. It turns the events of the router's watcher into
 * changes, paces the watcher, and tracks the map's status. The values are kept by the client.
 *
 * <p>Threads: confined to the socket's loop, except for {@link #extensions}, which runs in the
 * subscription's only current execution.
 */
final class WatchedMap {

  /** The watcher pauses while more bytes than these wait to be executed. */
  private static final int WINDOW_BYTES = 32 << 10;

  /** The heap of a topic in a set, in addition to its text. */
  private static final int TOPIC_BYTES = 160;

  enum Kind {
    VALUE,
    REMOVED,
    UNREADABLE,
    LOADING,
    LOADED,
    LOADED_INCOMPLETE
  }

  /**
   * One event of the watcher.
   *
   * @param topic null if the event is about the whole map
   */
  record Change(Kind kind, @Nullable Uri topic) {

    boolean isValue() {
      return kind == Kind.VALUE;
    }
  }

  private final Uri pattern;
  private final Memory memory;
  private long waitingBytes;

  /** The topics whose newest value reached the client with errors, or not at all. */
  private final Set<Uri> failed = new HashSet<>();

  private long failedBytes;
  private long chargedBytes;
  private boolean hasUnlistedFailure;
  private Kind phase = Kind.LOADING;

  /** Creates a map that charges the memory of its operation. */
  WatchedMap(Uri pattern, Memory memory) {
    this.pattern = pattern;
    this.memory = memory;
  }

  /** Returns the meaning of a watcher's event. */
  Change changeOf(Event event) {
    Uri topic = Objects.requireNonNullElse(event.details().topic(), pattern);
    if (event.details().retained()) {
      return new Change(Kind.VALUE, topic);
    }
    Map<String, ?> notice =
        new PayloadReader(Serializers.NESTING_LIMIT).kwargs(event.payload(), new ValueBound());
    return switch (String.valueOf(notice.get(RetainedState.NOTICE))) {
      case "loading" -> new Change(Kind.LOADING, null);
      case "loaded" ->
          new Change(
              notice.containsKey(RetainedState.INCOMPLETE) ? Kind.LOADED_INCOMPLETE : Kind.LOADED,
              null);
      case "removed" -> new Change(Kind.REMOVED, topic);
      default -> new Change(Kind.UNREADABLE, topic);
    };
  }

  /** Counts a payload that waits to be executed. {@link #release} must follow. */
  void hold(Payload payload) {
    waitingBytes += WaitingEvents.EVENT_BYTES + payload.size();
  }

  void release(Payload payload) {
    waitingBytes -= WaitingEvents.EVENT_BYTES + payload.size();
  }

  /**
   * Returns the queue size that leaves the watcher only the rest of the window. A watcher fills its
   * link up to half of the soft limit, and much faster than GraphQL executes values. Without the
   * window, clients that load at the same time would each queue a whole snapshot.
   */
  long queuedBytes(long outboundSoft) {
    return outboundSoft / 2 + Math.min(1, waitingBytes - WINDOW_BYTES);
  }

  /**
   * Applies the change that is about to be sent, and returns the extensions of its message. If a
   * change is applied repeatedly, its last outcome counts.
   */
  Map<String, Object> extensions(Change change, boolean hasErrors) {
    Map<String, Object> extensions = new LinkedHashMap<>(4);
    Uri topic = change.topic();
    if (topic == null) {
      phase = change.kind();
    } else {
      extensions.put("topic", topic.text());
      setFailed(topic, hasErrors || change.kind() == Kind.UNREADABLE);
    }
    if (change.kind() == Kind.LOADING) {
      extensions.put("reset", true);
      failed.clear();
      failedBytes = 0;
      hasUnlistedFailure = false;
    } else if (change.kind() == Kind.REMOVED) {
      extensions.put("removed", true);
    }
    extensions.put("status", status());
    return extensions;
  }

  private String status() {
    if (phase == Kind.LOADING) {
      return "stale";
    }
    return phase == Kind.LOADED && failed.isEmpty() && !hasUnlistedFailure ? "live" : "incomplete";
  }

  private void setFailed(Uri topic, boolean isFailed) {
    long bytes = TOPIC_BYTES + 2L * topic.byteLength();
    if (!isFailed) {
      failedBytes -= failed.remove(topic) ? bytes : 0;
    } else if (!hasUnlistedFailure && !failed.contains(topic)) {
      try {
        // The operation's memory cannot shrink, so it covers the largest size that the set has had.
        memory.accept(Math.max(0, failedBytes + bytes - chargedBytes));
        failed.add(topic);
        failedBytes += bytes;
        chargedBytes = Math.max(chargedBytes, failedBytes);
      } catch (MemoryRefusal _) {
        hasUnlistedFailure = true;
      }
    }
  }
}
