package io.starling.node.config;

import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import java.nio.file.Path;
import java.util.regex.Pattern;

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
        Path dataDir) {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._@-]{1,255}");

  /** Refuses other names with a {@link ConfigException}. */
  public NodeSettings {
    if (!NAME.matcher(name).matches()) {
      throw ConfigException.of(
          "name", "'" + name + "' is not allowed; allowed: 1 to 255 letters, digits and . _ @ -");
    }
  }
}
