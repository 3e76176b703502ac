package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.replica.ClaimMessage;
import io.starling.mqtt.persistent.replica.PeerMessage.Claim;
import io.starling.mqtt.persistent.replica.Peers;
import io.starling.mqtt.persistent.replica.Replica;
import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.VersionVector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Claims a client id from its steward and its previous claimants only, and answers such claims of
 * other nodes. That needs a {@link MemberAgreement}. Without one, a claim goes to all nodes.
 *
 * <pre>
 *   new node --Register--> steward --Registered(claimants)--> new node
 *   new node --Takeover--> each claimant --TakenOver--> new node
 * </pre>
 */
final class ClaimRouter {

  private static final int CLAIMS_PER_MESSAGE = 10_000;

  /** The outcome of a claim. */
  enum Result {
    /** No other node has an older connection, and this node has the session's state. */
    LOCATED,
    /** The claim needs a higher stamp. */
    OUTDATED,
    /** The claim must go to all nodes. */
    UNDECIDED,
    FAILED
  }

  /** This node's connections. */
  interface Local {

    /** Returns the claims of the connections that are not released. */
    List<Claim> held();

    /** Returns the recent claims that other nodes may not know. */
    List<Claim> recent();

    /** Closes a connection that loses to a node's claim. The answer waits for the result. */
    BooleanSupplier enforce(String node, Claim claim);

    /** Returns whether a will of a claim's session has not reached all nodes yet. */
    boolean hasWillInTransit(Claim claim);
  }

  private record Closing(String node, long stamp, BooleanSupplier isGone) {}

  private final Host host;
  private final Replica replica;
  private final Peers peers;
  private final Claims claims;
  private final Local local;
  private final MemberAgreement agreement;
  private final ClaimRegistry registry;
  private final ReleasedClaims released;
  private final Lookups lookups;
  private final ReportedWills reportedWills;
  private final List<Closing> closing = new ArrayList<>();

  // The unsent claims for each node. Releases wait for the next registration.
  private final Map<String, List<Claim>> registrations = new HashMap<>();
  private final Map<String, List<Claim>> releases = new HashMap<>();
  private final Map<String, List<Claim>> takeovers = new HashMap<>();
  private final List<Claim> takeoversForAll = new ArrayList<>();

  ClaimRouter(Host host, Replica replica, Claims claims, Local local) {
    this.host = host;
    this.replica = replica;
    this.peers = replica.peers();
    this.claims = claims;
    this.local = local;
    this.agreement = new MemberAgreement(replica, new Stages());
    this.registry = new ClaimRegistry(host);
    this.released = new ReleasedClaims(replica, this::unregister, agreement::withdraw);
    this.lookups = new Lookups(replica, claims, this::takeOver);
    this.reportedWills = new ReportedWills(peers);
  }

  ReportedWills reportedWills() {
    return reportedWills;
  }

  MemberAgreement agreement() {
    return agreement;
  }

  ClaimRegistry registry() {
    return registry;
  }

  String stewardOf(long id) {
    return peers.stewards().of(id);
  }

  private static <T> void add(Map<String, List<T>> byNode, String node, T item) {
    byNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(item);
  }

  // This node's claims.

  /** Starts a claim. {@code then} runs once, and possibly before this method returns. */
  void claim(Attachment attachment, Consumer<Result> then) {
    if (agreement.hasRegistered()) {
      lookups.add(attachment, then);
      register(attachment.claim());
    } else {
      then.accept(Result.UNDECIDED);
    }
  }

  private void register(Claim claim) {
    String steward = stewardOf(claim.id());
    if (steward.equals(host.nodeName())) {
      lookups.registered(claimantsOf(steward, claim), VersionVector.EMPTY);
    } else {
      add(registrations, steward, claim);
    }
  }

  private List<String> takeOver(Claim claim, List<String> claimants) {
    if (claims.followsAnnounced(claim)) {
      claims.forgetBefore(claim);
      takeoversForAll.add(claim);
      return peers.names();
    }
    claimants.forEach(node -> add(takeovers, node, claim));
    return claimants;
  }

  /** A connection is gone, and its will has reached all nodes. */
  void release(Claim claim) {
    if (!peers.isAlone()) {
      released.add(claim);
    }
  }

  private void unregister(Claim claim) {
    if (agreement.hasRegistered()) {
      String steward = stewardOf(claim.id());
      if (steward.equals(host.nodeName())) {
        registry.remove(steward, claim);
      } else {
        add(releases, steward, claim);
      }
    }
  }

  // Other nodes' claims.

  void received(String node, ClaimMessage message) {
    switch (message) {
      case ClaimMessage.Agreement theirs -> agreement.received(node, theirs);
      case ClaimMessage.Register request -> answer(node, request);
      case ClaimMessage.Registered reply -> {
        peers.pulls().want(reply.position());
        reply.answers().forEach(claimants -> lookups.registered(claimants, reply.position()));
      }
      case ClaimMessage.Takeover request -> giveUp(node, request);
      case ClaimMessage.TakenOver reply ->
          reply.stamps().forEach(stamp -> lookups.takenOver(node, stamp, reply.position()));
      case ClaimMessage.Wills report -> reportedWills.received(node, report);
    }
  }

