package io.starling.gateway.files;

import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import java.nio.file.Path;

/** A directory whose files are served. */
public record FilesSettings(
    @Key(doc = "URL path for the files, such as `/web`.") String path,
    @Key(doc = "Directory that contains the files.") Path directory) {

  /** Refuses paths that no request has. */
  public FilesSettings {
    if (!path.startsWith("/") || path.endsWith("/")) {
      throw ConfigException.of("path", "has to begin with a slash and not end with one");
    }
  }
}
