package io.starling.cluster.link;

import io.starling.cluster.members.Member;
import io.starling.cluster.members.MemberTable;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a member's sessions are dead. A member that is down gets a grace period, because it
 * may only be partitioned. A node that has lost more members than it can reach assumes that it is
 * the isolated one. A member's restart or removal ends its sessions at once.
 *
 * <p>Threads: belongs to one thread.
 */
final class DeathWatch {

  /** How long a member may be down before its sessions are dead. */
  static final long PATIENCE = Duration.ofSeconds(5).toNanos();

  /** Members that were lost within this time were lost together. */
  private static final long TOGETHER = Duration.ofMinutes(1).toNanos();

  private static final class Watched {
    private final UUID process;
    private boolean isUp;
    private boolean wasUp;
    private boolean isOver;
    private boolean hasLeft;
    private long lostAt;

    Watched(UUID process) {
      this.process = process;
      this.isOver = true; // This node knows none of its sessions until it is up.
    }
  }

  private final Map<UUID, Watched> members = new HashMap<>();
  private final Consumer<UUID> mourn;

  /**
   * Starts without members.
   *
   * @param mourn receives each process whose sessions are dead
   */
  DeathWatch(Consumer<UUID> mourn) {
    this.mourn = mourn;
  }

  /** Called when the members have changed. */
  void changed(MemberTable table, Set<UUID> up, long now) {
    for (Member member : table.members()) {
      UUID process = member.life().process();
      Watched watched = members.get(member.id());
      if (watched == null || !watched.process.equals(process)) {
        end(watched);
        watched = new Watched(process);
        members.put(member.id(), watched);
      }
      see(watched, up.contains(member.id()), now);
    }
    table.forgotten().forEach(gone -> end(members.remove(gone)));
  }

  private static void see(Watched member, boolean isUp, long now) {
    if (isUp) {
      member.wasUp = true;
      member.isOver = false;
    } else if (member.isUp) {
      member.lostAt = now;
    }
    member.isUp = isUp;
  }

  private void end(@Nullable Watched member) {
    if (member != null && !member.isOver) {
      member.isOver = true;
      mourn.accept(member.process);
    }
  }

  /** Called when a member shuts down and closes its own sessions. It does not count as lost. */
  void left(UUID member) {
    Watched leaver = members.get(member);
    if (leaver != null) {
      leaver.hasLeft = true;
    }
  }

  void tick(long now) {
    long up = members.values().stream().filter(member -> member.isUp).count();
    for (Watched member : members.values()) {
      if (isMissed(member) && now - member.lostAt >= PATIENCE && up >= lostWith(member)) {
        end(member);
      }
    }
  }

  private static boolean isMissed(Watched member) {
    return !member.isUp && !member.isOver && !member.hasLeft;
  }

  private long lostWith(Watched one) {
    return members.values().stream()
        .filter(other -> !other.isUp && Math.abs(other.lostAt - one.lostAt) < TOGETHER)
        .filter(other -> other.wasUp && !other.hasLeft)
        .count();
  }
}
