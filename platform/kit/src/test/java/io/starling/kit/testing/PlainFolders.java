package io.starling.kit.testing;

import io.starling.kit.DataFolders;
import io.starling.kit.data.StoredData;
import io.starling.store.log.JournalKeys;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Function;

/**
 * Data folders without encryption or a lifecycle.
 *
 * @param data null for a node without a disk
 */
public record PlainFolders(Path data) implements DataFolders {

  @Override
  public <T extends StoredData> T keep(String folder, Function<Path, T> open) {
    return open.apply(scratch(folder));
  }

  @Override
  public void requireFreeSpace(long bytes) {}

  @Override
  public Path scratch(String folder) {
    return Objects.requireNonNull(data, "this node has no disk").resolve(folder);
  }

  @Override
  public JournalKeys journalKeys() {
    return JournalKeys.NONE;
  }

  @Override
  public Duration handOverPatience() {
    return Duration.ZERO;
  }
}
