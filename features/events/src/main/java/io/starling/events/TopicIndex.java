package io.starling.events;

import io.starling.router.port.TopicPattern;
import io.starling.store.disk.Disk;
import io.starling.store.log.Journal;
import io.starling.store.log.KeyIndex;
import io.starling.store.log.KeyIndex.Numbered;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Finds the events of a subscription in a log that has many other topics.
 *
 * <p>Threads: safe for all; waits for the disk.
 */
final class TopicIndex {

  private static final int EVENTS_MAX = 4_096;

  private final TopicKeys keys;
  private final KeyIndex index;

  TopicIndex(TopicPattern history, Journal journal, Disk disk) {
    this.keys = new TopicKeys(history);
    this.index = new KeyIndex(journal, disk, keys);
  }

  /**
   * Searches from one number towards another; see {@link KeyIndex#find}. If it returns no event,
   * the caller has to read all of them.
   *
   * @param topics null for all
   */
  List<Numbered> find(@Nullable TopicPattern topics, long from, long to, int most, long bytes)
      throws IOException {
    OptionalInt key = topics == null ? OptionalInt.empty() : keys.of(topics);
    if (key.isEmpty()) {
      return List.of();
    }
    return index.find(key.getAsInt(), from, to, Math.min(most, EVENTS_MAX), bytes);
  }

  /** Indexes one more full segment, so that the first reader does not have to. */
  void buildNext() throws IOException {
    if (keys.areUseful()) {
      index.buildNext();
    }
  }
}
