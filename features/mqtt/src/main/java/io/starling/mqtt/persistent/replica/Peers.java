package io.starling.mqtt.persistent.replica;

import io.starling.mqtt.persistent.state.Batch;
import io.starling.mqtt.persistent.state.SessionTable;
import io.starling.mqtt.persistent.state.Snapshot;
import io.starling.mqtt.persistent.state.VersionVector;
import io.starling.wamp.text.FailureText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The conversations with all other nodes, and which of these nodes are responsive. */
public final class Peers {

  private static final Logger LOG = LoggerFactory.getLogger(Peers.class);

  private static final long PING_MILLIS = 1000;

  /** How many nodes are asked for the changes of a member that this node cannot reach. */
  private static final int WITNESSES = 2;

  /** A linked node that does not answer for this long is treated as unreachable. */
  private static final long SILENCE_MILLIS = 10_000;

  /** After a longer gap between turns, this node must learn what it has missed before it acts. */
  private static final long PAUSE_MILLIS = 3000;

  /** How long a node that has started or was paused looks for the others before it acts alone. */
  private static final long SEARCH_MILLIS = 10_000;

  /** How long such a node looks for the remaining nodes once it has found one. */
  private static final long PARTIAL_SEARCH_MILLIS = 3000;

  /** The list of nodes and the cluster's completeness change separately, within this time. */
  private static final long VIEW_LAG_MILLIS = 2000;

  private final Environment environment;
  private final SessionTable table;
  private final SessionLog log;
  private final LogicalClock clock;
  private final PeerListener listener;
  private final int replicas;
  private final Repair repair;
  private final Contents contents;
  private final Backfill backfill;
  private final HandOver handOver;
  private final Pulls pulls;
  private final Probes probes;
  private final Stewards stewards;
  private final OrphanedChanges orphans;
  private final MissedEndings endings;
  private final Map<String, Peer> all = new TreeMap<>();
  private List<Peer> responsive = List.of();
  private List<Long> origins = List.of();
  private List<Placement.Member> members = List.of();
  private Placement placement;
  private boolean hasJoined;
  private long view;
  private long turnMillis;
  private long pingMillis;
  private long incompleteMillis = -VIEW_LAG_MILLIS;
  private long searchEndMillis;
  private long partialSearchEndMillis;

  Peers(
      Environment environment,
      SessionTable table,
      SessionLog log,
      LogicalClock clock,
      PeerListener listener,
      MissedEndings endings,
      int replicas) {
    this.endings = endings;
    this.environment = environment;
    this.table = table;
    this.log = log;
    this.clock = clock;
    this.listener = listener;
    this.replicas = replicas;
    this.repair = new Repair(table, log, this, listener);
    this.contents = new Contents(environment, table, log, this, listener);
    this.backfill = new Backfill(environment, table, this, contents);
    this.handOver = new HandOver(environment, this, backfill);
    this.pulls = new Pulls(table, this);
    this.probes = new Probes(this);
    this.stewards = new Stewards(environment, this);
    this.orphans = new OrphanedChanges(table, this, repair);
    this.placement = Placement.alone(environment.nodeName());
  }

  Contents contents() {
    return contents;
  }

  Backfill backfill() {
    return backfill;
  }

  HandOver handOver() {
    return handOver;
  }

  /** Returns the requests for delayed changes. */
  public Pulls pulls() {
    return pulls;
  }

  /** Returns the probes, which carry claims. */
  public Probes probes() {
    return probes;
  }

  /** Returns the stewards among the responsive nodes. */
  public Stewards stewards() {
    return stewards;
  }

  Repair repair() {
    return repair;
  }

  void start() {
    turnMillis = environment.uptimeMillis();
    searchEndMillis = environment.isClusterComplete() ? turnMillis : turnMillis + SEARCH_MILLIS;
  }

