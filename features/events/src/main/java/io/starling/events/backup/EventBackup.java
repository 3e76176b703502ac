package io.starling.events.backup;

import io.starling.administration.backup.EventArchive;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Writes the events of a backup. It first notes where all histories end, and then copies them up to
 * there, so events that are published during the backup are left out of all histories alike.
 *
 * <p>Threads: safe for all; waits for disks and other nodes.
 */
public final class EventBackup implements EventArchive {

  private final EventSource source;

  /** Creates a writer that reads from a source. */
  public EventBackup(EventSource source) {
    this.source = source;
  }

  @Override
  public List<Count> survey(Collection<Uri> realms) {
    long histories = realms.stream().mapToInt(realm -> source.histories(realm).size()).sum();
    return List.of(
        new Count("durable histories", histories),
        new Count("retained events", countRetained(realms)));
  }

  private long countRetained(Collection<Uri> realms) {
    return realms.stream().mapToLong(source::countRetained).sum();
  }

  @Override
  public Outcome write(Collection<Uri> realms, Sink sink) throws IOException {
    List<HistoryCopy> copies = new ArrayList<>();
    for (Uri realm : realms) {
      for (Chunk.History history : source.histories(realm)) {
        copies.add(new HistoryCopy(source, history));
      }
    }
    long retained = countRetained(realms);
    for (Uri realm : realms) {
      source.readRetained(realm, batch -> sink.write(batch.encode()));
    }
    for (HistoryCopy copy : copies) {
      copy.writeTo(sink);
    }
    long events = copies.stream().mapToLong(HistoryCopy::events).sum();
    return new Outcome(
        List.of(new Count("durable_events", events), new Count("retained_events", retained)),
        warnings(copies));
  }

  private static List<String> warnings(List<HistoryCopy> copies) {
    List<String> warnings = new ArrayList<>();
    copies.stream()
        .filter(copy -> !copy.isWhole())
        .map(copy -> copy.history().realm())
        .distinct()
        .forEach(
            realm ->
                warnings.add(
                    "a node did not answer for realm "
                        + realm
                        + "; events that only it holds are not in the backup"));
    for (HistoryCopy copy : copies) {
      if (copy.missing() > 0) {
        warnings.add(
            copy.missing()
                + " events of history "
                + copy.history().uri()
                + " in realm "
                + copy.history().realm()
                + " are damaged, or were evicted before they could be copied");
      }
    }
    return warnings;
  }
}
