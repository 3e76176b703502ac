package io.starling.cluster.link;

import io.starling.cluster.link.Handshake.Side;
import io.starling.cluster.port.Endpoint;
import io.starling.cluster.wire.Octets;
import io.starling.wamp.auth.Hashes;
import org.jspecify.annotations.Nullable;

/**
 * The result of a link's handshake.
 *
 * @param side which end this is
 * @param number the link's number, the same at both ends
 * @param ticket authenticates the data connections
 * @param lanes the number of data connections
 * @param address the other node's cluster address
 * @param way the path that this node dialled, or the source of the accepted connection
 * @param carrier the name of the relaying node; null for a direct link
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

  /** Returns the token that authenticates this node's tunnel requests to the other node. */
  Octets pass() {
    return Octets.of(Hashes.sha256().digest(ticket.bytes()));
  }
}