  /** Sets the names of the other live nodes that hold sessions. */
  public void setNodes(Set<String> names) {
    // A node is linked seconds before its store starts. One that has worked without it continues.
    boolean canContinue = hasJoined && turnMillis >= partialSearchEndMillis && isCaughtUp();
    for (String gone : List.copyOf(all.keySet())) {
      if (!names.contains(gone)) {
        all.remove(gone);
        incompleteMillis = turnMillis;
        interrupted(gone);
      }
    }
    for (String name : new TreeSet<>(names)) {
      if (!all.containsKey(name)) {
        Peer peer = new Peer(name, environment, clock, canContinue);
        if (all.isEmpty() && turnMillis < searchEndMillis) {
          partialSearchEndMillis = turnMillis + PARTIAL_SEARCH_MILLIS;
        }
        all.put(name, peer);
        startRound(peer, clock.next());
      }
    }
    review();
  }

  /** Notices a pause of this process. It must precede everything else in a turn. */
  void beginTurn() {
    long now = environment.uptimeMillis();
    if (now - turnMillis > PAUSE_MILLIS && !all.isEmpty()) {
      searchEndMillis = now + SEARCH_MILLIS;
      partialSearchEndMillis = now + PARTIAL_SEARCH_MILLIS;
      all.values().forEach(Peer::heard);
      if (now - turnMillis < SILENCE_MILLIS) {
        all.values().forEach(Peer::catchUp);
      } else {
        restartAll();
      }
    }
    turnMillis = now;
    if (now < searchEndMillis && environment.isOnlyNode()) {
      searchEndMillis = now;
    }
    if (!environment.isClusterComplete()) {
      incompleteMillis = now;
    }
    review();
    hasJoined = hasJoined || (!isAlone() && isCaughtUp());
    if (now - pingMillis >= PING_MILLIS) {
      pingMillis = now;
      ping();
      advanceHistory();
      contents.tick();
      backfill.tick();
      if (endings.isPending() && reachesAll() && hasAllSnapshots()) {
        endings.finish();
      }
    }
  }

  /**
   * A snapshot's first pages change the sessions, and only its last one advances the position. Both
   * must fall into one period, or a snapshot of recent changes would have the position without
   * them.
   */
  private void advanceHistory() {
    if (all.values().stream().noneMatch(Peer::awaitsSnapshot)) {
      table.history().advance(table.seen());
    }
  }

  /** An idle store in a complete cluster sends nothing. */
  private void ping() {
    all.values().stream().filter(Peer::isWaiting).forEach(Peer::ping);
    if (!reachesAll() && !isAlone()) {
      int first = Math.floorMod(environment.origin(), responsive.size());
      for (int i = 0; i < WITNESSES; i++) {
        responsive.get((first + i) % responsive.size()).ping();
      }
    }
  }

  /** Asks a node for its status. Returns false if the node is not responsive. */
  public boolean ping(String node) {
    Peer peer = all.get(node);
    if (peer == null || !responsive.contains(peer)) {
      return false;
    }
    peer.ping();
    return true;
  }

  void restartAll() {
    all.values().forEach(peer -> startRound(peer, clock.next()));
  }

  private void review() {
    responsive =
        all.values().stream()
            .filter(peer -> !peer.isStarting() && !peer.hasMissedDeadline(SILENCE_MILLIS))
            .toList();
    List<Long> current = responsive.stream().map(Peer::origin).toList();
    if (!current.equals(origins)) {
      origins = current;
      boolean wasPartial = placement.isPartial();
      place();
      view += wasPartial || placement.isPartial() ? 1 : 0;
      contents.membersChanged();
      backfill.scanSoon();
      pulls.membersChanged();
      listener.membersChanged();
      orphans.compareWithAll();
    }
  }

  /** Updates the placement. */
  void place() {
    List<Placement.Member> current = new ArrayList<>(List.of(self()));
    responsive.forEach(peer -> current.add(peer.asMember()));
    if (!current.equals(members)) {
      members = current;
      placement = new Placement(current, replicas);
      backfill.scanSoon();
    }
  }

