package io.starling.cluster.link;

import io.starling.cluster.link.Handshake.Side;
import io.starling.cluster.port.Endpoint;
import io.starling.cluster.wire.Octets;
import io.starling.wamp.auth.Hashes;
import org.jspecify.annotations.Nullable;

/**
 * What the two ends have agreed upon.
 *
 * @param side which end this is
 * @param number the link's number, the same at both ends
 * @param ticket what data connections show
 * @param lanes the number of data connections
 * @param address where the other node is reached
 * @param way how this node has connected to it, or seen its connection come
 * @param carrier the name of the node that carries the link; null when there is none in between
 */
record LinkTerms(
    Hello peer,
    Side side,
    long number,
    Octets ticket,
    int lanes,
    Endpoint address,
    NodePath way,
    @Nullable String carrier) {

  /**
   * Returns what shows the other node that a connection to a third one is asked for by this one.
   */
  Octets pass() {
    return Octets.of(Hashes.sha256().digest(ticket.bytes()));
  }
}
