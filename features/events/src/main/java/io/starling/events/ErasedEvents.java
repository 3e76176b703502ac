package io.starling.events;

import io.starling.events.EventStorage.Name;
import io.starling.events.erasure.Eraser;
import io.starling.events.erasure.RealmErasures;
import io.starling.kit.log.LocalLog;
import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.history.api.Place;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.TopicMatch;
import io.starling.store.log.JournalEntry;
import io.starling.store.log.Redaction;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.Uri;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the erased events of a history with placeholders. A placeholder keeps only the event's
 * publication id, time and position. It is an ordinary event with an empty topic, for which no
 * session is eligible, so readers skip it without counting a loss.
 *
 * <p>Threads: safe for all.
 */
final class ErasedEvents implements Redaction {

  private static final Uri NO_TOPIC = Uri.of("");
  private static final Receivers NO_SESSION = new Receivers(null, null, null, Set.of(), null, null);

  private final Name history;
  private final Eraser eraser;

  /** Created on first use, because it is large. Guarded by this. */
  private @Nullable EventReader reader;

  ErasedEvents(Name history, Eraser eraser) {
    this.history = history;
    this.eraser = eraser;
  }

  @Override
  public JournalEntry apply(JournalEntry entry) {
    RealmErasures erasures = eraser.of(history.realm());
    if (erasures == null
        || LocalLog.isLost(entry)
        || !erasures.covers(entry.id(), entry.millis(), () -> read(entry).event().topic())) {
      return entry;
    }
    Entry event = read(entry);
    return event.event().topic().length() == 0 ? entry : placeholder(entry, event.position());
  }

  private synchronized Entry read(JournalEntry entry) {
    if (reader == null) {
      reader = new EventReader();
    }
    return Objects.requireNonNull(reader.read(entry));
  }

  /** Returns an entry of the same length. The realm's name, which readers ignore, pads it. */
  static JournalEntry placeholder(JournalEntry entry, long position) {
    int length = entry.bytes().length;
    Place watermarks = EventReader.watermarks(entry);
    if (write(entry, position, watermarks, 0, 0).bytes().length > length) {
      watermarks = null; // The event had no watermarks of its own.
    }
    // The padding's length is a varint, so some sizes need one more byte from another varint.
    for (long publisher : new long[] {0, 1 << 7}) {
      int padding = length - write(entry, position, watermarks, publisher, 0).bytes().length;
      for (int tried = padding; tried >= Math.max(0, padding - Integer.BYTES); tried--) {
        JournalEntry padded = write(entry, position, watermarks, publisher, tried);
        if (padded.bytes().length == length) {
          return padded;
        }
      }
    }
    throw new IllegalStateException("no placeholder has a length of " + length + " bytes");
  }

  private static JournalEntry write(
      JournalEntry entry, long position, @Nullable Place watermarks, long publisher, int padding) {
    KeptEvent empty =
        new KeptEvent(
            entry.id(),
            NO_TOPIC,
            publisher,
            true,
            NO_SESSION,
            null,
            -1,
            null,
            Map.of(),
            Payload.EMPTY,
            null);
    return new EventWriter(Uri.of(" ".repeat(padding)))
        .write(new Entry(position, entry.millis(), empty), watermarks);
  }

  @Override
  public long version() {
    RealmErasures erasures = eraser.of(history.realm());
    return erasures == null ? 0 : erasures.version();
  }

  @Override
  public @Nullable Collection<Long> idsSince(long version) {
    RealmErasures erasures = eraser.of(history.realm());
    return erasures == null
        ? List.of()
        : erasures.publicationsSince(
            version, topic -> TopicMatch.matches(history.match(), history.uri(), topic));
  }
}
