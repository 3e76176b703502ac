package io.starling.tasks.run;

import io.starling.kit.assignment.Assignments;
import io.starling.kit.assignment.DiskRoom;
import io.starling.kit.assignment.LiveNodes;
import io.starling.router.port.RemoteNode;
import io.starling.tasks.log.Coverage;
import io.starling.tasks.log.TaskLog;
import io.starling.tasks.state.Fields;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds a realm's runner. A runner keeps its role until it stops, because a change interrupts all
 * attempts. Without a runner, or with several after a network partition, {@link Assignments}
 * chooses. A node without room on its disk leaves the role to a node that has room.
 *
 * <p>A follower polls its runner and new peers, and every other node polls all peers. There is no
 * consensus.
 */
final class Election {

  private static final long POLL_MILLIS = 1_000;
  private static final long TIMEOUT_MILLIS = 3_000;

  /** How long a linked node that does not answer can delay a takeover. */
  static final long PATIENCE_MILLIS = 15_000;

  /** How long the attempts of a runner without room can take before it resigns. */
  private static final long YIELD_MILLIS = 2_000;

  /** Nodes exchange these names. */
  private enum Role {
    RUNNER,
    FOLLOWER,
    CANDIDATE,
    UNFIT
  }

  private final RealmContext context;
  private final Machine machine;
  private final CatchUp catchUp;
  private final Reentry reentry;
  private final DiskRoom disk = new DiskRoom();
  private volatile @Nullable Runner runner;
  private @Nullable RemoteNode leader;
  private List<RemoteNode> peers = List.of();
  private boolean isPolling;
  private boolean isLeaving;
  private boolean isRepairWanted;
  private boolean canPeerTakeOver;
  private long nextPoll;
  private long polledAt;
  private long settledAt;
  private long resignAt = Long.MAX_VALUE;
  private long yieldAt = Long.MAX_VALUE;

  Election(RealmContext context, CatchUp catchUp, Reentry reentry) {
    this.context = context;
    this.machine = context.machine();
    this.catchUp = catchUp;
    this.reentry = reentry;
    this.settledAt = machine.uptime();
    this.nextPoll = settledAt;
  }

  /** Returns null unless this node is the runner. Any thread can call it. */
  @Nullable Runner runner() {
    return runner;
  }

  /** Returns the other node that is the runner, or null. */
  @Nullable RemoteNode leader() {
    return leader;
  }

  /** Makes this node give up the role when its attempts have ended, and not take it again. */
  void leave() {
    isLeaving = true;
  }

  /** Like {@link #leave}, but interrupts the attempts that take longer. */
  void leaveWithin(Duration patience) {
    leave();
    resignAt = Math.min(resignAt, machine.uptime() + patience.toMillis());
  }

  void stay() {
    isLeaving = false;
    resignAt = Long.MAX_VALUE;
  }

  /** Returns whether this node is the runner, or its successor must wait for its last entries. */
  boolean holdsRole() {
    return runner != null || (!context.log().isCommitted() && context.log().failure() == null);
  }

  private Role role() {
    if (holdsRole()) {
      // As a follower, it prevents a takeover, but does not displace a successor.
      return reentry.isPending() ? Role.FOLLOWER : Role.RUNNER;
    }
    if (leader != null) {
      return Role.FOLLOWER;
    }
    return isFit() && !yields() ? Role.CANDIDATE : Role.UNFIT;
  }

  private boolean isFit() {
    return !isLeaving && context.log().failure() == null;
  }

  private boolean hasRoom() {
    return disk.update(machine.freeSpace(), context.settings().spaceLeft());
  }

  /** Returns whether this node leaves the role to a peer, because only that peer has room. */
  private boolean yields() {
    return !hasRoom() && canPeerTakeOver;
  }

  /** Answers a peer's poll. */
  List<?> report(boolean isPeerStalled) {
    isRepairWanted |= isPeerStalled;
    return context.log().isLoaded()
        ? List.of(role().name(), context.log().coverage().toValues(), isFit() && hasRoom())
        : List.of();
  }

  void pollSoon() {
    nextPoll = machine.uptime();
  }

  void tick() {
    followPeers();
    Runner own = runner;
    boolean yields = yields();
    yieldAt = yields ? Math.min(yieldAt, machine.uptime() + YIELD_MILLIS) : Long.MAX_VALUE;
    if (own != null) {
      boolean drains = isLeaving || yields;
      own.setDraining(drains);
      boolean hasDrained =
          drains && (own.isIdle() || machine.uptime() >= Math.min(resignAt, yieldAt));
      if (hasDrained || context.log().replicated().failure() != null) {
        resign();
      }
    }
    if (!isPolling && machine.uptime() >= nextPoll && context.log().isLoaded()) {
      boolean asksAll = leader == null || catchUp.isStalled() || reentry.isPending();
      poll(
          peers.stream()
              .filter(peer -> asksAll || peer.equals(leader) || !catchUp.hasEntriesOf(peer))
              .toList());
    }
  }

