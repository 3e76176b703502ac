package io.starling.router.broker;

import io.starling.router.heap.Lease;
import io.starling.router.history.Follower;
import io.starling.router.loop.Mail;
import io.starling.router.port.Access;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.realm.AccessRequest;
import io.starling.router.realm.Decision;
import io.starling.router.realm.Rules;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The subscribers of one subscription on one loop, in no particular order. Adding and removing take
 * constant time.
 *
 * <p>A member with {@code x_separate} has a group of its own, whose id only its session knows.
 * Events reach that group through the shared one.
 *
 * <p>Threads: belongs to one loop.
 */
final class Members {

  final long id;
  final Uri uri;
  final MatchPolicy match;
  private Members shared = this;
  private @Nullable Map<Subscriber, Set<Members>> separate;
  private @Nullable Membership[] members = new @Nullable Membership[2];
  private int size;
  private int replayed;
  private int replaying;
  private int following;

  Members(long id, Uri uri, MatchPolicy match) {
    this.id = id;
    this.uri = uri;
    this.match = match;
  }

  /** Returns the group that has the subscription's public id. */
  Members shared() {
    return shared;
  }

  /** Creates a group for one member. It ends when that member is removed. */
  Members addSeparate(long ownId, Subscriber subscriber) {
    Members group = new Members(ownId, uri, match);
    group.shared = this;
    if (separate == null) {
      separate = new LinkedHashMap<>();
    }
    separate.computeIfAbsent(subscriber, _ -> new LinkedHashSet<>(2)).add(group);
    return group;
  }

  boolean hasSeparate() {
    return separate != null && !separate.isEmpty();
  }

  /** Returns a copy, because a delivery can close a session. */
  List<Members> separate() {
    return separate == null ? List.of() : separate.values().stream().flatMap(Set::stream).toList();
  }

  /** Returns whether a session is in this group or in a separate one. */
  boolean includes(Subscriber subscriber) {
    return subscriber.membership(id) != null
        || (separate != null && separate.containsKey(subscriber));
  }

  /** Returns a session's memberships in this group and in the separate ones. */
  List<Membership> of(Subscriber subscriber) {
    Set<Members> own = separate == null ? Set.of() : separate.getOrDefault(subscriber, Set.of());
    return Stream.concat(
            Stream.ofNullable(subscriber.membership(id)), own.stream().map(it -> it.member(0)))
        .toList();
  }

  /** Returns each session of this group and of the separate ones once. */
  Stream<Subscriber> subscribers() {
    Stream<Subscriber> here = IntStream.range(0, size).mapToObj(this::get);
    return separate == null ? here : Stream.concat(here, separate.keySet().stream()).distinct();
  }

  Membership add(Subscriber subscriber) {
    return append(new Membership(this, subscriber, size));
  }

  /** Adds a member that gets retained events. */
  Membership addReplayed(Subscriber subscriber, boolean keepsRetainFlag) {
    replayed++;
    return append(new Replayed(this, subscriber, size, keepsRetainFlag));
  }

  private Membership append(Membership membership) {
    if (size == members.length) {
      members = Arrays.copyOf(members, 2 * size);
    }
    members[size++] = membership;
    return membership;
  }

  void remove(Membership membership) {
    if (!shared.equals(this) && shared.separate != null) {
      shared.separate.computeIfPresent(
          membership.subscriber, (_, own) -> own.remove(this) && own.isEmpty() ? null : own);
    }
    if (membership.gap != null) {
      membership.gap.cancel();
    }
    if (membership instanceof Replayed) {
      replayed--;
    }
    Membership last = member(--size);
    members[membership.index] = last;
    last.index = membership.index;
    members[size] = null;
    if (size > 8 && size < members.length / 4) {
      members = Arrays.copyOf(members, members.length / 2);
    }
  }

  int size() {
    return size;
  }

  /** Returns whether any member joined with a request for retained events. */
  boolean hasReplayed() {
    return replayed > 0;
  }

  /** Returns whether a mailed publication is older than the retained events a member got. */
  boolean isPast(int index, long position) {
    return member(index) instanceof Replayed member && member.isPast(position);
  }

  /**
   * Returns whether a member wants to know which live events were published with {@code retain}.
   */
  boolean keepsRetainFlag(int index) {
    return member(index) instanceof Replayed member && member.keepsRetainFlag;
  }

  Subscriber get(int index) {
    return member(index).subscriber;
  }

  /** Returns whether any member's replay is still running. */
  boolean hasReplaying() {
    return replaying > 0;
  }

  /** Returns a member's running replay, or null. */
  @Nullable Replay replay(int index) {
    return member(index).replay;
  }

  /** Returns whether any member reads from a history. */
  boolean hasFollowing() {
    return following > 0;
  }

  /** Returns a member's history reader, or null if it gets live events. */
  @Nullable Follower follower(int index) {
    return member(index).follower;
  }

  /** See {@link Membership#withholds}. */
  boolean withholds(int index, Uri topic, Rules rules) {
    return member(index).withholds(topic, rules);
  }

