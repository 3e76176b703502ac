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
 * Finds what is not as on another node, though both have seen the same writes: a bug, or a bit that
 * has changed. Hashes of spans of keys lead to it, as in a Merkle tree, whose shape is that of the
 * other node's index. Each node mends only itself.
 */
final class MerkleRepair {

  private static final long TIMEOUT = Duration.ofSeconds(5).toNanos();

  /**
   * What another node has told of itself last.
   *
   * @param clock the hash of what it had seen
   * @param contents the hash of what it had
   * @param isDoubted whether this node had something else, having seen the same: it may be, when
   *     something expires or is on its way at that moment
   */
  private record Told(long clock, long contents, boolean isDoubted) {

    static final Told NOTHING = new Told(0, 0, false);
  }

  private final Replica replica;
  private final Map<UUID, Told> others = new HashMap<>();

  /** Who is being asked; null for nobody. */
  private @Nullable UUID asked;

  /** Whether a write counts as it is there, where it is otherwise here. */
  private boolean isRight;

  /** What was found to differ, and has yet to be asked for. */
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
   * Called when another node has told what it has.
   *
   * @param clock the hash of what it has seen
   * @param own the same of this node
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
   * Returns whether more nodes have what another one has than what this one has, which is known
   * when all have seen the same. Of as many, all nodes choose the same.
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

  /** Answers another node. */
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

  /** Gives up on who does not answer; the next comparison begins anew. */
  void woken(long now, Effects<DurableMessage> out) {
    if (asked != null && until - now <= 0) {
      asked = null;
    } else if (asked != null) {
      out.wake(until);
    }
  }
}
