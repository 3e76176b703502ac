package io.starling.kit;

import io.starling.kit.data.StoredData;
import io.starling.store.log.JournalKeys;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Function;

/** The features' folders in this node's data directory. */
public interface DataFolders {

  /**
   * Gives a feature a folder in the data directory, and adds its data to the node's lifecycle. Call
   * it while the feature is opened.
   *
   * @param open gets the folder, which may not exist yet
   */
  <T extends StoredData> T keep(String folder, Function<Path, T> open);

  /**
   * Declares that a feature refuses data while the disk has less free space. This node then owns no
   * jobs, unless no other node has room.
   */
  void requireFreeSpace(long bytes);

  /** Returns a folder for files whose loss is harmless. It may not exist yet. */
  Path scratch(String folder);

  /** Returns what encrypts journals of the feature in its {@linkplain #keep folder}. */
  JournalKeys journalKeys();

  /** Returns how long running work can delay {@link StoredData#handOver}. */
  Duration handOverPatience();
}
