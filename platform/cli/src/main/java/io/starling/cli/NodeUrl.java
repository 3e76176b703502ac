package io.starling.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The file in which a node in development mode, or a project's {@code npm start}, records where
 * clients connect. The node's ports can change between starts, so commands use this file to find a
 * node by its name or folder.
 */
public final class NodeUrl {
  private NodeUrl() {}

  /** Returns the path of the file in a node's data directory. */
  public static Path file(Path dataDirectory) {
    return dataDirectory.resolve("url");
  }

  /** Reads the URL that the node wrote at its last start. */
  static String read(Path dataDirectory) throws IOException {
    return Files.readString(file(dataDirectory)).strip();
  }

  /**
   * Returns the recorded URL if it is on this machine. The user has not named the file, which may
   * have come with a download, so it must not direct a login to another machine.
   */
  static Optional<String> findLocal(Path dataDirectory) {
    try {
      return Optional.of(read(dataDirectory))
          .filter(url -> url.startsWith("ws://") && PasswordLogins.arePrivate(List.of(url), false));
    } catch (IOException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
