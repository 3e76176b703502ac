package io.starling.mqtt.persistent.replica;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.mqtt.persistent.state.Usage;
import io.starling.router.loop.LongMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.zip.CRC32C;

/**
 * Chooses the nodes that store the contents of an origin's messages: its <em>holders</em>.
 *
 * <p>The nodes form a ring, ordered by a hash of their names. The holders are the first nodes from
 * the origin's place in the ring, in as many zones as possible. An origin's high bits are its
 * node's place, so a node holds its own messages, and a restart moves nothing.
 */
public final class Placement {

  private static final int RANDOM_BITS = 40;
  private static final int PLACE_BITS = Long.SIZE - 1 - RANDOM_BITS;

  /**
   * A node that can hold contents.
   *
   * @param zone empty if the node has none
   * @param isLeaving whether the node is about to leave the cluster, and so holds nothing new
   */
  record Member(String name, String zone, boolean isLeaving) {}

  private final Set<String> names = new LinkedHashSet<>();
  private final List<Member> ring;
  private final int replicas;
  private final LongMap<Set<String>> holdersByPlace = new LongMap<>();

  Placement(Collection<Member> members, int replicas) {
    members.forEach(member -> names.add(member.name()));
    boolean areAllLeaving = members.stream().allMatch(Member::isLeaving);
    this.replicas = replicas;
    this.ring =
        members.stream()
            .filter(member -> areAllLeaving || !member.isLeaving())
            .sorted(
                Comparator.<Member>comparingLong(member -> placeOf(member.name()))
                    .thenComparing(Member::name))
            .toList();
  }

  /** Returns the placement of a node that reaches no other. */
  public static Placement alone(String node) {
    return new Placement(List.of(new Member(node, "", false)), 1);
  }

  /** Returns the origin for a new process of a node. */
  public static long newOrigin(String node, RandomGenerator random) {
    return placeOf(node) << RANDOM_BITS | random.nextLong(1, 1L << RANDOM_BITS);
  }

  private static long placeOf(String node) {
    CRC32C hash = new CRC32C();
    hash.update(node.getBytes(UTF_8));
    return hash.getValue() >>> (Integer.SIZE - PLACE_BITS);
  }

  /** Returns whether there are more nodes than replicas, so that some do not hold a content. */
  public boolean isPartial() {
    return names.size() > replicas;
  }

  /** Returns the names of all responsive nodes, including this one. */
  public Set<String> nodes() {
    return names;
  }

  /** Returns the names of the nodes that store the contents of an origin's messages. */
  public Set<String> holdersOf(long origin) {
    if (!isPartial()) {
      return names;
    }
    long place = origin >>> RANDOM_BITS;
    Set<String> holders = holdersByPlace.get(place);
    if (holders == null) {
      holders = choose(place);
      holdersByPlace.put(place, holders);
    }
    return holders;
  }

  /** Returns whether a node stores the contents of an origin's messages. */
  boolean isHolder(String node, long origin) {
    return holdersOf(origin).contains(node);
  }

  private Set<String> choose(long place) {
    List<Member> candidates = new ArrayList<>(ring);
    Collections.rotate(
        candidates, -(int) ring.stream().filter(it -> placeOf(it.name()) < place).count());
    Set<String> zones = new HashSet<>();
    Set<String> holders = new LinkedHashSet<>();
    for (Member member : candidates) {
      if (holders.size() < replicas && zones.add(member.zone())) {
        holders.add(member.name());
      }
    }
    for (Member member : candidates) {
      if (holders.size() < replicas) {
        holders.add(member.name());
      }
    }
    return holders;
  }

  /** Returns the size of the queued messages that a node holds. */
  public long bytesOn(String node, Usage usage) {
    return isPartial() ? usage.bytesOf(origin -> isHolder(node, origin)) : usage.bytes();
  }
}
