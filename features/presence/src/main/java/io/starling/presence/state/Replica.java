package io.starling.presence.state;

import io.starling.presence.state.PeerMessage.Changes;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The members that one other node has sent over one link. */
final class Replica {

  /** How long to wait before asking again for members that did not fit in memory. */
  static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Link link;
  private final Rooms rooms;
  private final RealmMemory memory;
  private final Map<MemberId, Member> members = new HashMap<>();
  private long unacknowledged;
  private boolean needsResend;
  private long resendAt;
  private long incompleteUntil;

  Replica(Link link, Rooms rooms, RealmMemory memory) {
    this.link = link;
    this.rooms = rooms;
    this.memory = memory;
  }

  /**
   * Applies changes, and acknowledges them on request. Returns how many of them did not fit in
   * memory.
   */
  int apply(Changes changes, long now) {
    for (MemberId id : changes.gone()) {
      Member gone = members.remove(id);
      if (gone != null) {
        rooms.remove(gone, now);
      }
    }
    int skipped = 0;
    for (Member member : changes.present()) {
      skipped += put(member, now) ? 0 : 1;
    }
    if (skipped > 0 && !needsResend) {
      needsResend = true;
      resendAt = now + RETRY_NANOS;
      incompleteUntil = resendAt + RETRY_NANOS;
    }
    unacknowledged++;
    if (changes.needsAck()) {
      link.send(new PeerMessage.Ack(unacknowledged));
      unacknowledged = 0;
    }
    return skipped;
  }

  private boolean put(Member member, long now) {
    Member before = members.get(member.id());
    if (member.equals(before)) {
      return true;
    }
    if (!memory.reserveForReplica(member.room().realm(), rooms.growth(before, member))) {
      return false;
    }
    Member stored = rooms.put(before, member, now);
    members.put(stored.id(), stored);
    return true;
  }

  /** Returns when {@link #poll} has work, or {@link Tracker#NEVER}. */
  long nextPoll() {
    return needsResend ? resendAt : Tracker.NEVER;
  }

  /** Returns whether members were skipped, and no retry has passed since without skipping any. */
  boolean isIncomplete(long now) {
    return needsResend || now < incompleteUntil;
  }

  void poll(long now) {
    if (needsResend && now >= resendAt) {
      needsResend = false;
      link.send(new PeerMessage.Resend());
    }
  }

  /** Removes all members from their rooms. */
  void close(long now) {
    members.values().forEach(member -> rooms.remove(member, now));
  }
}