  /** Sends a stalled peer what it lacks. */
  void everySecond() {
    if (isRepairWanted) {
      isRepairWanted = false;
      context.log().replicated().repair();
      context.log().replicated().tidy();
    }
  }

  private void followPeers() {
    List<RemoteNode> present = machine.peers();
    if (!present.equals(peers)) {
      peers = present;
      context.log().replicated().setPolicy(TaskLog.policy(peers.size() + 1));
      if (leader != null && !peers.contains(leader)) {
        leader = null;
      }
      pollSoon();
    }
  }

  private void poll(List<RemoteNode> asked) {
    isPolling = true;
    polledAt = machine.uptime();
    Map<RemoteNode, List<?>> answers = new LinkedHashMap<>();
    if (asked.isEmpty()) {
      conclude(answers);
    }
    for (RemoteNode peer : asked) {
      machine.ask(
          peer,
          List.of(RealmTasks.POLL, catchUp.isStalled()),
          TIMEOUT_MILLIS,
          answer ->
              context
                  .thread()
                  .execute(
                      () -> {
                        answers.put(peer, answer);
                        if (answers.size() == asked.size()) {
                          conclude(answers);
                        }
                      }));
    }
  }

  private void conclude(Map<RemoteNode, List<?>> answers) {
    isPolling = false;
    followPeers();
    Map<RemoteNode, Role> roles = new LinkedHashMap<>();
    Coverage reported = new Coverage();
    canPeerTakeOver = false;
    answers.forEach(
        (peer, answer) -> {
          if (!answer.isEmpty() && peers.contains(peer)) {
            Fields fields = new Fields(answer);
            Role role = Role.valueOf(fields.text());
            roles.put(peer, role);
            reported.addAll(Coverage.from(fields.nested()));
            // Protocol version 11 does not report its room.
            canPeerTakeOver |= fields.hasNext() ? fields.flag() : role != Role.UNFIT;
          }
        });
    catchUp.expect(reported, answers.keySet(), List.copyOf(roles.keySet()));
    List<RemoteNode> runners = having(Role.RUNNER, roles);
    boolean isReplaced = reentry.isPending() && !runners.isEmpty();
    if (runner != null && (isReplaced || !isChosenOver(runners))) {
      resign();
    }
    reentry.polled(polledAt, knowsAll(roles));
    leader = runner != null || runners.isEmpty() ? null : runners.getFirst();
    if (reentry.isPending()) {
      return; // The next tick polls again.
    }
    boolean hasAskedAll = answers.keySet().containsAll(peers);
    if (hasAskedAll && mayTakeOver(roles)) {
      runner = new Runner(context, catchUp, this::yields);
    }
    if (leader != null || runner != null || hasWaitedEnough()) {
      catchUp.markInformed();
    }
    if (leader != null || (runner != null && hasAskedAll)) {
      settledAt = machine.uptime();
      nextPoll = settledAt + (runner != null && catchUp.isBehind() ? 0 : POLL_MILLIS);
    }
  }

  /**
   * A peer that still follows a runner proves that one exists, even if this node cannot reach it.
   */
  private boolean mayTakeOver(Map<RemoteNode, Role> roles) {
    return role() == Role.CANDIDATE
        && !roles.containsValue(Role.FOLLOWER)
        && (knowsAll(roles) || hasWaitedEnough())
        && isChosenOver(having(Role.CANDIDATE, roles));
  }

  private boolean knowsAll(Map<RemoteNode, Role> roles) {
    return roles.size() == peers.size() && !machine.expectsPeer();
  }

  private boolean hasWaitedEnough() {
    return machine.uptime() - settledAt >= PATIENCE_MILLIS;
  }

  private static List<RemoteNode> having(Role role, Map<RemoteNode, Role> roles) {
    return roles.keySet().stream().filter(peer -> roles.get(peer) == role).toList();
  }

  private boolean isChosenOver(List<RemoteNode> rivals) {
    Set<String> names = new HashSet<>(Set.of(machine.name()));
    rivals.forEach(rival -> names.add(rival.name()));
    Assignments<Uri, Object> assignments = new Assignments<>(machine.name());
    assignments.setNodes(LiveNodes.of(names));
    return assignments.owner(context.realm()).equals(machine.name());
  }

  void resign() {
    Runner own = runner;
    runner = null;
    if (own != null) {
      own.close();
    }
  }
}