  private Placement.Member self() {
    return new Placement.Member(environment.nodeName(), environment.zone(), handOver.isLeaving());
  }

  private void interrupted(String node) {
    handOver.interrupted(node);
    listener.interrupted(node);
  }

  /** The claims come first, so that a node that has caught up has also enforced them. */
  private void startRound(Peer peer, long number) {
    peer.startRound(number);
    interrupted(peer.name());
    probes.sendLatest(peer, listener.claims());
    peer.request(table.seen(), repair.isIntact());
  }

  // Input.

  void received(String node, byte[] bytes) {
    Peer peer = all.get(node);
    if (peer == null) {
      return;
    }
    Envelope envelope = decode(node, bytes);
    if (envelope == null) {
      return;
    }
    clock.observe(envelope.clock());
    peer.heard();
    if (envelope.round() < peer.round()) {
      peer.requireStatus();
      return;
    }
    if (envelope.round() > peer.round()) {
      startRound(peer, envelope.round());
    }
    if (peer.accept(envelope)) {
      if (!origins.contains(peer.origin())) {
        if (!responsive.contains(peer)) {
          probes.sendLatest(
              peer, listener.claims()); // They include the wills published without it.
        }
        review();
      }
      handle(peer, envelope.message());
    } else {
      startRound(peer, clock.next());
    }
  }

  private static @Nullable Envelope decode(String node, byte[] bytes) {
    try {
      return Envelope.of(bytes);
    } catch (IllegalArgumentException | IndexOutOfBoundsException | ArithmeticException malformed) {
      LOG.atWarn()
          .addKeyValue("node", node)
          .addKeyValue("error", FailureText.of(malformed))
          .log("another node's message about MQTT sessions cannot be read");
      return null;
    }
  }

  private void handle(Peer peer, PeerMessage message) {
    switch (message) {
      case PeerMessage.Request request -> {
        // A round's first snapshot is complete. A later one supplies a vanished origin's changes.
        int period =
            peer.hasIntroducedItself() ? table.history().firstPeriodAfter(request.position()) : 0;
        peer.feed(new Snapshot(table, request.position(), period), request);
        place();
      }
      case PeerMessage.Changes changes -> {
        Batch batch = BatchCodec.fromNetwork(changes.batch());
        endings.received(batch);
        Batch effective = table.apply(batch);
        if (effective != null) {
          log.add(effective);
          backfill.received(effective);
        }
        peer.received(changes);
        if (changes.stage() == PeerMessage.Stage.WHOLE_SNAPSHOT) {
          if (peer.hasSentAllSessions(batch.reached())) {
            endings.receivedAll(batch.reached());
          }
          orphans.compareWithAll();
        }
      }
      case PeerMessage.Status status -> {
        if (peer.received(status)) {
          pulls.want(peer.stored());
        }
        if (status.isPing()) {
          flush(peer);
        }
        orphans.requestFrom(peer);
      }
      case PeerMessage.Probe probe -> {
        peer.probed(probe.number(), listener.enforce(peer.name(), probe.claims()));
        flush(peer);
      }
      case PlacementMessage.Pull _ -> flush(peer);
      case PlacementMessage.Hint hint -> pulls.want(hint.position());
      case PlacementMessage.Leave leave -> handOver.received(peer, leave);
      case PlacementMessage.LeaveConfirmed _ -> handOver.confirmedBy(peer.name());
      case ClaimMessage claims -> listener.received(peer.name(), claims);
      case PeerMessage.Offer offer -> listener.offered(peer.name(), offer);
      case PeerMessage.Settle settle -> listener.settled(settle);
      case PeerMessage.Fetch fetch -> contents.answer(peer, fetch);
      case PeerMessage.Fetched fetched -> contents.received(peer, fetched);
    }
  }

  // Output.

  /** Sends a message, which is lost if {@link PeerListener#interrupted} follows. */
  public void send(String node, PeerMessage message) {
    Peer peer = all.get(node);
    if (peer != null) {
      peer.send(message);
    }
  }

