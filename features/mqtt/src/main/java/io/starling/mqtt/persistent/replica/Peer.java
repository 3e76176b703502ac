package io.starling.mqtt.persistent.replica;

import io.starling.mqtt.persistent.state.Batch;
import io.starling.mqtt.persistent.state.Snapshot;
import io.starling.mqtt.persistent.state.VersionVector;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * This node's conversation with one other node, in rounds. A lost message or a restart begins a new
 * round, in which each side sends a snapshot and then its own new changes.
 *
 * <p>There is no heartbeat. Only a node that waits for an answer sends pings, and measures silence.
 */
final class Peer {

  private static final long UNACKNOWLEDGED_BYTES_MAX = 4 << 20;

  /** The state of one round. */
  private static final class Round {
    final long number;
    long sent;
    long received;

    /** How many messages the peer must confirm, and the latest probe that it must answer. */
    long toConfirm;

    long sentProbe;

    /** The position last reported to the peer. */
    VersionVector reported = VersionVector.EMPTY;

    /** After a pause: how many messages a fresh status confirms, and then that status's vector. */
    long freshAfter;

    VersionVector toCatchUp = VersionVector.EMPTY;

    boolean isFeeding;
    @Nullable Snapshot snapshot;
    final Feed feed = new Feed();
    long sentBytes;
    long acknowledgedBytes;

    boolean isIntact;
    boolean hasSessions;
    boolean awaitsSnapshot;

    /** The position in the round's first request, or null after a later request. */
    @Nullable VersionVector firstRequested;

    boolean isLeaving;
    long pulledThrough;
    long receivedBytes;

    /** The peer's probes that are not answered yet, and the latest one that is. */
    final Queue<PendingProbe> probes = new ArrayDeque<>();

    long enforcedProbe;

    Round(long number) {
      this.number = number;
    }
  }

  private record PendingProbe(long number, BooleanSupplier isEnforced) {}

  private record Answer(long probe, VersionVector stored) {}

  private final String name;
  private final Environment environment;
  private final LogicalClock clock;

  /** Whether the peer counts as unresponsive until its first message. */
  private final boolean isNewcomer;

  private Round round = new Round(0);
  private long origin;

  /** The peer's last reported zone, from any round. */
  private String zone = "";

  private long heardMillis;

  /** Null until an answer is late. */
  private @Nullable BooleanSupplier isOverdue;

  private boolean isWaiting;
  private boolean owesStatus;
  private boolean isPingDue;
  private VersionVector stored = VersionVector.EMPTY;

  /** The peer's answers to probes, until this node has the changes that the peer had then. */
  private final Queue<Answer> answers = new ArrayDeque<>();

  private long answeredProbe;
  private long passedProbe;

  Peer(String name, Environment environment, LogicalClock clock, boolean isNewcomer) {
    this.name = name;
    this.environment = environment;
    this.clock = clock;
    this.isNewcomer = isNewcomer;
    heard();
  }

  String name() {
    return name;
  }

  /** Returns the peer's origin, or 0 before its first message. */
  long origin() {
    return origin;
  }

  long round() {
    return round.number;
  }

  void heard() {
    heardMillis = environment.uptimeMillis();
    isOverdue = null;
  }

  /** Returns for how long this node has waited without hearing from the peer. */
  long silentMillis() {
    return isWaiting ? environment.uptimeMillis() - heardMillis : 0;
  }

  /**
   * Returns whether the peer has not answered within a time, not counting a backlog on the link.
   */
  boolean hasMissedDeadline(long millis) {
    long waited = silentMillis();
    if (waited < millis / 2) {
      return false;
    }
    if (isOverdue == null) {
      isOverdue = environment.replyDeadline(name, Math.max(0, millis - waited));
    }
    return isOverdue.getAsBoolean();
  }

  /** Returns whether the peer is a newcomer whose store has not started yet. */
  boolean isStarting() {
    return isNewcomer && origin == 0;
  }

