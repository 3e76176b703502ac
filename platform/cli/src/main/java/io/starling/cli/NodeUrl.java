package io.starling.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The file in which a node in development mode records where clients connect. The node's ports can
 * change between starts, so commands use this file to find a node by its name.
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
}
