package io.starling.cluster.members;

import io.starling.wamp.retry.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Finds the members that are up but that this node cannot connect to, and chooses a relaying node
 * that is linked to both. Retries rotate through the candidates indefinitely, with backoff.
 *
 * <p>Times are nanoseconds of an arbitrary origin. Threads: one at a time.
 */
public final class Detours {

  /** How long a member that has just died may still count as up. */
  private static final long DOUBT = Duration.ofSeconds(2).toNanos();

  /** A node that lacks more links than this is probably starting, and busy with handshakes. */
  private static final int FEW = 4;

  /** The time that such a node gets for each further link. Tunnels would only add to its load. */
  private static final long HANDSHAKE = Duration.ofMillis(250).toNanos();

  private static final long GRACE_MAX = Duration.ofSeconds(30).toNanos();

  private static final Backoff RETRY =
      Backoff.doubling(Duration.ofSeconds(1), Duration.ofSeconds(30));

  /**
   * A relayed path to a member.
   *
   * @param to the member
   * @param by the relaying node
   */
  public record Detour(UUID to, UUID by) {}

  private static final class CutOff {

    private final long since;
    private long next;
    private int tries;

    /** A member that has just started needs no detour: its direct link is on the way. */
    CutOff(long since) {
      this.since = since;
      next = since + RETRY.nominal(1).toNanos();
    }
  }

  private final UUID self;
  private final Map<UUID, CutOff> members = new HashMap<>();

  public Detours(UUID self) {
    this.self = self;
  }

  /**
   * Returns the detours to try now.
   *
   * @param carriers the members that this node is linked to and that may be asked
   * @param opening the members whose links are being opened. They are slow, not unreachable, and a
   *     tunnel's handshakes would slow them further
   */
  public List<Detour> due(MemberTable table, Set<UUID> carriers, Set<UUID> opening, long now) {
    Member own = table.get(self);
    Set<UUID> up = own == null || own.missing().isEmpty() ? Set.of() : table.reachedFrom(self);
    SortedSet<UUID> present = missed(table, self, up);
    members.keySet().retainAll(present);
    List<Detour> due = new ArrayList<>();
    for (UUID member : present) {
      if (opening.contains(member)) {
        continue;
      }
      CutOff search =
          members.computeIfAbsent(
              member,
              _ ->
                  new CutOff(
                      now + grace(Math.max(present.size(), missed(table, member, up).size()))));
      if (search.next - now > 0) {
        continue;
      }
      List<UUID> able =
          carriers.stream().filter(by -> table.isLinked(by, member)).sorted().toList();
      if (!able.isEmpty()) {
        due.add(new Detour(member, able.get(search.tries++ % able.size())));
        search.next = now + RETRY.nominal(search.tries).toNanos();
      }
    }
    return due;
  }

  private static long grace(int missingLinks) {
    return Math.clamp((missingLinks - FEW) * HANDSHAKE, 0, GRACE_MAX);
  }

  /** Returns the members that are up and that a node has no link to. */
  private static SortedSet<UUID> missed(MemberTable table, UUID node, Set<UUID> up) {
    Member member = table.get(node);
    SortedSet<UUID> missed = member == null ? new TreeSet<>() : new TreeSet<>(member.missing());
    missed.retainAll(up);
    return missed;
  }

  /** Returns the members that are certainly up, and that this node has no link to. */
  public Stream<UUID> cutOff(long now) {
    return members.entrySet().stream()
        .filter(member -> now - member.getValue().since > DOUBT)
        .map(Map.Entry::getKey);
  }
}