  boolean isWaiting() {
    return isWaiting;
  }

  /** Starts to wait for the peer's next status. */
  void await() {
    if (!isWaiting) {
      isWaiting = true;
      heard();
    }
  }

  VersionVector stored() {
    return stored;
  }

  /** Returns whether a table has the peer's sessions as of the round's start or a later pause. */
  boolean hasSessions(VersionVector seen) {
    if (seen.covers(round.toCatchUp)) {
      round.toCatchUp = VersionVector.EMPTY;
    }
    return round.hasSessions && round.freshAfter == 0 && round.toCatchUp.size() == 0;
  }

  /** Asks for the peer's position. The claims that this node has missed precede the answer. */
  void catchUp() {
    round.freshAfter = round.sent + 1;
    ping();
  }

  /** See {@link PeerMessage.Request}. */
  boolean isIntact() {
    return round.isIntact;
  }

  /** Returns whether the peer has sent its {@link PeerMessage.Request} in this round. */
  boolean hasIntroducedItself() {
    return round.isFeeding;
  }

  Placement.Member asMember() {
    return new Placement.Member(name, zone, round.isLeaving);
  }

  boolean isLeaving() {
    return round.isLeaving;
  }

  void setLeaving(boolean isLeaving) {
    round.isLeaving = isLeaving;
  }

  boolean owesProbeAnswer() {
    return answeredProbe < round.sentProbe;
  }

  /** Asks for the peer's changes up to a sequence number. Returns false if it has asked before. */
  boolean pull(long sequence) {
    if (sequence <= round.pulledThrough) {
      return false;
    }
    round.pulledThrough = sequence;
    send(new PlacementMessage.Pull());
    return true;
  }

  boolean awaitsSnapshot() {
    return round.awaitsSnapshot;
  }

  void startRound(long number) {
    round = new Round(number);
    stored = VersionVector.EMPTY;
    answers.clear();
    answeredProbe = passedProbe;
  }

  /** Notes that this round follows one in which the peer's sessions have arrived. */
  void keepSessions() {
    round.hasSessions = true;
  }

  void send(PeerMessage message) {
    if (message instanceof PeerMessage.Probe probe) {
      round.sentProbe = probe.number();
    }
    if (needsStatus(message)) {
      round.toConfirm = round.sent + 1;
      await();
    }
    environment.send(
        name,
        new Envelope(environment.origin(), round.number, round.sent++, clock.current(), message)
            .toBytes());
  }

  private static boolean needsStatus(PeerMessage message) {
    return switch (message) {
      case PeerMessage.Status status -> status.isPing();
      case ClaimMessage.Takeover takeover -> takeover.isForAll();
      case ClaimMessage claims -> claims instanceof ClaimMessage.Agreement;
      case PlacementMessage.Pull _, PlacementMessage.Hint _ -> false;
      default -> true;
    };
  }

  /** Returns false unless a message is the next one of the current round. */
  boolean accept(Envelope envelope) {
    if (envelope.counter() != round.received
        || (round.received > 0 && envelope.origin() != origin)) {
      return false;
    }
    round.received++;
    origin = envelope.origin();
    return true;
  }

  // Changes from the peer.

  void request(VersionVector position, boolean isIntact) {
    round.firstRequested = round.receivedBytes == 0 ? position : null;
    round.awaitsSnapshot = true;
    send(new PeerMessage.Request(position, isIntact, environment.zone()));
  }

  /**
   * Returns whether the snapshot that has ended at a position had all of the peer's sessions. Only
   * a round's first one does, and only if the peer had any news.
   */
  boolean hasSentAllSessions(VersionVector reached) {
    return round.isIntact && round.firstRequested != null && !round.firstRequested.covers(reached);
  }

  void received(PeerMessage.Changes changes) {
    round.receivedBytes += changes.batch().length;
    round.hasSessions |= changes.stage() != PeerMessage.Stage.PARTIAL;
    round.awaitsSnapshot &= changes.stage() != PeerMessage.Stage.WHOLE_SNAPSHOT;
    owesStatus = true;
  }

