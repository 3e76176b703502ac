package io.starling.cluster.link;

import io.starling.cluster.wire.ControlMessage.Ids;
import io.starling.cluster.wire.Octets;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** What two nodes say to each other until they are linked. */
sealed interface Greeting {

  /**
   * Who the sender claims to be.
   *
   * @param nonce random bytes, different for each connection
   */
  record Introduced(Hello hello, Octets nonce) implements Greeting {}

  /**
   * That the sender knows the secret.
   *
   * @param proofs one for each secret that it has; of the acceptor the one that matched
   */
  record Proven(List<Octets> proofs) implements Greeting {

    /** Makes an immutable copy. */
    public Proven {
      proofs = List.copyOf(proofs);
    }
  }

  /**
   * That the sender agrees to the link.
   *
   * @param ticket what data connections show to belong to the link; empty from the dialer, which
   *     opens them
   * @param last what the sender got on the last link between the same two processes, or null
   * @param carrier the name of the node that carries the link; null when there is none in between,
   *     and from the acceptor, which does not know
   * @param ids the sender's ids, which a request can need before the control connection brings them
   */
  record Agreed(Octets ticket, @Nullable Tally last, @Nullable String carrier, @Nullable Ids ids)
      implements Greeting {}

  /** That the receiver is refused. */
  record Refused(Refusal refusal) implements Greeting {}

  /**
   * The first and only greeting on a data connection, from who dialled.
   *
   * @param ticket from {@link Agreed}
   * @param number which of the link's data connections this is, from 0
   */
  record LaneOpened(Octets ticket, int number) implements Greeting {}

  /**
   * The first greeting on a connection that is to lead to a third node: what follows is carried
   * there as soon as the receiver has answered with {@link Ready}.
   *
   * @param pass shows that the sender is linked to the receiver
   * @param node the third node
   */
  record TunnelWanted(Octets pass, UUID node) implements Greeting {}

  /**
   * Asks the dialer of a link to reopen its connections. The reply is {@link Ready}.
   *
   * @param link the link's number
   */
  record LinkWanted(long link) implements Greeting {}

  /**
   * That the sender can take what the other one sends: on a data connection from the acceptor, on
   * the control connection from the dialer, when all data connections are there.
   */
  record Ready() implements Greeting {}

  /**
   * What came over a link that has ended.
   *
   * @param link the link's number
   * @param events the events that the teller received on it
   */
  record Tally(long link, long events) {}
}
