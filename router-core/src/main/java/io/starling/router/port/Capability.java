package io.starling.router.port;

/**
 * Something that a new version of the cluster protocol adds. Code asks whether a node has a
 * capability, and compares no versions. Declare one as a constant while nodes without it can still
 * be in the cluster.
 *
 * @param since the first version that has it
 */
public record Capability(int since) {

  /** The highest version that this program speaks. */
  public static final int CURRENT_PROTOCOL = 12;

  /** Returns whether a node with this highest protocol version has the capability. */
  public boolean isIn(int protocol) {
    return protocol >= since;
  }
}
