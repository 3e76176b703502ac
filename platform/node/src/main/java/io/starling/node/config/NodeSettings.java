package io.starling.node.config;

import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The section {@code node}: which node this is.
 *
 * @param name 1 to 255 letters, digits and {@code . _ @ -}
 * @param dataDir relative paths start at the working directory
 */
public record NodeSettings(
    @Key(
            fallback = "starling",
            doc =
                "The node's name in logs, metrics and administration. It must be unique in a"
                    + " cluster, where it defaults to the host name.")
        String name,
    @Key(
            fallback = "data",
            doc = "Directory for [all of the node's data](operations.md#keep-or-move-the-data).")
        Path dataDir,
    @Key(
            unset = "none",
            doc =
                "Identifies the pod or machine. A node that has left its cluster [joins"
                    + " again](recovery.md#reuse-a-volume) once this value changes.")
        @Nullable String instance,
    @Key(
            unset = "none",
            doc =
                "The id of a removed member. The node with that id [joins again with its"
                    + " data](recovery.md#recover-the-data-of-a-removed-node), under a new id.")
        @Nullable String rejoin,
    @Key(
            unset = "only when all nodes have answered",
            doc =
                "Whether a node with an empty disk may [start a new"
                    + " cluster](cluster.md#an-empty-node-waits-for-its-cluster). Set `true` for"
                    + " one start only.")
        @Nullable Boolean bootstrap,
    @Key(
            fallback = "1",
            min = "1",
            max = "4096",
            doc =
                "Number of empty nodes that must be linked to start a new cluster. Set it if a name"
                    + " in `cluster.join` resolves only to running nodes.")
        int bootstrapNodes,
    @Key(
            fallback = "0s",
            zero = "the data is not copied",
            min = "1s",
            max = "24h",
            doc =
                "How long a stopping node may take to [copy its data to other"
                    + " nodes](cluster.md#compose-and-autoscalers), after its drain.")
        Duration handOverOnStop,
    @Key(
            fallback = "30s",
            zero = "the node keeps running",
            min = "30s",
            max = "1h",
            doc =
                "How long a cluster node's [disk can stall](monitoring.md#stalled-disks) before the"
                    + " node exits.")
        Duration exitOnDiskStall) {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._@-]{1,255}");

  /** Refuses an invalid name with a {@link ConfigException}. */
  public NodeSettings {
    if (!NAME.matcher(name).matches()) {
      throw ConfigException.of(
          "name", "'" + name + "' is not allowed; allowed: 1 to 255 letters, digits and . _ @ -");
    }
  }
}
