package io.starling.events;

import io.starling.events.HistoryFolders.Uncounted;
import io.starling.store.disk.FileDisk;
import io.starling.store.disk.FileFolder;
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
 * <p>The old events are first set aside as {@link Uncounted}, and deleted only after their
 * inspection has succeeded. A crash can therefore repeat an inspection, but never skips one.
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
     * Inspects a folder that nothing else uses. If this throws, the folder stays.
     *
     * @param generation the one that replaces the events
     */
    void inspect(Path folder, long generation);
  }

  /** The executor must run one task at a time. */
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
      Uncounted events = new Uncounted(history, generation);
      folders.setAside(events);
      dispose(events, deleted);
    }
  }

  /** Inspects and deletes events in the background, unless an earlier call has deleted them. */
  void dispose(Uncounted events, Inspection deleted) {
    background.execute(
        () -> {
          try {
            if (Files.isDirectory(events.folder())) {
              deleted.inspect(events.folder(), events.generation());
              FileFolder.delete(folders.setAside(events.folder()));
              LOG.atInfo()
                  .addKeyValue("folder", events.history())
                  .log("deleted the events of a deleted history");
            }
          } catch (IOException | RuntimeException failure) {
            if (Files.exists(events.folder())) { // Otherwise, its realm was deleted too.
              LOG.atWarn()
                  .addKeyValue("folder", events.folder())
                  .addKeyValue("error", failure)
                  .log("cannot remove a deleted history's events; retrying within an hour");
            }
          }
        });
  }

  /**
   * A folder can have no recorded generation. If events were written to it since the deletion, it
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
