package io.starling.presence.state;

import io.starling.presence.state.PeerMessage.Ack;
import io.starling.presence.state.PeerMessage.Changes;
import io.starling.presence.state.PeerMessage.Hello;
import io.starling.presence.state.PeerMessage.Resend;
import io.starling.router.port.MemoryBudget;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * All presence state of one node. Its inputs are the requests of this node's sessions, the links to
 * other nodes, and the time. Its outputs are messages on those links, and batches for watchers.
 *
 * <p>Times are nanoseconds since the tracker was created. After each input, the caller reads {@link
 * #nextPoll} to learn when it must {@link #poll}.
 *
 * <p>Threads: one at a time.
 */
public final class Tracker {

  /** The time of work that does not exist. */
  public static final long NEVER = Long.MAX_VALUE;

  /** A linked node that has presence. */
  private record Peer(Feed feed, Replica replica) {}

  private final PresenceSettings settings;
  private final RealmMemory memory;
  private final Rooms rooms;
  private final Map<Long, Map<RoomId, Member>> sessions = new HashMap<>();
  private final Map<Link, Peer> peers = new LinkedHashMap<>();
  private final FeedPace pace;
  private long skipped;

  /** When a feed may have changes to send. */
  private long sendAt = NEVER;

  /** When a replica may have to ask for its members again. */
  private long retryAt = NEVER;

  /** Creates a tracker without members or links. */
  public Tracker(PresenceSettings settings, MemoryBudget budget) {
    this.settings = settings;
    this.memory = new RealmMemory(budget);
    this.rooms = new Rooms(settings, memory);
    this.pace = new FeedPace(settings);
  }

  // This node's sessions.

  /**
   * Adds a session of this node to a room, or replaces its state.
   *
   * @return the limit that refuses it, or null. A refusal changes nothing
   */
  public @Nullable Limit join(Member member, long now) {
    Map<RoomId, Member> joined = sessions.getOrDefault(member.session(), Map.of());
    Member before = joined.get(member.room());
    if (member.equals(before)) {
      return null;
    }
    Limit limit = before == null ? limitForNewMember(member, joined.size()) : null;
    if (limit != null) {
      return limit;
    }
    if (!memory.reserve(member, rooms.growth(before, member))) {
      return Limit.MEMORY;
    }
    Member stored = rooms.put(before, member, now);
    memory.count(member.room().realm(), before == null ? 1 : 0);
    sessions
        .computeIfAbsent(member.session(), _ -> HashMap.newHashMap(1))
        .put(stored.room(), stored);
    feed(stored.id(), stored, before != null, now);
    return null;
  }

  private void feed(MemberId id, @Nullable Member member, boolean existed, long now) {
    for (Peer peer : peers.values()) {
      peer.feed().add(id, member, existed);
      scheduleSend(peer.feed(), now);
    }
  }

  private void scheduleSend(Feed feed, long now) {
    if (feed.canSend()) {
      sendAt = Math.min(sendAt, Math.max(now, pace.allowedAt()));
    }
  }

  private @Nullable Limit limitForNewMember(Member member, int joinedRooms) {
    if (joinedRooms >= settings.roomsPerSession()) {
      return Limit.ROOMS_PER_SESSION;
    }
    Room room = rooms.find(member.room());
    if (room == null) {
      return null;
    }
    if (room.user(member.user()).sessions().size() >= settings.sessionsPerUser()) {
      return Limit.SESSIONS_PER_USER;
    }
    return room.sessions() >= settings.roomSize() ? Limit.ROOM_SIZE : null;
  }

  /** Removes a session of this node from a room, if it is a member. */
  public void leave(MemberId id, long now) {
    Map<RoomId, Member> joined = sessions.get(id.session());
    if (joined == null) {
      return;
    }
    Member member = joined.remove(id.room());
    if (joined.isEmpty()) {
      sessions.remove(id.session());
    }
    if (member != null) {
      memory.count(id.room().realm(), -1);
      rooms.remove(member, now);
      feed(member.id(), null, true, now);
    }
  }

  /** Returns a copy of the rooms that a session of this node has joined. */
  public List<RoomId> roomsOf(long session) {
    return List.copyOf(sessions.getOrDefault(session, Map.of()).keySet());
  }

  // Watchers.

  /**
   * Returns a part of a room's snapshot.
   *
   * @param after the previous page's {@link Page#next}, or null for the first page
   * @param sizeMax in bytes. A page has at least one user, however large
   */
  public Page page(RoomId room, @Nullable String after, int sizeMax, long now) {
    return rooms.page(room, after, sizeMax, now);
  }

  /** Returns when {@link #poll} has something to do without further input, or {@link #NEVER}. */
  public long nextPoll() {
    return Math.min(rooms.nextPoll(), Math.min(sendAt, retryAt));
  }

  /**
   * Sends pending changes to other nodes, and returns the batches that are due. The caller passes
   * each batch to the room's watchers, and then reports it as {@link #delivered}.
   */
  public List<Batch> poll(long now) {
    if (now >= retryAt) {
      retryAt = NEVER;
      for (Peer peer : peers.values()) {
        peer.replica().poll(now);
        retryAt = Math.min(retryAt, peer.replica().nextPoll());
      }
    }
    if (now >= sendAt) {
      sendAt = NEVER;
      pace.sent(peers.size(), now);
      for (Peer peer : peers.values()) {
        if (peer.feed().canSend()) {
          peer.feed().send();
        }
      }
    }
    return rooms.poll(now);
  }

  /**
   * Reports that a room's batch is queued for all its watchers. Until then, the room collects its
   * changes, so a busy node sends fewer events.
   */
  public void delivered(RoomId room, long now) {
    rooms.delivered(room, now);
  }

  // Other nodes.

  /** Handles a link that is up. It can be called repeatedly for one link. */
  public void linked(Link link) {
    if (!peers.containsKey(link)) {
      link.send(new Hello());
    }
  }

  /** Handles a message on a link that was not {@link #lost}. */
  public void received(Link link, PeerMessage message, long now) {
    Peer peer = peers.get(link);
    if (peer == null) {
      peer = open(link, now);
    }
    switch (message) {
      case Hello _ -> {}
      case Changes changes -> skipped += peer.replica().apply(changes, now);
      case Ack(long messages) -> peer.feed().acknowledged(messages);
      case Resend _ -> addAllMembers(peer.feed(), true);
    }
    retryAt = Math.min(retryAt, peer.replica().nextPoll());
    if (peer.feed().hasBacklog() && peer.feed().canSend()) {
      peer.feed().send(); // A pause would not make a full message any larger.
    }
    scheduleSend(peer.feed(), now);
  }

  private Peer open(Link link, long now) {
    // The loss of the node's previous link can be reported after this message.
    for (Link earlier : List.copyOf(peers.keySet())) {
      if (earlier.node().equals(link.node())) {
        lost(earlier, now);
      }
    }
    Peer peer = new Peer(new Feed(link), new Replica(link, rooms, memory));
    peers.put(link, peer);
    addAllMembers(peer.feed(), false);
    peer.feed().send();
    return peer;
  }

  private void addAllMembers(Feed feed, boolean wereSent) {
    for (Map<RoomId, Member> joined : sessions.values()) {
      joined.values().forEach(member -> feed.add(member.id(), member, wereSent));
    }
  }

  /** Removes the members that came over a link. */
  public void lost(Link link, long now) {
    Peer peer = peers.remove(link);
    if (peer != null) {
      peer.replica().close(now);
    }
  }

  // Monitoring.

  /** Returns the number of this node's own members, by realm. */
  public Map<Uri, Integer> members() {
    return memory.members();
  }

  /** Returns how many changes from other nodes did not fit in memory. */
  public long skipped() {
    return skipped;
  }

  /** Returns the nodes whose members are missing here, because they did not fit in memory. */
  public List<String> incompleteNodes(long now) {
    return peers.entrySet().stream()
        .filter(peer -> peer.getValue().replica().isIncomplete(now))
        .map(peer -> peer.getKey().node())
        .toList();
  }
}
