package io.starling.bridge.crossing;

import io.starling.kit.outbox.Outbox;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * The position of a durable entry, which passes from the outbox of one connection to the next.
 *
 * <p>Threads: safe for all.
 */
public final class Progress {

  /** There is nothing to forward between two positions. */
  private record Shortcut(String from, String to) {}

  private final long begunNanos = System.nanoTime();
  private final @Nullable String start;
  private @Nullable Outbox<?, String> outbox;
  private @Nullable Shortcut shortcut;

  /**
   * Starts at a position or a time.
   *
   * @param start a value of {@code x_after}; null for now, by a clock that is not known yet
   */
  public Progress(@Nullable String start) {
    this.start = start;
  }

  /** Returns the position; null while it is not known. */
  public synchronized @Nullable String place() {
    String reached = reached();
    return shortcut != null && shortcut.from.equals(reached) ? shortcut.to : reached;
  }

  private @Nullable String reached() {
    return outbox == null ? start : outbox.position();
  }

  /** Moves past events that the entry does not forward, unless it has left the first position. */
  public synchronized void pass(String from, String to) {
    String reached = reached();
    if (reached != null && from.equals(place())) {
      shortcut = new Shortcut(reached, to);
    }
  }

  /**
   * Continues with an empty outbox, and returns the position to read from.
   *
   * @param clock of the side that has the events
   */
  synchronized String resume(Outbox<?, String> next, InstantSource clock) {
    String place = place();
    if (place == null) {
      place = clock.instant().minusNanos(System.nanoTime() - begunNanos).toString();
    }
    next.pass(place);
    outbox = next;
    return place;
  }
}
