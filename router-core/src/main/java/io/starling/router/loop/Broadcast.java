package io.starling.router.loop;

import io.starling.router.port.SharedFrames;
import io.starling.wamp.message.Event;
import org.jspecify.annotations.Nullable;

/**
 * An event for several receivers on one loop. It owns its encoded frames for as long as a receiver
 * waits for it, so the receivers share them whatever is sent in between.
 *
 * <p>Threads: belongs to one loop.
 */
public final class Broadcast {

  private final Event event;
  private @Nullable SharedFrames frames;
  private @Nullable Broadcast forAutobahn;
  private int waitingReceivers;

  /** Creates a broadcast, which holds no frame until it is sent. */
  public Broadcast(Event event) {
    this.event = event;
  }

  public Event event() {
    return event;
  }

  void addReceiver() {
    waitingReceivers++;
  }

  /** Called when a receiver has been served. The last one releases the frames. */
  void removeReceiver() {
    if (--waitingReceivers == 0) {
      release();
    }
  }

  private void release() {
    if (frames != null) {
      frames.clear();
      frames = null;
    }
    if (forAutobahn != null) {
      forAutobahn.release();
    }
  }

  /** Returns the form of this broadcast that Autobahn gets. It lasts as long as this one. */
  Broadcast forAutobahn(AutobahnDialect dialect) {
    if (event.details().passthru() == null) {
      return this;
    }
    if (forAutobahn == null) {
      forAutobahn = new Broadcast((Event) dialect.translate(event));
    }
    return forAutobahn;
  }

  /** Returns the shared frames of one of its forms, or null if there is only one receiver. */
  @Nullable SharedFrames framesOf(Broadcast form) {
    if (form.frames == null && waitingReceivers > 1) {
      form.frames = new SharedFrames();
    }
    return form.frames;
  }
}
