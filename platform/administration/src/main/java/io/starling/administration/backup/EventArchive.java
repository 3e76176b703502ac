package io.starling.administration.backup;

import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.util.Collection;
import java.util.List;

/**
 * Provides the stored events for backups, as a stream of opaque chunks.
 *
 * <p>Threads: safe for all; waits for disks and other nodes.
 */
public interface EventArchive {

  /** For a node that stores no events. */
  EventArchive NONE =
      new EventArchive() {
        @Override
        public Contents survey(Collection<Uri> realms) {
          return new Contents(0, 0);
        }

        @Override
        public Outcome write(Collection<Uri> realms, Sink sink) {
          return new Outcome(0, 0, List.of());
        }
      };

  /** Takes the chunks in order. */
  @FunctionalInterface
  interface Sink {
    /** Takes the next chunk. */
    void write(byte[] chunk) throws IOException;
  }

  /** The number of durable histories and of retained events in some realms. */
  record Contents(int histories, long retained) {}

  /**
   * The number of durable and of retained events that were written.
   *
   * @param warnings name the events that are missing
   */
  record Outcome(long durable, long retained, List<String> warnings) {}

  /** Returns what a backup without events leaves out. */
  Contents survey(Collection<Uri> realms);

  /** Writes the events that these realms have now, on all nodes. */
  Outcome write(Collection<Uri> realms, Sink sink) throws IOException;
}
