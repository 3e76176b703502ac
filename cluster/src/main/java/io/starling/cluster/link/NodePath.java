package io.starling.cluster.link;

import io.starling.cluster.link.Greeting.TunnelWanted;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * The path to a node: direct, or through a tunnel.
 *
 * @param address the address to connect to
 * @param carrier the name of the relaying node at that address; null for a direct path
 * @param tunnel the request to send to the relaying node
 */
record NodePath(
    InetSocketAddress address, @Nullable String carrier, @Nullable TunnelWanted tunnel) {

  /** Returns a direct path. */
  static NodePath straightTo(InetSocketAddress address) {
    return new NodePath(address, null, null);
  }
}