  Membership member(int index) {
    return Objects.requireNonNull(members[index]);
  }

  /** The request that a dynamic authorizer has allowed for a member. */
  record Permit(AccessRequest request, Decision decision) {

    private static long bytes(@Nullable Permit permit) {
      return permit == null ? 0 : permit.request.optionBytes();
    }
  }

  /** One session's part in a subscription. */
  static class Membership {

    final Members members;
    final Subscriber subscriber;

    /** Whether the member has asked for gap notices. */
    boolean wantsGaps;

    /** Whether a gap at the end of its history gets a notice. */
    boolean wantsHistoryGaps;

    /** Whether a history delivers the session's own events despite {@code exclude_me}. */
    boolean includesOwn;

    /** The notice that must precede the member's next event. */
    @Nullable GapNotice gap;

    /** Set if the member follows the retained events instead of the publications. */
    @Nullable Watcher watcher;

    private int index;
    private @Nullable Replay replay;
    private @Nullable Follower follower;
    private @Nullable Lease<?> followerMemory;
    private boolean isFiltered;
    private @Nullable Permit permit;

    private Membership(Members members, Subscriber subscriber, int index) {
      this.members = members;
      this.subscriber = subscriber;
      this.index = index;
    }

    boolean hasEnded() {
      return !equals(subscriber.membership(members.id));
    }

    /** Returns whether the member gets only the topics that its grants allow. */
    boolean isFiltered() {
      return isFiltered;
    }

    void setFiltered(boolean next) {
      isFiltered = next;
    }

    /** Returns whether the grants keep a matching topic from this member. */
    boolean withholds(Uri topic, Rules rules) {
      return isFiltered && rules.decide(subscriber.peer, Action.SUBSCRIBE, topic) != Access.ALLOW;
    }

    /** Returns the request for which the member must stay authorized. */
    AccessRequest request() {
      return permit == null
          ? AccessRequest.of(Action.SUBSCRIBE, members.uri, members.match)
          : permit.request();
    }

    /** Returns the dynamic authorizer's consent, or null if it has given none. */
    @Nullable Permit permit() {
      return permit;
    }

    /**
     * Replaces the permit, and charges its options. Returns false if there is no memory for them.
     */
    boolean setPermit(@Nullable Permit next) {
      long growth = Permit.bytes(next) - Permit.bytes(permit);
      if (growth > 0 && !subscriber.peer.keep(growth)) {
        return false;
      }
      if (growth < 0) {
        subscriber.peer.letGo(-growth);
      }
      permit = next;
      return true;
    }

    /** Returns the running replay, which precedes all live events, or null. */
    @Nullable Replay replay() {
      return replay;
    }

    /** Sets the running replay, or null when it has finished. */
    void setReplay(@Nullable Replay next) {
      members.replaying += (next == null ? 0 : 1) - (replay == null ? 0 : 1);
      replay = next;
    }

    /** Returns the history reader, or null if the member gets live events. */
    @Nullable Follower follower() {
      return follower;
    }

    /** Switches the member to a history reader, or to live events if null. */
    void follow(@Nullable Follower next) {
      Follower before = follower;
      members.following += (next == null ? 0 : 1) - (before == null ? 0 : 1);
      follower = next;
      if (before != null) {
        before.tail.remove(before);
      }
      if (next != null) {
        next.tail.add(next);
      } else {
        setFollowerMemory(null);
      }
    }

    /** Replaces the lease that lasts while the member reads from a history. */
    void setFollowerMemory(@Nullable Lease<?> next) {
      if (followerMemory != null) {
        followerMemory.release();
      }
      followerMemory = next;
    }
  }

  /**
   * A membership that got retained events when it joined. It skips older publications that arrive
   * by mail afterwards:
   *
   * <ul>
   *   <li>a retained event up to the replayed position, whenever its mail arrives;
   *   <li>any event whose mail was posted before the member joined. This ends at the mail that the
   *       member posts to its own loop, or at a retained event after the position, because earlier
   *       mail is no newer than the replay.
   * </ul>
   */
  static final class Replayed extends Membership implements Mail {

    private final boolean keepsRetainFlag;
    private long upTo = -1;
    private boolean catchingUp;

    private Replayed(Members members, Subscriber subscriber, int index, boolean keepsRetainFlag) {
      super(members, subscriber, index);
      this.keepsRetainFlag = keepsRetainFlag;
    }

    /** Sets the replayed position. Returns false if it was already set. */
    boolean begin(long position) {
      boolean begins = upTo < 0;
      if (begins) {
        upTo = position;
        catchingUp = true;
      }
      return begins;
    }

    private boolean isPast(long position) {
      if (position == 0) {
        return catchingUp;
      }
      if (position <= upTo) {
        return true;
      }
      catchingUp = false;
      return false;
    }

    @Override
    public void deliver() {
      catchingUp = false;
    }

    @Override
    public void discard() {
      catchingUp = false;
    }
  }
}
