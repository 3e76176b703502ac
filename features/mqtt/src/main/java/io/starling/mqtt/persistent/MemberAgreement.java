package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.replica.ClaimMessage.Agreement;
import io.starling.mqtt.persistent.replica.Replica;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Finds out whether all members compute the same steward for each client id, and have registered
 * their claims there.
 *
 * <pre>
 *   NONE --stable for two minutes--> PROPOSED --all have proposed the same--> REGISTERED
 *     \--------------- any node notices a change or a lost message ---------------/
 * </pre>
 *
 * <p>A node withdraws before it sends a claim to all nodes, and links keep their order. A node that
 * has answered such a claim has therefore left the agreement too.
 */
final class MemberAgreement {

  /** Until then, a dead node's wills can be published, and all nodes must learn of each claim. */
  private static final long STABLE_MILLIS = Claims.VOIDING_MILLIS;

  /** Follows this node's part in the agreement. */
  interface Listener {

    /** Other nodes can register their claims from now on. */
    void proposing();

    /** This node must send its claims to their stewards now. */
    void agreed();

    /** Stewards no longer answer. */
    void withdrawn();
  }

  private enum State {
    NONE,
    /** Waits at a barrier, after which no message of an earlier agreement can arrive. */
    FLUSHING,
    PROPOSED,
    REGISTERED
  }

  private final Replica replica;
  private final Listener listener;
  private final Map<String, Agreement> others = new HashMap<>();

  /** The nodes that have this node's proposal. */
  private final Set<String> informed = new HashSet<>();

  private State state = State.NONE;
  private boolean isUnanimous;
  private long attempt;
  private long stableSinceMillis;

  MemberAgreement(Replica replica, Listener listener) {
    this.replica = replica;
    this.listener = listener;
  }

  /** Returns whether this node accepts the claims of the ids that it is the steward of. */
  boolean hasProposed() {
    return state == State.PROPOSED || state == State.REGISTERED;
  }

  /** Returns whether this node sends its claims to their stewards. */
  boolean hasRegistered() {
    return state == State.REGISTERED;
  }

  /** Returns whether all nodes have registered their claims. */
  boolean isUnanimous() {
    return isUnanimous;
  }

  /** Called every second. */
  void tick() {
    long now = replica.environment().uptimeMillis();
    if (replica.failure() != null || (state == State.NONE && !canPropose())) {
      withdraw();
    } else if (state == State.NONE && now - stableSinceMillis >= STABLE_MILLIS) {
      state = State.FLUSHING;
      long current = attempt;
      replica.barrier(hasPassed -> flushed(current, hasPassed));
    }
  }

  private boolean canPropose() {
    return !replica.peers().isAlone()
        && replica.peers().reachesAll()
        && replica.peers().areAllIntroduced();
  }

  private void flushed(long started, boolean hasPassed) {
    if (started != attempt) {
      return;
    }
    if (!hasPassed || !canPropose()) {
      withdraw();
      return;
    }
    state = State.PROPOSED;
    listener.proposing();
    informed.addAll(replica.peers().names());
    send(new Agreement(replica.peers().stewards().membersHash(), false));
    advance();
  }

  void received(String node, Agreement agreement) {
    others.put(node, agreement);
    if (agreement.members() == 0) {
      withdraw();
    } else {
      advance();
    }
  }

  private void advance() {
    long members = replica.peers().stewards().membersHash();
    if (state == State.PROPOSED
        && informed.stream().allMatch(node -> agreementOf(node).members() == members)) {
      state = State.REGISTERED;
      listener.agreed();
      send(new Agreement(members, true));
    }
    isUnanimous =
        state == State.REGISTERED
            && informed.stream().allMatch(node -> agreementOf(node).hasRegistered());
  }

  private Agreement agreementOf(String node) {
    return others.getOrDefault(node, Agreement.WITHDRAWN);
  }

  /** The conversation with a node starts again, so that node withdraws by itself. */
  void interrupted(String node) {
    others.remove(node);
    informed.remove(node);
    withdraw();
  }

  /** Leaves the agreement, and starts to wait for a stable cluster again. */
  void withdraw() {
    boolean hadRegistered = hasRegistered();
    state = State.NONE;
    isUnanimous = false;
    attempt++;
    stableSinceMillis = replica.environment().uptimeMillis();
    send(Agreement.WITHDRAWN);
    informed.clear();
    if (hadRegistered) {
      listener.withdrawn();
    }
  }

  private void send(Agreement agreement) {
    informed.forEach(node -> replica.peers().send(node, agreement));
  }
}
