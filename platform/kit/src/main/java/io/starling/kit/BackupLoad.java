package io.starling.kit;

import io.starling.administration.backup.EventArchive;
import io.starling.kit.data.StoredData;
import io.starling.store.disk.FileFolder;
import io.starling.store.log.JournalKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * A backup with events whose realms have just been loaded into the data directory of a stopped
 * node.
 *
 * @param wasEmpty whether the directory had no data before the load was first attempted
 * @param incarnations the new incarnation of each loaded realm, by URI
 */
public record BackupLoad(
    Path data,
    boolean wasEmpty,
    Map<String, Integer> incarnations,
    JournalKeys keys,
    Reader archives) {

  /**
   * Returns a feature's data folder. If only an interrupted attempt can have written there, it
   * deletes the folder first, so call it once.
   */
  public Path prepareFolder(String name) throws IOException {
    Path folder = data.resolve(name);
    if (wasEmpty) {
      FileFolder.deleteOrThrow(folder);
    }
    return folder;
  }

  /** Reads the backup. */
  @FunctionalInterface
  public interface Reader {

    /** Passes the chunks of one of the {@link StoredData#archives} to a sink. */
    void read(String name, EventArchive.Sink sink) throws IOException;
  }
}
