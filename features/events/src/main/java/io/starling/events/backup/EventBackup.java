package io.starling.events.backup;

import io.starling.administration.backup.EventArchive;
import io.starling.kit.log.LogBackup;
import io.starling.router.history.api.Place;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Writes the events of a backup. It first notes where all histories end, and then copies them up to
 * there, so events that are published during the backup are left out of all histories alike.
 *
 * <p>Threads: safe for all; waits for disks and other nodes.
 */
public final class EventBackup implements EventArchive {

  private static final Place END = Place.at(Long.MAX_VALUE);

  /** Ends the copy of one history, but not the backup. */
  private static final class HistoryDeleted extends IOException {
    private static final long serialVersionUID = 1L;

    HistoryDeleted(Chunk.History history, IOException cause) {
      super("history " + history.uri() + " in realm " + history.realm(), cause);
    }

    String warning() {
      return getMessage() + " was deleted during the backup, which may lack its events";
    }
  }

  private final EventSource source;

  /** Creates a writer that reads from a source. */
  public EventBackup(EventSource source) {
    this.source = source;
  }

  @Override
  public List<String> survey(Uri realm) {
    return EventArchive.counted(source.countRetained(realm), "retained event");
  }

  @Override
  public Outcome write(Collection<Uri> realms, Sink sink) throws IOException {
    Map<Chunk.History, LogBackup> copies = new LinkedHashMap<>();
    List<String> deleted = new ArrayList<>();
    for (Uri realm : realms) {
      for (Chunk.History history : source.histories(realm)) {
        LogBackup.Source pages = after -> read(history, new Place(0, after));
        try {
          copies.put(history, new LogBackup("history " + history.uri(), pages, read(history, END)));
        } catch (HistoryDeleted gone) {
          deleted.add(gone.warning());
        }
      }
    }
    long retained = realms.stream().mapToLong(source::countRetained).sum();
    for (Uri realm : realms) {
      source.readRetained(realm, batch -> sink.write(batch.encode()));
    }
    for (Map.Entry<Chunk.History, LogBackup> copy : copies.entrySet()) {
      try {
        copy.getValue()
            .writeTo(
                (sequence, first, events) ->
                    sink.write(new Chunk.Durable(copy.getKey(), sequence, first, events).encode()));
      } catch (HistoryDeleted gone) {
        deleted.add(gone.warning());
      }
    }
    long events = copies.values().stream().mapToLong(LogBackup::entries).sum();
    return new Outcome(
        List.of(new Count("durable_events", events), new Count("retained_events", retained)),
        Stream.concat(warnings(copies).stream(), deleted.stream()).toList());
  }

  private LogBackup.Page read(Chunk.History history, Place after) throws IOException {
    try {
      return source.read(history, after);
    } catch (IOException failure) {
      throw source.isDeleted(history) ? new HistoryDeleted(history, failure) : failure;
    }
  }

  private static List<String> warnings(Map<Chunk.History, LogBackup> copies) {
    List<String> warnings = new ArrayList<>();
    copies.entrySet().stream()
        .filter(copy -> !copy.getValue().isWhole())
        .map(copy -> copy.getKey().realm())
        .distinct()
        .forEach(
            realm ->
                warnings.add(
                    "a node did not answer for realm "
                        + realm
                        + "; events that only it holds are not in the backup"));
    for (Map.Entry<Chunk.History, LogBackup> copy : copies.entrySet()) {
      long missing = copy.getValue().missing();
      if (missing > 0) {
        warnings.add(
            missing
                + " events of history "
                + copy.getKey().uri()
                + " in realm "
                + copy.getKey().realm()
                + " are damaged, or were evicted before they could be copied");
      }
    }
    return warnings;
  }
}
