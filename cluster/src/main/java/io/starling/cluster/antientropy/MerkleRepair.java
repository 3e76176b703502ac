package io.starling.cluster.antientropy;

import io.starling.cluster.antientropy.DurableMessage.Doubted;
import io.starling.cluster.antientropy.DurableMessage.Held;
import io.starling.cluster.antientropy.DurableMessage.Summed;
import io.starling.cluster.plane.Effects;
import io.starling.store.MerkleTree;
import io.starling.store.Span;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Repairs entries that differ from another node's although both have the same clock, as after a bug
 * or a flipped bit. It descends the other node's Merkle tree, which has the shape of that node's
 * index, by comparing the hashes of key ranges. Each node repairs only itself.
 */
final class MerkleRepair {

  private static final long TIMEOUT = Duration.ofSeconds(5).toNanos();

  /**
   * Another node's last reported hashes.
   *
   * @param clock the hash of its clock
   * @param contents the hash of its data
   * @param isDoubted whether the clocks were equal and the data differed. That can happen once
   *     without damage, while an entry expires or is in flight
   */
  private record Told(long clock, long contents, boolean isDoubted) {

    static final Told NOTHING = new Told(0, 0, false);
  }

  private final Replica replica;
  private final Map<UUID, Told> others = new HashMap<>();

  /** The node that the running repair queries, or null. */
  private @Nullable UUID asked;

  /** True if the other node's version wins when the two differ. */
  private boolean isRight;

  /** The differing key ranges that remain to be queried. */
  private final Deque<Span> differing = new ArrayDeque<>();

  private long until;

  MerkleRepair(Replica replica) {
    this.replica = replica;
  }

  void linked(UUID node) {
    others.put(node, Told.NOTHING);
  }

  void unlinked(UUID node) {
    others.remove(node);
    if (node.equals(asked)) {
      asked = null;
    }
  }

  /**
   * Handles another node's hashes. The second mismatch in a row starts a repair.
   *
   * @param clock the hash of its clock
   * @param own the hash of this node's clock
   */
  void compared(
      UUID node, long clock, long own, long contents, long now, Effects<DurableMessage> out) {
    boolean differs = clock == own && contents != replica.contents().hash(Span.ALL);
    Told last = others.put(node, new Told(clock, contents, differs));
    if (differs && last != null && last.isDoubted && asked == null) {
      asked = node;
      isRight = isRight(own, contents);
      differing.clear();
      differing.push(Span.ALL);
      askNext(now, out);
    }
  }

  /**
   * Returns whether more nodes have the other node's data than this node's. False unless all clocks
   * are equal. The higher hash breaks a tie, so all nodes agree.
   */
  private boolean isRight(long clock, long theirs) {
    long own = replica.contents().hash(Span.ALL);
    int votes = -1;
    for (Told told : others.values()) {
      if (told.clock != clock) {
        return false;
      }
      votes += told.contents == theirs ? 1 : 0;
      votes -= told.contents == own ? 1 : 0;
    }
    return votes > 0 || (votes == 0 && theirs > own);
  }

  private void askNext(long now, Effects<DurableMessage> out) {
    UUID node = asked;
    if (node != null && !differing.isEmpty()) {
      until = now + TIMEOUT;
      out.send(node, new Doubted(differing.element()));
      out.wake(until);
    } else {
      asked = null;
    }
  }

  void asked(UUID node, Span span, Effects<DurableMessage> out) {
    MerkleTree contents = replica.contents();
    List<MerkleTree.Part> parts = contents.parts(span);
    out.send(
        node, parts.isEmpty() ? new Held(span, contents.writes(span)) : new Summed(span, parts));
  }

  void summed(UUID node, Summed answer, long now, Effects<DurableMessage> out) {
    if (!isAwaited(node, answer.span())) {
      return;
    }
    differing.remove();
    MerkleTree own = replica.contents();
    Span rest = answer.span();
    for (MerkleTree.Part part : answer.parts().reversed()) {
      Span span = new Span(part.from(), rest.end());
      rest = new Span(rest.from(), part.from());
      if (own.hash(span) != part.hash()) {
        differing.push(span);
      }
    }
    askNext(now, out);
  }

  void held(UUID node, Held answer, long now, Effects<DurableMessage> out) {
    if (isAwaited(node, answer.span())) {
      differing.remove();
      replica.heal(answer.writes(), isRight);
      askNext(now, out);
    }
  }

  private boolean isAwaited(UUID node, Span span) {
    return node.equals(asked) && span.equals(differing.peek());
  }

  /** Abandons a repair that has timed out. The next comparison restarts it. */
  void woken(long now, Effects<DurableMessage> out) {
    if (asked != null && until - now <= 0) {
      asked = null;
    } else if (asked != null) {
      out.wake(until);
    }
  }
}
