package io.starling.node.host;

import io.starling.cli.NodeUrl;
import io.starling.node.config.EffectiveConfiguration;
import io.starling.node.config.ListenerSettings;
import io.starling.settings.FileTrouble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Writes the {@link NodeUrl} of a node in development mode. */
public final class UrlFile {

  private UrlFile() {}

  /**
   * Writes the URL of a WebSocket listener, if one is open.
   *
   * @param listeners the open listeners with their addresses
   * @throws NodeException when it cannot be written
   */
  public static void write(
      Path dataDirectory, EffectiveConfiguration effective, Map<String, List<String>> listeners) {
    Map<String, ListenerSettings> settings = effective.configuration().listeners();
    for (Map.Entry<String, List<String>> listener : listeners.entrySet()) {
      ListenerSettings found = Objects.requireNonNull(settings.get(listener.getKey()));
      if (found.type() == ListenerSettings.Type.HTTP) {
        write(NodeUrl.file(dataDirectory), Banner.url(found, listener.getValue().getFirst()));
        return;
      }
    }
  }

  private static void write(Path file, String url) {
    try {
      Files.writeString(file, url + '\n');
    } catch (IOException e) {
      throw new NodeException(
          "the file " + file + " cannot be written: " + FileTrouble.reason(e), e);
    }
  }
}
