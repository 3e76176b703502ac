package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.replica.ClaimMessage;
import io.starling.mqtt.persistent.replica.PeerListener;
import io.starling.mqtt.persistent.replica.PeerMessage;
import io.starling.mqtt.persistent.replica.Replica;
import io.starling.mqtt.persistent.replica.SessionBackup;
import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.Owner;
import io.starling.mqtt.persistent.state.SessionRecord;
import io.starling.mqtt.persistent.state.SessionTable;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One node's part of the cluster's MQTT sessions. One thread drives it in turns:
 *
 * <pre>{@code
 * store.beginTurn();
 * store.connections().connect(attachment, request); // any number of commands and messages
 * boolean hasMoreWork = store.endTurn(); // one batch to the disk and to the other nodes
 * }</pre>
 *
 * <p>It needs a turn at least every {@link #TICK_MILLIS}.
 */
public final class SessionStore implements Closeable {

  /** The longest time between two turns. */
  public static final long TICK_MILLIS = 1000;

  private static final long SECOND_MILLIS = 1000;

  private final Host host;
  private final SessionTable table;
  private final Replica replica;
  private final Quotas quotas;
  private final Hints hints;
  private final Claims claims;
  private final DeliveryMemory memory;
  private final Connections connections;
  private final EarlyJournal earlyJournal;
  private final Intake intake;
  private final RoutedEvents routedEvents;
  private final Groups groups;
  private final QueueTrimmer trimmer;
  private final Housekeeping housekeeping;
  private final DeletedOwners deletedOwners;
  private final DisplacedSessions displaced;
  private long secondMillis;
  private boolean hasCopiedSessions;
  private volatile boolean isCopyingSessions;
  private volatile boolean isCaughtUp = true;
  private volatile boolean isAlone = true;
  private volatile boolean isIsolated;
  private volatile boolean hasUnreachableMessages;
  private volatile boolean isRebuilding;
  private volatile boolean lacksCopies;

  /**
   * Creates an empty store.
   *
   * @param slackBytes the size of obsolete data below which the journal is not compacted
   */
  public SessionStore(SessionSettings settings, Host host, long slackBytes) {
    this.host = host;
    this.table = new SessionTable(host.sessionPool()::add);
    Replica.Options options =
        new Replica.Options(settings.minReplicas() > 1, slackBytes, settings.replicas());
    Events events = new Events();
    this.replica = new Replica(host, table, options, events);
    this.quotas = new Quotas(settings, host, table, replica.peers()::placement);
    this.hints = new Hints(host, replica.peers());
    this.claims = new Claims(host);
    this.memory = new DeliveryMemory(host, this::wake);
    this.connections = new Connections(host, replica, quotas, claims, memory);
    this.earlyJournal = new EarlyJournal(host);
    this.intake = new Intake(settings, host, replica, quotas, connections, earlyJournal);
    this.routedEvents = new RoutedEvents(host, replica);
    this.groups = new Groups(settings, host, replica, connections, memory);
    this.trimmer = new QueueTrimmer(settings, host, replica, connections, groups);
    this.housekeeping = new Housekeeping(host, replica, connections, claims);
    this.deletedOwners = new DeletedOwners(host, replica, connections);
    this.displaced = new DisplacedSessions(host, replica, connections);
    table.listen(events);
  }

  /** Reads the sessions from the disk. */
  public void load() throws IOException {
    replica.load();
    earlyJournal.load(table.seen());
  }

  /** Starts to look for the other nodes. It precedes the first turn. */
  public void start(Set<String> otherNodes) {
    replica.start();
    setNodes(otherNodes);
    isRebuilding = replica.isRebuilding();
    publishView();
  }

  /** Sets the names of the other live nodes that hold sessions. */
  public void setNodes(Set<String> names) {
    replica.peers().setNodes(names);
  }

  /** Handles a message from another node. */
  public void received(String node, byte[] message) {
    replica.received(node, message);
    displaced.settle(); // The next publication must find the restored subscriptions.
  }

  /** Starts a turn. */
  public void beginTurn() {
    replica.beginTurn();
    publishView();
  }

  /** Ends a turn, and returns whether another one is needed at once. */
  public boolean endTurn() {
    displaced.settle();
    connections.overwrites().evict();
    intake.endTurn();
    if (host.uptimeMillis() - secondMillis >= SECOND_MILLIS) {
      secondMillis = host.uptimeMillis();
      replica.limitLag(quotas.lagBytesMax());
      claims.expire();
      connections.router().tick();
      memory.obstructing().forEach(this::reportObstruction);
      connections.exchanges().tick();
      groups.tick();
      displaced.tick();
      routedEvents.tick();
      deletedOwners.tick();
      housekeeping.tick();
      lacksCopies = replica.lacksCopies();
    }
    connections.wills().sendArrivals();
    connections.router().run(intake.isIdle());
    trimmer.run();
    connections.exchanges().run();
    groups.run();
    hints.run();
    memory.endTurn();
    publishView();
    boolean hasMoreWork = replica.endTurn();
    isRebuilding = replica.isRebuilding();
    return hasMoreWork;
  }

  /** Lets the queue of a session or a group continue. */
  private void wake(long queue) {
    Attachment reader = connections.find(queue);
    if (reader == null) {
      groups.wake(queue);
    } else {
      connections.exchanges().wake(reader);
    }
  }

  private void reportObstruction(DeliveryMemory.Receiver receiver) {
    Attachment local = connections.find(receiver.session());
    if (local != null && local.stamp == receiver.stamp()) {
      local.client.obstructs();
    }
  }

  private void publishView() {
    boolean knowsAll = replica.peers().isCaughtUp();
    hasCopiedSessions |= knowsAll && !replica.peers().isAlone();
    isCopyingSessions = !hasCopiedSessions && !replica.peers().isAlone();
    isCaughtUp = knowsAll;
    hasUnreachableMessages = replica.hasUnreachableMessages();
    isAlone = replica.peers().isAlone() && replica.peers().isComplete();
    isIsolated = isCaughtUp && replica.peers().isAlone() && !isAlone;
  }

  /** Returns the commands for connections. */
  public Connections connections() {
    return connections;
  }

  /** Returns the commands for the packets of persistent sessions. */
  public Exchanges exchanges() {
    return connections.exchanges();
  }

  /** Returns the commands for publications. */
  public Intake intake() {
    return intake;
  }

  /** Returns how far the router has caught up with the stored messages. */
  public RoutedEvents routedEvents() {
    return routedEvents;
  }

  /** Returns the commands for shared subscriptions. */
  public Groups groups() {
    return groups;
  }

  /** Returns the number of {@link EarlyMessages}, which have no replica. Safe for all threads. */
  public long earlyMessages() {
    return earlyJournal.size();
  }

  /** Returns the recent claims. */
  public Claims claims() {
    return claims;
  }

  /** Returns the table, for reading only. */
  public SessionTable table() {
    return table;
  }

  /**
   * Ends a session and closes its connection. The tombstone names the user of a displaced record,
   * if there is one, which ends that conflict on all nodes.
   *
   * @param then learns whether all responsive nodes have the change
   * @return the number of discarded messages
   */
  public long delete(long id, Consumer<Boolean> then) {
    SessionRecord record = table.sessionOrDisplaced(table.mailbox(id));
    long discarded = 0;
    if (record != null) {
      SessionRecord newest = Objects.requireNonNullElse(table.displaced().find(id), record);
      discarded =
          connections.end(
              id, newest, new SessionRecord.Version(replica.clock().next(), 0, host.origin()));
      host.lost(record.owner().realm(), record.owner().clientId(), Loss.SESSION_ENDED, discarded);
      connections.abandonedGroups().clear(record);
    }
    replica.whenEverywhere(then);
    return discarded;
  }

  /** Runs {@code then} once all responsive nodes have this node's changes, or have timed out. */
  public void whenReplicated(Runnable then) {
    replica.whenEverywhere(_ -> then.run());
  }

  /** Runs {@code then} once the table has the changes that other nodes may be delaying. */
  public void whenCurrent(Runnable then) {
    replica.whenCurrent(then);
  }

  /** Moves this node's messages to other nodes. {@code then} learns whether that has succeeded. */
  public void handOver(Consumer<Boolean> then) {
    replica.handOver(then);
  }

  /** See {@link Replica#cancelHandOver}. */
  public void cancelHandOver() {
    replica.cancelHandOver();
  }

  /** Copies the messages of missing holders now, without waiting for them to restart. */
  public void repair() {
    replica.copySoon();
  }

  /** Removes erased messages from the disk. {@code then} takes the number of queued ones. */
  public void purge(LongConsumer then) {
    replica.purge(then);
  }

  /** Returns the commands for deleted users. */
  public DeletedOwners deletedOwners() {
    return deletedOwners;
  }

  /**
   * Returns whether this node is copying the other nodes' sessions for the first time, and so may
   * not know which realms have any. Safe for all threads.
   */
  public boolean isCopyingSessions() {
    return isCopyingSessions;
  }

  /**
   * Starts a backup once this node has what all responsive nodes have now.
   *
   * @param then gets null if the nodes have not answered in time, or if the store has failed
   */
  public void backUp(Predicate<Owner> isWanted, Consumer<@Nullable SessionBackup> then) {
    replica.barrier(
        hasPassed ->
            then.accept(
                hasPassed && replica.failure() == null
                    ? new SessionBackup(replica, isWanted)
                    : null));
  }

  /** Returns false while this node may not know all subscriptions. Safe for all threads. */
  public boolean isCaughtUp() {
    return isCaughtUp;
  }

  /** Returns whether no other node holds sessions. Safe for all threads. */
  public boolean isAlone() {
    return isAlone;
  }

  /** Returns whether members are missing, and no other node is responsive. Safe for all threads. */
  public boolean isIsolated() {
    return isIsolated;
  }

  /** See {@link Replica#isRebuilding}. Safe for all threads. */
  public boolean isRebuilding() {
    return isRebuilding;
  }

  /** See {@link Replica#lacksCopies}. Safe for all threads. */
  public boolean lacksCopies() {
    return lacksCopies;
  }

  /** Returns whether queued messages are only on missing nodes. Safe for all threads. */
  public boolean hasUnreachableMessages() {
    return hasUnreachableMessages;
  }

  /** Returns whether a member has been missing for a minute or more. Safe for all threads. */
  public boolean lacksMember() {
    return housekeeping.missingMembers().isProlonged();
  }

  /** Returns why the store refuses sessions and messages, or null. Safe for all threads. */
  public @Nullable String failure() {
    return replica.failure();
  }

  @Override
  public void close() throws IOException {
    try (earlyJournal) {
      replica.close();
    }
  }

  /** Passes the events of the table and of the other nodes to the parts that they concern. */
  private final class Events implements SessionTable.Listener, PeerListener {

    @Override
    public void updated(Mailbox mailbox, @Nullable SessionRecord before) {
      SessionRecord record = Objects.requireNonNull(mailbox.record());
      replica
          .clock()
          .observe(Math.max(record.version().epoch(), record.subscriptionSet().latestStamp()));
      connections.overwrites().updated(mailbox);
      hints.updated(mailbox);
      housekeeping.updated(mailbox, record, before);
      deletedOwners.updated(mailbox.id(), record);
      groups.updated(record);
      if (before != null) {
        groups.updated(before);
      }
    }

    @Override
    public void displaced(Mailbox mailbox) {
      displaced.add(mailbox.id());
    }

    @Override
    public void enqueued(Mailbox mailbox) {
      trimmer.enqueued(mailbox);
      hints.enqueued(mailbox);
      Attachment reader = connections.find(mailbox.id());
      if (reader != null) {
        connections.exchanges().wake(reader);
      } else if (mailbox.session() == null) {
        groups.wake(mailbox.id());
        housekeeping.enqueued(mailbox);
      }
    }

    @Override
    public List<PeerMessage.Claim> claims() {
      return connections.takeovers().claims();
    }

    @Override
    public BooleanSupplier enforce(String node, List<PeerMessage.Claim> remote) {
      // A will that still waits in the intake would be queued after the new connection's messages.
      BooleanSupplier areClosed = connections.takeovers().enforceAnnounced(node, remote);
      return () -> intake.isIdle() && areClosed.getAsBoolean();
    }

    @Override
    public void received(String node, ClaimMessage message) {
      connections.router().received(node, message);
    }

    @Override
    public void offered(String node, PeerMessage.Offer offer) {
      groups.offered(node, offer);
    }

    @Override
    public void settled(PeerMessage.Settle settle) {
      groups.settled(settle);
    }

    @Override
    public void interrupted(String node) {
      groups.interrupted(node);
      connections.router().interrupted(node);
    }

    @Override
    public void fetched(long queue) {
      wake(queue);
    }

    @Override
    public void unrecoverable(@Nullable String realm, long count) {
      host.lost(realm, null, Loss.DAMAGED, count);
    }

    @Override
    public void membersChanged() {
      groups.membersChanged();
      routedEvents.membersChanged();
      connections.router().agreement().withdraw();
      housekeeping.visitSoon();
    }
  }
}
