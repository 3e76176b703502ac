package io.starling.bridge;

import io.starling.settings.ByteSize;
import io.starling.settings.Key;
import java.nio.file.Path;
import java.util.List;

/** The section {@code bridges}. */
public record BridgeSettings(
    @Key(
            fallback = "[]",
            doc = "Files with [bridges](edge.md) to other clusters, which each start loads.")
        List<Path> files,
    @Key(
            fallback = "16MiB",
            min = "64KiB",
            max = "1GiB",
            doc =
                "Events that wait in memory for a slow line, for each entry of a bridge's `topics`."
                    + " Further ones are lost, unless they are durable.")
        ByteSize backlog) {

  public BridgeSettings {
    files = List.copyOf(files);
  }
}
