package io.starling.cluster.relay;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A message between the two ends of a link, which other nodes can forward.
 *
 * @param link the link's number, which is the same at both ends
 * @param path the sender, the forwarding nodes and the receiver
 * @param sequence the number of the content, from 0 for each link and direction
 * @param acknowledged how many contents the sender has received
 * @param content present if the kind is {@link Kind#MESSAGE}
 * @param <M> a control message
 */
public record Parcel<M>(
    Kind kind, long link, List<UUID> path, long sequence, long acknowledged, @Nullable M content) {

  /** The purpose of a parcel. The ordinal is its number on the wire. */
  public enum Kind {
    /** Carries a control message. */
    MESSAGE,
    /** Only acknowledges messages. */
    ACK,
    /** Asks the dialer to open the link's connections. */
    OPEN,
    /** Allows the dialer to close the link's connections. */
    IDLE,
    /** Reports that the sender no longer has this link. */
    RESET
  }

  public Parcel {
    path = List.copyOf(path);
  }

  /** Returns whether the parcel travels on the link's own control connection. */
  boolean isDirect() {
    return path.size() == 2;
  }
}
