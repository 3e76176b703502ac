package io.starling.kit.files;

import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A directory whose files are served. */
public record FilesSettings(
    @Key(doc = "URL path for the files, such as `/web`. With `/`, APIs take precedence over files.")
        String path,
    @Key(doc = "Directory that contains the files.") Path directory,
    @Key(fallback = "[]", doc = "Names of the listeners that serve the files. Empty means all.")
        List<String> listeners,
    @Key(
            unset = "missing files get 404",
            doc =
                "File in the directory that is served in place of a missing file, such as"
                    + " `index.html`.")
        @Nullable String defaultFile) {

  /** Refuses paths that no request can match. */
  public FilesSettings {
    listeners = List.copyOf(listeners);
    if (!path.startsWith("/") || (path.endsWith("/") && !path.equals("/"))) {
      throw ConfigException.of("path", "must begin with a slash, and must not end with one");
    }
  }

  /** Returns whether the files are served at {@code /}. */
  public boolean isRoot() {
    return path.equals("/");
  }
}