  void probed(long number, BooleanSupplier isEnforced) {
    round.probes.add(new PendingProbe(number, isEnforced));
  }

  void requireStatus() {
    owesStatus = true;
  }

  /** Exchanges statuses with the peer at the end of the turn. */
  void ping() {
    isPingDue = true;
  }

  /** Sends a status if one is due. All changes up to {@code seen} must be on disk. */
  void sendStatus(VersionVector seen) {
    while (!round.probes.isEmpty() && round.probes.element().isEnforced().getAsBoolean()) {
      round.enforcedProbe = round.probes.remove().number();
      owesStatus = true;
    }
    if (owesStatus || isPingDue) {
      VersionVector news = round.isFeeding ? seen.beyond(round.reported) : seen;
      round.reported = seen;
      send(
          new PeerMessage.Status(
              news, round.receivedBytes, round.enforcedProbe, round.received, isPingDue));
      owesStatus = false;
      isPingDue = false;
    }
  }

  // Changes to the peer.

  /** Returns whether this node must now catch up with the peer's {@link #stored} position. */
  boolean received(PeerMessage.Status status) {
    boolean isAnswer = false;
    stored = stored.max(status.stored());
    if (round.freshAfter > 0 && status.received() >= round.freshAfter) {
      round.freshAfter = 0;
      round.toCatchUp = stored;
      isAnswer = true;
    }
    round.acknowledgedBytes = status.receivedBytes();
    if (status.probe() > answeredProbe) {
      answeredProbe = status.probe();
      answers.add(new Answer(answeredProbe, stored));
      isAnswer = true;
    }
    owesStatus |= status.isPing();
    isWaiting = status.received() < round.toConfirm || owesProbeAnswer() || round.awaitsSnapshot;
    return isAnswer;
  }

  /** Returns the latest probe that the peer has answered, and whose changes are in {@code seen}. */
  long passedProbe(VersionVector seen) {
    while (!answers.isEmpty() && seen.covers(answers.element().stored())) {
      passedProbe = answers.remove().probe();
    }
    return passedProbe;
  }

  /** Starts to send a snapshot, and then this node's new batches. */
  void feed(Snapshot snapshot, PeerMessage.Request request) {
    zone = request.zone();
    round.isIntact = request.isIntact();
    round.isFeeding = true;
    round.snapshot = snapshot;
    round.feed.clear();
  }

  /** Queues a batch of this node. Returns false if the peer is too far behind. */
  boolean feed(Feed.Entry batch) {
    return !round.isFeeding || round.feed.add(batch);
  }

  Feed feed() {
    return round.feed;
  }

  /** Sends what the window allows: the snapshot, and then batches until there is none. */
  void sendChanges(Snapshot.Loader loader, Supplier<byte @Nullable []> batches) {
    while (round.sentBytes - round.acknowledgedBytes < UNACKNOWLEDGED_BYTES_MAX) {
      Snapshot snapshot = round.snapshot;
      if (snapshot != null) {
        Batch page = snapshot.next(loader);
        if (page == null) {
          return;
        }
        round.snapshot = snapshot.isFinished() ? null : snapshot;
        send(stageOf(snapshot), BatchCodec.forNetwork(page));
      } else {
        byte[] batch = batches.get();
        if (batch == null) {
          return;
        }
        send(PeerMessage.Stage.LIVE, batch);
      }
    }
  }

  private static PeerMessage.Stage stageOf(Snapshot snapshot) {
    if (snapshot.isFinished()) {
      return PeerMessage.Stage.WHOLE_SNAPSHOT;
    }
    return snapshot.isPastSessions() ? PeerMessage.Stage.ALL_SESSIONS : PeerMessage.Stage.PARTIAL;
  }

  private void send(PeerMessage.Stage stage, byte[] batch) {
    round.sentBytes += batch.length;
    send(new PeerMessage.Changes(stage, batch));
  }
}
