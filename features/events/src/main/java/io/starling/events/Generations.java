package io.starling.events;

import io.starling.store.disk.FileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the files of deleted histories. A history's folder contains an empty folder {@code
 * generation-NUMBER}, which names the {@link io.starling.security.durable.HistoryGeneration} of its
 * events. Only a higher generation deletes them: a store that was restored or has yet to catch up
 * reports a lower one.
 *
 * <p>Threads: safe for all; waits for the disk.
 */
final class Generations {

  private static final Logger LOG = LoggerFactory.getLogger(Generations.class);
  private static final String PREFIX = "generation-";

  private final HistoryFolders folders;
  private final Executor background;

  /** Looks at the events of a deleted history before their files are deleted. */
  @FunctionalInterface
  interface Inspection {

    /**
     * Inspects a folder that nothing else uses.
     *
     * @param generation the one that replaces the events
     */
    void inspect(Path folder, long generation);
  }

  Generations(HistoryFolders folders, Executor background) {
    this.folders = folders;
    this.background = background;
  }

  /** Prepares a folder, none of whose logs is open, for the events of a generation. */
  synchronized void enter(Path history, long generation, Inspection deleted) throws IOException {
    deleteOlder(history, generation, deleted);
    try {
      if (recorded(history).isEmpty()) {
        FileDisk.make(history.resolve(PREFIX + generation));
      }
    } catch (IOException full) { // Existing events must stay readable on a full disk.
      if (HistoryFolders.lastWrite(history).isEmpty()) {
        throw full;
      }
    }
  }

  /** Deletes a folder, none of whose logs is open, if its events are of an older generation. */
  synchronized void deleteOlder(Path history, long generation, Inspection deleted)
      throws IOException {
    if (generation > 0 && Files.isDirectory(history) && isOlder(history, generation)) {
      Path aside = folders.setAside(history);
      deleted.inspect(aside, generation);
      background.execute(() -> HistoryFolders.delete(aside));
      LOG.atInfo().addKeyValue("folder", history).log("deleted the events of a deleted history");
    }
  }

  /** Returns the folders that can be deleted. Waits for a running inspection, which needs one. */
  synchronized List<Path> leftovers() throws IOException {
    return folders.removed();
  }

  /**
   * An older version records no generation. If it has written events since the deletion, the folder
   * stays: those events were acknowledged for the new history.
   */
  private static boolean isOlder(Path history, long generation) throws IOException {
    OptionalLong recorded = recorded(history);
    OptionalLong known = recorded.isPresent() ? recorded : HistoryFolders.lastWrite(history);
    return known.isPresent() && known.getAsLong() < generation;
  }

  private static OptionalLong recorded(Path history) throws IOException {
    List<String> numbers = HistoryFolders.behind(PREFIX, history);
    return numbers.stream().mapToLong(Long::parseLong).max();
  }
}
