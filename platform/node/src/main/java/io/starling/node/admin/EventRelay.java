package io.starling.node.admin;

import io.starling.wamp.message.EncodedPayload.Transcodings.Part;
import io.starling.wamp.message.EncodedValue;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Passes the events of {@code starling.try.subscribe} to the caller as progressive results. It
 * skips and counts events above a fixed rate, so a busy topic uses bounded memory and never slows
 * its publishers.
 *
 * <p>Threads: {@link #add} runs on the subscriber's loop, and {@link #run} on the call's thread.
 */
final class EventRelay {

  private static final Duration INTERVAL = Duration.ofMillis(250);
  private static final int EVENTS_PER_INTERVAL = 50;
  private static final int BYTES_PER_INTERVAL = 128 << 10;
  private static final int PAYLOAD_BYTES_MAX = 32 << 10;

  /** The payload is null if it is not shown. */
  private record Received(Map<String, Object> view, @Nullable Payload payload) {}

  private record Batch(List<Received> events, long skipped) {}

  private final Uri topic;
  private final Predicate<List<?>> progress;
  private List<Received> waiting = new ArrayList<>();
  private int waitingBytes;
  private long skipped;

  /** {@code progress} sends a progressive result, and returns false if the call has ended. */
  EventRelay(Uri topic, Predicate<List<?>> progress) {
    this.topic = topic;
    this.progress = progress;
  }

  synchronized void add(Event event) {
    if (waiting.size() >= EVENTS_PER_INTERVAL || waitingBytes >= BYTES_PER_INTERVAL) {
      skipped++;
      return;
    }
    Map<String, Object> view = new LinkedHashMap<>();
    view.put("time", System.currentTimeMillis());
    view.put("topic", Objects.requireNonNullElse(event.details().topic(), topic).text());
    view.put("publication", event.publication());
    view.put("retained", event.details().retained());
    int size = event.payload().size();
    if (size > PAYLOAD_BYTES_MAX) {
      view.put("omitted", "the payload of " + size + " bytes is too large to show");
      waiting.add(new Received(view, null));
    } else {
      waitingBytes += size;
      waiting.add(new Received(view, event.payload().onHeap()));
    }
  }

  /**
   * Relays events until the time is up, the subscription is interrupted, or the caller leaves.
   *
   * @param checkPermission throws if the caller may no longer see the events
   * @return why the relay has ended
   */
  String run(Duration time, CompletableFuture<String> interrupted, Runnable checkPermission) {
    long deadline = System.nanoTime() + time.toNanos();
    while (deadline - System.nanoTime() > 0) {
      Batch batch = take();
      checkPermission.run();
      if (!send(batch)) {
        return "the call was canceled";
      }
      String reason =
          interrupted.copy().completeOnTimeout("", INTERVAL.toNanos(), TimeUnit.NANOSECONDS).join();
      if (!reason.isEmpty()) {
        return reason;
      }
    }
    return "the subscription has ended after " + time.toSeconds() + " seconds";
  }

  private synchronized Batch take() {
    Batch batch = new Batch(waiting, skipped);
    waiting = new ArrayList<>();
    waitingBytes = 0;
    skipped = 0;
    return batch;
  }

  /** The empty result keeps the call from timing out, and detects a caller that has left. */
  private boolean send(Batch batch) {
    for (Received event : batch.events) {
      boolean _ = progress.test(List.of(withPayload(event)));
    }
    if (batch.skipped > 0) {
      boolean _ =
          progress.test(
              List.of(Map.of("time", System.currentTimeMillis(), "left_out", batch.skipped)));
    }
    return progress.test(List.of());
  }

  /**
   * Leaves the payload encoded. The result waits for the caller's loop outside the memory budget,
   * and parsed values would be many times larger than the bytes that this class limits.
   */
  private Map<String, Object> withPayload(Received event) {
    if (event.payload != null) {
      try {
        // The scan refuses a payload that is too deep to be nested in a result.
        long _ = new PayloadReader(Serializers.NESTING_LIMIT / 2).parsedSize(event.payload);
        event.view.put("args", EncodedValue.of(event.payload, Part.ARGS));
        event.view.put("kwargs", EncodedValue.of(event.payload, Part.KWARGS));
      } catch (ProtocolViolation unreadable) {
        event.view.put("omitted", "the payload cannot be shown: " + unreadable.getMessage());
      }
    }
    return event.view;
  }
}
