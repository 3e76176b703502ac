package io.starling.presence.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.MemoryBudget;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Real trackers in virtual time. Links and clients are queues that a seed serves in any order. Each
 * end of a link learns of its start and its loss at its own time.
 */
final class SimulatedCluster {

  /** What the seeds must reach together, so that the simulation cannot become trivial. */
  enum Case {
    KILL_WITH_MEMBERS,
    MESSAGE_BEFORE_START,
    MESSAGE_LOST_WITH_LINK,
    RESUMPTION_WITH_EVENTS,
    EVENT_DURING_SNAPSHOT,
    MISSED_EVENT,
    SEVERAL_PAGES,
    VERIFIED_PARTITION
  }

  private static final PresenceSettings SETTINGS =
      new PresenceSettings(16 << 10, 3, 4, 30, Duration.ofMillis(100));
  private static final List<RoomId> ROOMS =
      List.of(room("shop", "a"), room("shop", "b"), room("shop#1", "a"), room("bank", "a"));

  private final class Node {
    final String name;
    final long startedAt = time;
    final MemoryBudget budget = new MemoryBudget(1 << 30, 1 << 20);
    final Tracker tracker = new Tracker(SETTINGS, budget);
    final List<Batch> undelivered = new ArrayList<>();
    boolean isListening;

    Node(String name) {
      this.name = name;
    }

    long now() {
      return time - startedAt;
    }
  }

  /** One node's end of a link. */
  private final class End implements Link {
    final Node owner;
    final Queue<PeerMessage> inbox = new ArrayDeque<>();
    End other;
    boolean isAnnounced;
    boolean isCut;

    End(Node owner) {
      this.owner = owner;
    }

    @Override
    public String node() {
      return other.owner.name;
    }

    @Override
    public void send(PeerMessage message) {
      if (!isCut) {
        other.inbox.add(message);
      }
    }

    /** Handles the next input. Returns false if there is none. */
    boolean step() {
      if (isCut) {
        ends.remove(this);
        owner.tracker.lost(this, owner.now());
      } else if (!owner.isListening && !inbox.isEmpty()) {
        inbox.remove();
        reached.add(Case.MESSAGE_BEFORE_START);
      } else if (owner.isListening && !isAnnounced && (inbox.isEmpty() || random.nextBoolean())) {
        isAnnounced = true;
        owner.tracker.linked(this);
      } else if (!inbox.isEmpty()) {
        owner.tracker.received(this, inbox.remove(), owner.now());
      } else {
        return false;
      }
      return true;
    }
  }

  private final class Session {
    final long id = ++lastSession;
    final String user = "user" + random.nextInt(12);
    final Map<RoomId, Member> accepted = new HashMap<>();
    final Node node;
    final SimulatedWatcher watcher;
    boolean isDetached;

    Session(Node node) {
      this.node = node;
      RoomId room = pick(ROOMS);
      this.watcher =
          new SimulatedWatcher(
              room, after -> node.tracker.page(room, after, 200, node.now()), reached);
    }
  }

  private final Random random;
  private final Set<Case> reached;
  private final List<Node> nodes = new ArrayList<>();
  private final List<End> ends = new ArrayList<>();
  private final List<Session> sessions = new ArrayList<>();
  private long time;
  private long lastSession;

  SimulatedCluster(long seed, Set<Case> reached) {
    this.random = new Random(seed * 0x9E3779B97F4A7C15L);
    this.reached = reached;
    for (int i = random.nextInt(2, 6); i > 0; i--) {
      nodes.add(new Node("node" + i));
    }
    heal();
  }

  private static RoomId room(String realm, String topic) {
    return new RoomId(Uri.of(realm), Uri.of(topic));
  }

  private <T> T pick(List<T> list) {
    return list.get(random.nextInt(list.size()));
  }

  // Disturbance.

  void disturb(int steps) {
    for (int i = 0; i < steps; i++) {
      time += random.nextLong(Duration.ofMillis(8).toNanos());
      int choice = random.nextInt(1_000);
      Node node = pick(nodes);
      if (choice < 2) {
        restart(node);
      } else if (choice < 8 && !ends.isEmpty()) {
        cut(pick(ends));
      } else if (choice < 20) {
        connect(node, pick(nodes));
      } else if (choice < 30) {
        node.isListening = true;
      } else if (choice < 70 && node.isListening) {
        sessions.add(new Session(node));
      } else if (choice < 250) {
        step(node);
      } else if (choice < 450 && !ends.isEmpty()) {
        pick(ends).step();
      } else if (!sessions.isEmpty()) {
        act(pick(sessions));
      }
    }
  }

