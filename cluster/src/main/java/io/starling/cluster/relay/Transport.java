package io.starling.cluster.relay;

import java.util.List;

/**
 * The connections of one {@link OnDemandLink}, and the receiver of its relayed messages. The real
 * one uses sockets, and the simulation has its own.
 *
 * @param <M> a control message
 */
public interface Transport<M> {

  /** Writes a message to the control connection. */
  void write(M message);

  /** Writes parcels to the control connection, as one message. */
  void writeParcels(List<Parcel<M>> parcels);

  /** Returns whether the control connection accepts more without queuing it. */
  boolean isWritable();

  /** Returns whether calls or events are waiting for a data connection. */
  boolean hasWaitingData();

  /** Returns whether the connections must stay open, because they were used or cannot reopen. */
  boolean isNeeded();

  /** Returns whether both nodes have a zone, and it is the same. */
  boolean isInSameZone();

  /**
   * Makes one attempt to open the connections, unless an attempt is in progress. The dialer opens
   * the missing ones. The acceptor contacts the dialer, and asks it to do so.
   */
  void connect();

  /** Closes the data connections without loss, then calls {@link OnDemandLink#drained}. */
  void drain();

  /**
   * Ends this node's output on the control connection. The other node replies by ending its own.
   */
  void endOutput();

  /** Handles a message that arrived in a parcel. */
  void deliver(M message);

  /** Ends the link. */
  void fail(String reason);
}
