package io.starling.presence.state;

import java.util.List;

/**
 * A message between two nodes. Their link delivers messages in order, until it ends.
 *
 * <pre>
 *   Hello   ---&gt;           when the link is up
 *           &lt;--- Changes   at once, even if it is empty; all members are pending
 *           &lt;--- Changes   when there are some, until the feed's window is full
 *   Ack     ---&gt;           for all Changes so far, when one asks for it
 * </pre>
 *
 * <p>Both directions work this way. Any message shows that its sender is ready, so it does not
 * matter if one Hello arrives too early. A node without presence never answers, and gets no
 * members.
 */
public sealed interface PeerMessage {

  /** The sender is ready to receive members. */
  record Hello() implements PeerMessage {}

  /**
   * The latest state of some of the sender's members.
   *
   * @param needsAck whether the sender waits for an {@link Ack}
   */
  record Changes(List<Member> present, List<MemberId> gone, boolean needsAck)
      implements PeerMessage {}

  /** The sender has applied this many further {@link Changes}. */
  record Ack(long messages) implements PeerMessage {}

  /** The sender had no memory for some members, and asks for all of them again. */
  record Resend() implements PeerMessage {}
}
