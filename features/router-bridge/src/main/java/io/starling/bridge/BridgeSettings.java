package io.starling.bridge;

import io.starling.kit.DocumentFiles;
import io.starling.settings.ByteSize;
import io.starling.settings.Key;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The section {@code bridges}. */
public record BridgeSettings(
    @Key(fallback = "[]", doc = "Files with [bridges](edge.md) that the node loads at every start.")
        List<Path> files,
    @Key(
            fallback = "16MiB",
            min = "64KiB",
            max = "1GiB",
            doc =
                "Memory for events that wait for a slow connection, per entry in a bridge's"
                    + " `topics`. When it is full, new events are lost unless they are durable.")
        ByteSize backlog,
    @Key(
            fallback = "10s",
            min = "100ms",
            max = "1h",
            doc =
                "Time without an answer from the remote router after which a bridge sends a ping.")
        Duration pingInterval,
    @Key(
            fallback = "5s",
            min = "100ms",
            max = "1h",
            doc = "How long a bridge waits for any progress after a ping before it reconnects.")
        Duration pingTimeout) {

  public BridgeSettings {
    files = List.copyOf(files);
  }

  DocumentFiles documentFiles() {
    return new DocumentFiles("bridges.files", files);
  }
}
