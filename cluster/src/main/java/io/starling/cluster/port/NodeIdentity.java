package io.starling.cluster.port;

import java.util.UUID;

/**
 * The identity of a node.
 *
 * @param name a unique display name of 1 to 64 characters
 * @param id generated once and stored with the node's data, or random without storage
 * @param start increases with each start of the same id
 * @param version the Starling version
 * @param zone the failure domain that the node runs in; empty for none
 */
public record NodeIdentity(String name, UUID id, long start, String version, String zone) {

  private static final int NAME_MAX = 64;

  public NodeIdentity {
    if (name.isBlank() || name.length() > NAME_MAX) {
      throw new IllegalArgumentException(
          "a node's name must have 1 to 64 characters: \"" + name + '"');
    }
  }
}