  void feed(Feed.Entry batch) {
    for (Peer peer : all.values()) {
      if (!peer.feed(batch)) {
        // Only the peer lags, so publications need not wait for its answer behind the backlog.
        boolean hadSessions = peer.hasSessions(table.seen());
        startRound(peer, clock.next());
        if (hadSessions) {
          peer.keepSessions();
        }
      }
    }
  }

  /** Sends a node all of this node's changes so far, as soon as they are committed. */
  public void flush(String node) {
    Peer peer = all.get(node);
    if (peer != null) {
      flush(peer);
    }
  }

  private void flush(Peer peer) {
    peer.feed().flushThrough(table.seen().get(environment.origin()));
  }

  void flushAll() {
    all.values().forEach(this::flush);
  }

  /** Tells a node that its clients have messages up to a position. */
  public void hint(String node, VersionVector position) {
    Peer peer = all.get(node);
    if (peer != null && peer.hasIntroducedItself()) {
      VersionVector news = position.with(peer.origin(), 0).beyond(peer.stored());
      if (news.size() > 0) {
        peer.send(new PlacementMessage.Hint(news));
      }
    }
  }

  void sendStatus() {
    all.values().forEach(peer -> peer.sendStatus(table.seen()));
  }

  // The view of the cluster.

  Collection<Peer> all() {
    return all.values();
  }

  /** Returns the holders of contents among the responsive nodes. */
  public Placement placement() {
    return placement;
  }

  /** Returns whether this node is a holder of an origin's messages. */
  boolean isHeldHere(long origin) {
    return placement.isHolder(environment.nodeName(), origin);
  }

  /** Returns a number that changes with the stewards, unless all nodes get all changes at once. */
  long view() {
    return view;
  }

  List<Peer> responsive() {
    return responsive;
  }

  /** Returns the origins of the other responsive nodes. */
  List<Long> origins() {
    return origins;
  }

  /** Returns the names of the other responsive nodes. */
  public List<String> names() {
    return responsive.stream().map(Peer::name).toList();
  }

  /** Returns the name of an origin's node, or this node's if no other live node has the origin. */
  public String nameOf(long origin) {
    return all.values().stream()
        .filter(peer -> peer.origin() == origin)
        .map(Peer::name)
        .findFirst()
        .orElse(environment.nodeName());
  }

  /** Returns whether no other node is responsive. */
  public boolean isAlone() {
    return responsive.isEmpty();
  }

  /** Returns whether an origin is this process or a responsive node. */
  public boolean isLive(long origin) {
    return origin == environment.origin() || origins.contains(origin);
  }

  /**
   * Returns whether this node knows the sessions and connections of all nodes that it can reach.
   */
  public boolean isCaughtUp() {
    return repair.hasGap() ? hasAllSnapshots() : hasAllSessions();
  }

  /** Returns whether this node has whole snapshots from all nodes that it can reach. */
  boolean hasAllSnapshots() {
    return hasAllSessions() && responsive.stream().noneMatch(Peer::awaitsSnapshot);
  }

  private boolean hasAllSessions() {
    if (responsive.isEmpty()) {
      return turnMillis >= searchEndMillis;
    }
    for (Peer peer : responsive) {
      if (!peer.hasSessions(table.seen())) {
        return false;
      }
    }
    return turnMillis >= partialSearchEndMillis || environment.isClusterComplete();
  }

  /** Returns whether this node has caught up, and no member of the cluster is missing. */
  public boolean isComplete() {
    return isCaughtUp() && reachesAll();
  }

  /** Returns whether no member of the cluster is missing. */
  public boolean reachesAll() {
    return responsive.size() == all.size()
        && environment.isClusterComplete()
        && turnMillis - incompleteMillis >= VIEW_LAG_MILLIS;
  }

  /** Returns whether all responsive nodes have sent their request in the current round. */
  public boolean areAllIntroduced() {
    return responsive.stream().allMatch(Peer::hasIntroducedItself);
  }
}
