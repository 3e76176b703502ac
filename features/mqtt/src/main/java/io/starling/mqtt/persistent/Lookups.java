package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.replica.ClaimMessage;
import io.starling.mqtt.persistent.replica.PeerMessage.Claim;
import io.starling.mqtt.persistent.replica.Replica;
import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.VersionVector;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * This node's claims that wait for their steward, and then for the claimants that the steward
 * names. A claim succeeds once all have answered, and this node has their changes.
 */
final class Lookups {

  /** A node that takes longer may be dead, so the node that has its wills must know the claim. */
  private static final long ANNOUNCE_MILLIS = 500;

  private static final long TIMEOUT_MILLIS = 20_000;

  private static final class Lookup {
    final Attachment attachment;
    final Claim claim;
    final Consumer<ClaimRouter.Result> then;
    final Set<String> awaited = new HashSet<>();
    VersionVector needed = VersionVector.EMPTY;
    boolean isAnnounced;

    Lookup(Attachment attachment, Consumer<ClaimRouter.Result> then) {
      this.attachment = attachment;
      this.claim = attachment.claim();
      this.then = then;
    }
  }

  private final Replica replica;
  private final Claims claims;
  private final BiFunction<Claim, List<String>, List<String>> takeOver;
  private final Map<Long, Lookup> byStamp = new LinkedHashMap<>();
  private List<Lookup> answered = new ArrayList<>();

  /**
   * Creates an instance.
   *
   * @param takeOver sends a claim to its claimants, and returns the nodes that will answer
   */
  Lookups(Replica replica, Claims claims, BiFunction<Claim, List<String>, List<String>> takeOver) {
    this.replica = replica;
    this.claims = claims;
    this.takeOver = takeOver;
  }

  void add(Attachment attachment, Consumer<ClaimRouter.Result> then) {
    byStamp.put(attachment.stamp, new Lookup(attachment, then));
  }

  /** Handles the steward's answer. */
  void registered(ClaimMessage.Claimants claimants, VersionVector position) {
    Lookup lookup = byStamp.get(claimants.stamp());
    if (lookup == null) {
      return;
    }
    if (claimants.isOutdated()) {
      finish(lookup, ClaimRouter.Result.OUTDATED);
      return;
    }
    lookup.awaited.addAll(takeOver.apply(lookup.claim, claimants.nodes()));
    received(lookup, position);
  }

  /** Handles a claimant's answer. */
  void takenOver(String node, long stamp, VersionVector position) {
    Lookup lookup = byStamp.get(stamp);
    if (lookup != null && lookup.awaited.remove(node)) {
      received(lookup, position);
    }
  }

  private void received(Lookup lookup, VersionVector position) {
    lookup.needed = lookup.needed.max(position);
    if (lookup.awaited.isEmpty()) {
      answered.add(lookup);
    }
  }

  /** Completes the claims that can succeed, including those that their callbacks make. */
  void run() {
    List<Lookup> waiting = new ArrayList<>(0);
    while (!answered.isEmpty() && replica.peers().isCaughtUp()) {
      List<Lookup> due = answered;
      answered = new ArrayList<>();
      for (Lookup lookup : due) {
        if (!replica.table().seen().covers(lookup.needed)) {
          waiting.add(lookup);
        } else {
          boolean isReady = hasFlights(lookup.claim.id());
          finish(lookup, isReady ? ClaimRouter.Result.LOCATED : ClaimRouter.Result.UNDECIDED);
        }
      }
    }
    waiting.stream().filter(it -> byStamp.containsKey(it.claim.stamp())).forEach(answered::add);
  }

  /** The previous connection can have sent messages that a third node has not sent here yet. */
  private boolean hasFlights(long id) {
    Mailbox mailbox = replica.table().find(id);
    return mailbox == null || replica.table().seen().covers(mailbox.progress().sent());
  }

  /**
   * Called every second. An announcement also reveals a lost request or reply. A closed connection
   * is not announced, because it would void the will of its successor.
   */
  void tick() {
    long now = replica.environment().uptimeMillis();
    for (Lookup lookup : List.copyOf(byStamp.values())) {
      long age = now - lookup.attachment.claimedMillis;
      if (age >= TIMEOUT_MILLIS || lookup.attachment.isClosed()) {
        finish(lookup, ClaimRouter.Result.FAILED);
      } else if (age >= ANNOUNCE_MILLIS && !lookup.isAnnounced) {
        lookup.isAnnounced = true;
        claims.remember(lookup.claim);
        replica.peers().probes().announce(lookup.claim);
      }
    }
  }

  /** Gives up all claims, because their answers may never come. */
  void abandon() {
    answered.clear();
    List.copyOf(byStamp.values()).forEach(lookup -> finish(lookup, ClaimRouter.Result.UNDECIDED));
  }

  private void finish(Lookup lookup, ClaimRouter.Result result) {
    if (byStamp.remove(lookup.claim.stamp(), lookup)) {
      lookup.then.accept(result);
    }
  }
}
