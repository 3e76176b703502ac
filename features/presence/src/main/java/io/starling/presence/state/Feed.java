package io.starling.presence.state;

import io.starling.presence.state.PeerMessage.Changes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Sends this node's members to one other node. Small messages share an acknowledgement: the feed
 * asks for one, and waits, only when its window is full.
 *
 * <p>The feed keeps only the latest change of each member, and nothing for a member that joined and
 * left before it was sent. However slow the other node is, the feed therefore holds at most one
 * entry for each current member, and one for each member that the other node has.
 */
final class Feed {

  /** A message ends with the member that reaches this size, in bytes. */
  private static final int MESSAGE_SIZE = 128 << 10;

  /** The feed waits once this many bytes are unacknowledged. */
  private static final int WINDOW = 8 << 10;

  private static final int ID_BYTES = 16;

  /**
   * An unsent change.
   *
   * @param member null if the member has left
   * @param isKnown whether the other node may have an earlier state of the member
   */
  private record Pending(@Nullable Member member, boolean isKnown) {}

  private final Link link;
  private SequencedMap<MemberId, Pending> pending = new LinkedHashMap<>();
  private long unacknowledgedMessages;
  private int windowUsed;
  private boolean hasBacklog;

  Feed(Link link) {
    this.link = link;
  }

  /**
   * Queues a change.
   *
   * @param member null if the member has left
   * @param existed whether the member existed before this change
   */
  void add(MemberId id, @Nullable Member member, boolean existed) {
    Pending earlier = pending.get(id);
    boolean isKnown = earlier == null ? existed : earlier.isKnown();
    if (member == null && !isKnown) {
      pending.remove(id);
    } else {
      pending.put(id, new Pending(member, isKnown));
    }
  }

  boolean canSend() {
    return !isWindowFull() && !pending.isEmpty();
  }

  /** Returns whether the last message had no room for all changes. */
  boolean hasBacklog() {
    return hasBacklog;
  }

  private boolean isWindowFull() {
    return windowUsed >= WINDOW;
  }

  /** Sends the oldest changes. */
  void send() {
    List<Member> present = new ArrayList<>();
    List<MemberId> gone = new ArrayList<>();
    int size = 0;
    while (size < MESSAGE_SIZE && !pending.isEmpty()) {
      var next = pending.pollFirstEntry();
      MemberId id = next.getKey();
      size += ID_BYTES + id.room().realm().byteLength() + id.room().topic().byteLength();
      Member member = next.getValue().member();
      if (member == null) {
        gone.add(id);
      } else {
        present.add(member);
        size += member.size();
      }
    }
    hasBacklog = !pending.isEmpty();
    if (!hasBacklog) {
      pending = new LinkedHashMap<>(); // Releases the hash table.
    }
    unacknowledgedMessages++;
    windowUsed += size;
    link.send(new Changes(present, gone, isWindowFull()));
  }

  void acknowledged(long messages) {
    unacknowledgedMessages -= messages;
    if (unacknowledgedMessages == 0) {
      windowUsed = 0;
    }
  }
}