  private void act(Session session) {
    int choice = random.nextInt(100);
    if (choice < 4) {
      end(session);
    } else if (session.isDetached) {
      session.isDetached = choice > 30;
      if (!session.isDetached && session.watcher.hasUnreadEvents()) {
        reached.add(Case.RESUMPTION_WITH_EVENTS);
      }
    } else if (choice < 8) {
      session.isDetached = true;
    } else if (choice < 35) {
      join(session, pick(ROOMS));
    } else if (choice < 45) {
      leave(session, pick(ROOMS));
    } else if (choice < 46) {
      session.watcher.loseAnEvent();
    } else {
      session.watcher.step(random.nextBoolean());
    }
  }

  private void join(Session session, RoomId room) {
    // Large states split batches and messages.
    byte[] state = new byte[random.nextInt(3) == 0 ? 16 << 10 : 1];
    state[0] = (byte) random.nextInt(3);
    Member member = new Member(new MemberId(room, session.id), session.user, null, state);
    if (session.node.tracker.join(member, session.node.now()) == null) {
      session.accepted.put(room, member);
    }
  }

  private void leave(Session session, RoomId room) {
    session.node.tracker.leave(new MemberId(room, session.id), session.node.now());
    session.accepted.remove(room);
  }

  private void end(Session session) {
    session.node.tracker.roomsOf(session.id).forEach(room -> leave(session, room));
    sessions.remove(session);
  }

  private boolean step(Node node) {
    if (!node.undelivered.isEmpty() && random.nextBoolean()) {
      Batch batch = node.undelivered.remove(random.nextInt(node.undelivered.size()));
      sessions.stream()
          .filter(each -> each.node == node)
          .forEach(each -> each.watcher.offer(batch));
      node.tracker.delivered(batch.room(), node.now());
    } else if (node.tracker.nextPoll() <= node.now()) {
      node.undelivered.addAll(node.tracker.poll(node.now()));
    } else {
      return !node.undelivered.isEmpty() || node.tracker.nextPoll() != Tracker.NEVER;
    }
    return true;
  }

  private void restart(Node node) {
    if (sessions.stream().anyMatch(each -> each.node == node && !each.accepted.isEmpty())) {
      reached.add(Case.KILL_WITH_MEMBERS);
    }
    sessions.removeIf(each -> each.node == node);
    ends.stream().filter(end -> end.owner == node).forEach(this::cut);
    ends.removeIf(end -> end.owner == node);
    nodes.set(nodes.indexOf(node), new Node(node.name));
  }

  private void cut(End end) {
    if (!end.inbox.isEmpty()) {
      reached.add(Case.MESSAGE_LOST_WITH_LINK);
    }
    end.isCut = true;
    end.other.isCut = true;
  }

  private boolean areLinked(Node a, Node b) {
    return a == b || ends.stream().anyMatch(e -> e.owner == a && e.other.owner == b && !e.isCut);
  }

  private void connect(Node a, Node b) {
    if (!areLinked(a, b)) {
      End here = new End(a);
      End there = new End(b);
      here.other = there;
      there.other = here;
      ends.addAll(List.of(here, there));
    }
  }

  void heal() {
    nodes.forEach(a -> nodes.forEach(b -> connect(a, b)));
  }

  // Quiet.

  /** Resumes all sessions, and runs until nothing is left to do. Partitions remain. */
  void settle() {
    nodes.forEach(node -> node.isListening = true);
    sessions.forEach(session -> session.isDetached = false);
    boolean isBusy = true;
    for (int round = 0; isBusy; round++) {
      assertThat(round).as("rounds until quiet").isLessThan(10_000);
      time += Duration.ofMillis(10).toNanos();
      isBusy = false;
      for (End end : List.copyOf(ends)) {
        isBusy |= end.step();
      }
      for (Node node : nodes) {
        isBusy |= step(node);
      }
      for (Session session : sessions) {
        isBusy |= session.watcher.step(random.nextBoolean());
      }
    }
  }

  /** Compares each watcher with the joins that were accepted on the nodes that its node reaches. */
  void verify() {
    for (Session session : sessions) {
      RoomId room = session.watcher.room();
      Map<Boolean, List<Session>> byReach =
          sessions.stream()
              .filter(other -> other.accepted.containsKey(room))
              .collect(Collectors.partitioningBy(other -> areLinked(session.node, other.node)));
      if (!byReach.get(false).isEmpty()) {
        reached.add(Case.VERIFIED_PARTITION);
      }
      Map<String, List<Member>> expected =
          byReach.get(true).stream()
              .map(other -> other.accepted.get(room))
              .collect(Collectors.groupingBy(Member::user));
      assertThat(session.watcher.users()).isEqualTo(expected);
    }
  }

  void verifyNothingLeaks() {
    List.copyOf(sessions).forEach(this::end);
    settle();
    for (Node node : nodes) {
      assertThat(node.budget.used()).isZero();
      assertThat(node.tracker.members()).isEmpty();
    }
  }
}
