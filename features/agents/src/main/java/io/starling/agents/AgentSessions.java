package io.starling.agents;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The MCP sessions of all agents. At the limit, the owner with the most sessions loses its least
 * recently used one, so a client cannot evict other clients by opening many. Idle sessions expire,
 * because few clients end theirs.
 *
 * <p>Threads: safe for all.
 */
final class AgentSessions {

  private final int most;
  private final long sizeMax;
  private final long idleNanos;
  private final LongSupplier clock;
  private final Runnable reached;

  /** The total size of the sessions, in bytes. */
  private long size;

  /** Ordered from least to most recently used. */
  private final SequencedMap<String, AgentSession> byId = new LinkedHashMap<>();

  private final Map<AgentSession.Owner, SequencedMap<String, AgentSession>> byOwner =
      new HashMap<>();

  /** Owners by session count. Each set is ordered from least to most recently active. */
  private final TreeMap<Integer, LinkedHashSet<AgentSession.Owner>> byNumber = new TreeMap<>();

  /**
   * Creates an empty table.
   *
   * @param most the maximum number of sessions
   * @param sizeMax their maximum total size, in bytes
   * @param idle the time after which an unused session expires
   * @param clock in nanoseconds
   * @param reached runs for each session that is evicted at a limit
   */
  AgentSessions(int most, long sizeMax, Duration idle, LongSupplier clock, Runnable reached) {
    this.most = most;
    this.sizeMax = sizeMax;
    this.idleNanos = idle.toNanos();
    this.clock = clock;
    this.reached = reached;
  }

  synchronized int size() {
    return byId.size();
  }

  /** Adds a session, expires idle ones, and evicts others while a limit is exceeded. */
  void add(AgentSession session) {
    List<AgentSession> ended = new ArrayList<>();
    List<AgentSession> idle;
    synchronized (this) {
      idle = takeIdle();
      session.used = clock.getAsLong();
      byId.put(session.id, session);
      size += session.size();
      SequencedMap<String, AgentSession> own = take(session.owner);
      own.put(session.id, session);
      give(session.owner, own);
      while (byId.size() > most || (size > sizeMax && byId.size() > 1)) {
        ended.add(takeOne(session.owner));
      }
    }
    idle.forEach(AgentSession::end);
    for (AgentSession each : ended) {
      reached.run();
      each.end();
    }
  }

  private List<AgentSession> takeIdle() {
    List<AgentSession> idle = new ArrayList<>();
    long now = clock.getAsLong();
    while (!byId.isEmpty() && now - byId.firstEntry().getValue().used >= idleNanos) {
      AgentSession eldest = byId.firstEntry().getValue();
      if (eldest.running.isEmpty()) {
        remove(eldest);
        idle.add(eldest);
      } else {
        use(eldest);
      }
    }
    return idle;
  }

  private AgentSession takeOne(AgentSession.Owner newcomer) {
    Map.Entry<Integer, LinkedHashSet<AgentSession.Owner>> richest = byNumber.lastEntry();
    boolean isNewcomer = richest.getKey() > 1 && richest.getValue().contains(newcomer);
    AgentSession.Owner loser = isNewcomer ? newcomer : richest.getValue().getFirst();
    SequencedMap<String, AgentSession> own = take(loser);
    AgentSession taken = own.sequencedValues().removeFirst();
    give(loser, own);
    byId.remove(taken.id);
    size -= taken.size();
    return taken;
  }

  synchronized @Nullable AgentSession find(String id) {
    return byId.get(id);
  }

  /** Marks a session as its owner's most recently used. */
  synchronized void use(AgentSession session) {
    if (byId.containsKey(session.id)) {
      session.used = clock.getAsLong();
      byId.putLast(session.id, session);
      SequencedMap<String, AgentSession> own = take(session.owner);
      own.putLast(session.id, session);
      give(session.owner, own);
    }
  }

  synchronized void remove(AgentSession session) {
    if (byId.remove(session.id) != null) {
      size -= session.size();
      SequencedMap<String, AgentSession> own = take(session.owner);
      own.remove(session.id);
      give(session.owner, own);
    }
  }

  /** Removes an owner from both indexes and returns its sessions. {@code give} puts it back. */
  private SequencedMap<String, AgentSession> take(AgentSession.Owner owner) {
    SequencedMap<String, AgentSession> own = byOwner.remove(owner);
    if (own == null) {
      return new LinkedHashMap<>();
    }
    byNumber.computeIfPresent(
        own.size(),
        (_, owners) -> {
          owners.remove(owner);
          return owners.isEmpty() ? null : owners;
        });
    return own;
  }

  private void give(AgentSession.Owner owner, SequencedMap<String, AgentSession> own) {
    if (!own.isEmpty()) {
      byOwner.put(owner, own);
      byNumber.computeIfAbsent(own.size(), _ -> new LinkedHashSet<>()).addLast(owner);
    }
  }
}
