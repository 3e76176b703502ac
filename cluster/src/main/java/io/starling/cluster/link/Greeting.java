package io.starling.cluster.link;

import io.starling.cluster.wire.ControlMessage.Ids;
import io.starling.cluster.wire.Octets;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The messages that two nodes exchange before they are linked. */
sealed interface Greeting {

  /**
   * The sender's claimed identity.
   *
   * @param nonce random bytes, different for each connection
   */
  record Introduced(Hello hello, Octets nonce) implements Greeting {}

  /**
   * Proves that the sender knows the secret.
   *
   * @param proofs one for each of the dialer's secrets; the acceptor proves only the matching one
   */
  record Proven(List<Octets> proofs) implements Greeting {

    public Proven {
      proofs = List.copyOf(proofs);
    }
  }

  /**
   * The sender agrees to the link.
   *
   * @param ticket authenticates the link's data connections; empty from the dialer, which opens
   *     them
   * @param last what the sender received on the last link between the same two processes, or null
   * @param carrier the name of the relaying node; null for a direct link, and from the acceptor,
   *     which does not know it
   * @param ids the sender's ids, which a request can need before the control connection brings them
   */
  record Agreed(Octets ticket, @Nullable Tally last, @Nullable String carrier, @Nullable Ids ids)
      implements Greeting {}

  /** The sender refuses the link. */
  record Refused(Refusal refusal) implements Greeting {}

  /**
   * The dialer's only greeting on a data connection.
   *
   * @param ticket from {@link Agreed}
   * @param number the connection's index within the link, from 0
   */
  record LaneOpened(Octets ticket, int number) implements Greeting {}

  /**
   * Requests a tunnel, as the first greeting on a connection. The receiver answers with {@link
   * Ready}, and forwards all further bytes.
   *
   * @param pass proves that the sender is linked to the receiver
   * @param node the tunnel's destination
   */
  record TunnelWanted(Octets pass, UUID node) implements Greeting {}

  /**
   * Asks the dialer of a link to reopen its connections. The reply is {@link Ready}.
   *
   * @param link the link's number
   */
  record LinkWanted(long link) implements Greeting {}

  /**
   * The sender is ready to receive. The acceptor sends it on each data connection, and the dialer
   * on the control connection, once all data connections are open.
   */
  record Ready() implements Greeting {}

  /**
   * The event count of a link that has ended.
   *
   * @param link the link's number
   * @param events the events that the sender received on it
   */
  record Tally(long link, long events) {}
}