  /** Without a proposal, the sender is about to get this node's withdrawal. */
  private void answer(String node, ClaimMessage.Register request) {
    if (!agreement.hasProposed()) {
      return;
    }
    request.released().forEach(claim -> registry.remove(node, claim));
    List<ClaimMessage.Claimants> answers = new ArrayList<>();
    VersionVector position = VersionVector.EMPTY;
    for (Claim claim : request.claims()) {
      ClaimMessage.Claimants claimants = claimantsOf(node, claim);
      if (claim.isWaiting()) {
        answers.add(claimants);
        position = position.max(positionOf(claim));
      }
    }
    if (!answers.isEmpty()) {
      peers.send(node, new ClaimMessage.Registered(position, answers));
    }
  }

  /** Returns the position of a session's messages, and of this node's changes to the session. */
  private VersionVector positionOf(Claim claim) {
    Mailbox mailbox = replica.table().find(claim.id());
    if (mailbox == null) {
      return VersionVector.EMPTY;
    }
    VersionVector own = VersionVector.EMPTY.with(host.origin(), mailbox.lastOwnChange());
    return peers.placement().isPartial() ? mailbox.end().max(own) : own;
  }

  /**
   * Registers a claim. Until all nodes have registered theirs, any node can be a claimant. The same
   * answer makes a claim wait for a delayed will that this steward has published.
   */
  private ClaimMessage.Claimants claimantsOf(String node, Claim claim) {
    ClaimMessage.Claimants known = registry.add(node, claim);
    if (agreement.isUnanimous() && !local.hasWillInTransit(claim)) {
      return known;
    }
    List<String> all = new ArrayList<>(peers.names());
    all.add(host.nodeName());
    all.remove(node);
    return new ClaimMessage.Claimants(known.stamp(), known.isOutdated(), all);
  }

  private void giveUp(String node, ClaimMessage.Takeover request) {
    for (Claim claim : request.claims()) {
      if (!agreement.hasProposed()) {
        claims.remember(claim);
      } else if (request.isForAll()) {
        claims.forgetBefore(claim);
      }
      closing.add(new Closing(node, claim.stamp(), local.enforce(node, claim)));
    }
  }

  // Turns.

  /** Called every second. */
  void tick() {
    agreement.tick();
    lookups.tick();
    released.tick();
    reportedWills.tick();
  }

  /**
   * Completes claims, and sends the requests and replies of this turn.
   *
   * @param areWillsQueued false while a will may still wait to be stored
   */
  void run(boolean areWillsQueued) {
    lookups.run();
    sendRegistrations();
    sendTakeovers();
    if (areWillsQueued && !closing.isEmpty()) {
      confirmTakeovers();
    }
  }

  private void sendRegistrations() {
    registrations.forEach(
        (steward, all) -> {
          for (int from = 0; from < all.size(); from += CLAIMS_PER_MESSAGE) {
            List<Claim> some = all.subList(from, Math.min(all.size(), from + CLAIMS_PER_MESSAGE));
            peers.send(steward, new ClaimMessage.Register(some, takeReleases(steward)));
          }
        });
    registrations.clear();
  }

  private List<Claim> takeReleases(String steward) {
    List<Claim> all = releases.computeIfAbsent(steward, _ -> new ArrayList<>());
    List<Claim> last = all.subList(Math.max(0, all.size() - CLAIMS_PER_MESSAGE), all.size());
    List<Claim> taken = List.copyOf(last);
    last.clear();
    return taken;
  }

  private void sendTakeovers() {
    takeovers.forEach((node, some) -> peers.send(node, new ClaimMessage.Takeover(some, false)));
    takeovers.clear();
    if (!takeoversForAll.isEmpty()) {
      ClaimMessage request = new ClaimMessage.Takeover(takeoversForAll, true);
      peers.names().forEach(node -> peers.send(node, request));
      takeoversForAll.clear();
    }
  }

  private void confirmTakeovers() {
    Map<String, List<Long>> stamps = new HashMap<>();
    closing.removeIf(
        each -> {
          boolean isGone = each.isGone().getAsBoolean();
          if (isGone) {
            add(stamps, each.node(), each.stamp());
          }
          return isGone;
        });
    stamps.keySet().forEach(peers::flush);
    stamps.forEach(
        (node, some) -> peers.send(node, new ClaimMessage.TakenOver(replica.ownPosition(), some)));
  }

  /** Messages to or from a node may have been lost, and it no longer waits for replies. */
  void interrupted(String node) {
    closing.removeIf(each -> each.node().equals(node));
    agreement.interrupted(node);
    reportedWills.interrupted(node);
  }

  private final class Stages implements MemberAgreement.Listener {

    @Override
    public void proposing() {
      registry.clear();
    }

    @Override
    public void agreed() {
      local.held().forEach(ClaimRouter.this::register);
      released.all().forEach(ClaimRouter.this::register);
      sendRegistrations();
    }

    /** Some nodes may have learnt of an older claim since, which would void a newer one's will. */
    @Override
    public void withdrawn() {
      registrations.clear();
      releases.clear();
      takeovers.clear();
      takeoversForAll.clear();
      for (Claim claim : local.recent()) {
        claims.remember(claim);
        peers.probes().announce(claim);
      }
      lookups.abandon();
    }
  }
}
