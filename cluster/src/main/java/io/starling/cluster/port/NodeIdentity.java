package io.starling.cluster.port;

import java.util.UUID;

/**
 * Who this node is.
 *
 * @param name for people, different from that of all others; 1 to 64 characters
 * @param id made once and kept with the node's data, or random where nothing is kept
 * @param start rises with each start of the same id
 * @param version the version of the program
 * @param zone the failure domain that the node runs in; empty for none
 */
public record NodeIdentity(String name, UUID id, long start, String version, String zone) {

  private static final int NAME_MAX = 64;

  /** Checks the name. */
  public NodeIdentity {
    if (name.isBlank() || name.length() > NAME_MAX) {
      throw new IllegalArgumentException(
          "a node's name must have 1 to 64 characters: \"" + name + '"');
    }
  }
}
