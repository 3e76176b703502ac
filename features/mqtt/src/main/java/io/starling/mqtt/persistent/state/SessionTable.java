package io.starling.mqtt.persistent.state;

import io.starling.router.loop.LongMap;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All sessions, groups and queues of the cluster, as far as this node has seen their changes. */
public final class SessionTable {

  private static final int MESSAGE_BYTES = 72;
  private static final int QUEUE_ENTRY_BYTES = 16;

  /** Learns of the changes that have an effect. It must not change the table. */
  public interface Listener {

    /** Ignores all changes. */
    Listener NONE =
        new Listener() {
          @Override
          public void updated(Mailbox mailbox, @Nullable SessionRecord before) {}

          @Override
          public void enqueued(Mailbox mailbox) {}
        };

    /** A session has a new record. */
    void updated(Mailbox mailbox, @Nullable SessionRecord before);

    /** A record has lost to a record by an earlier user of the same name. */
    default void displaced(Mailbox mailbox) {}

    /** A queue has a new message. */
    void enqueued(Mailbox mailbox);
  }

  /** The routes and usage of one realm. */
  public record RealmSessions(Routes routes, Usage usage) {}

  private final LongMap<Mailbox> mailboxes = new LongMap<>();
  private final LongMap<Group> groups = new LongMap<>();
  private final Map<String, RealmSessions> realms = new ConcurrentHashMap<>();
  private final Usage total;
  private final ChangeHistory history = new ChangeHistory();
  private final DisplacedRecords displaced = new DisplacedRecords();
  private long absentBytes;
  private VersionVector seen = VersionVector.EMPTY;
  private VersionVector highestFloor = VersionVector.EMPTY;
  private Listener listener = Listener.NONE;

  /** Creates an empty table that reports each change of its memory, in bytes. */
  public SessionTable(LongConsumer charge) {
    this.total = new Usage(null, charge);
  }

  /** Sets the only listener. */
  public void listen(Listener changes) {
    listener = changes;
  }

  /** Returns up to where the table has applied all changes of each origin. */
  public VersionVector seen() {
    return seen;
  }

  /** Returns a position that covers all records. A snapshot brings them ahead of {@link #seen}. */
  public VersionVector horizon() {
    return seen.max(highestFloor);
  }

  /** Returns the mailbox of a session or group, or null. */
  public @Nullable Mailbox find(long id) {
    return mailboxes.get(id);
  }

  /** Returns the mailbox of a session or group, and creates it if necessary. */
  public Mailbox mailbox(long id) {
    Mailbox mailbox = mailboxes.get(id);
    if (mailbox == null) {
      mailbox = new Mailbox(id);
      mailboxes.put(id, mailbox);
    }
    return mailbox;
  }

  /** Returns a copy of the list of mailboxes. */
  public List<Mailbox> mailboxes() {
    List<Mailbox> all = new ArrayList<>(mailboxes.size());
    mailboxes.forEach((_, mailbox) -> all.add(mailbox));
    return all;
  }

  /** Returns a group that has members, or null. */
  public @Nullable Group group(long id) {
    return groups.get(id);
  }

  /** Returns a copy of the list of groups. */
  public List<Group> groups() {
    List<Group> all = new ArrayList<>(groups.size());
    groups.forEach((_, group) -> all.add(group));
    return all;
  }

  /** Returns the realms that have had sessions, by URI. Safe for all threads. */
  public Map<String, RealmSessions> realms() {
    return realms;
  }

  /** Returns a realm's routes and usage, and creates them if necessary. */
  public RealmSessions realm(String uri) {
    return realms.computeIfAbsent(
        uri, _ -> new RealmSessions(new Routes(), new Usage(total, _ -> {})));
  }

  /** Returns the records that may have lost to a deleted user. */
  public DisplacedRecords displaced() {
    return displaced;
  }

  /** Returns the record that occupies a client id, even if it has lost to a tombstone, or null. */
  public @Nullable SessionRecord sessionOrDisplaced(Mailbox mailbox) {
    SessionRecord session = mailbox.session();
    return session == null ? displaced.find(mailbox.id()) : session;
  }

  /** Returns the table's recent past. */
  public ChangeHistory history() {
    return history;
  }

  /** Returns the usage of all realms. Safe for all threads. */
  public Usage total() {
    return total;
  }

  /** Returns the size of the queued messages whose contents this node does not store. */
  public long absentBytes() {
    return absentBytes;
  }

  /** Returns a mailbox that contains a message, or null. It is probably the one with {@code id}. */
  public @Nullable Mailbox findQueue(long id, long origin, long sequence) {
    Mailbox likely = find(id);
    if (likely != null && likely.find(origin, sequence) != null) {
      return likely;
    }
    return mailboxes().stream()
        .filter(mailbox -> mailbox.find(origin, sequence) != null)
        .findAny()
        .orElse(null);
  }

  /** Applies a batch. Returns the part that had an effect, or null if nothing had one. */
  public @Nullable Batch apply(Batch batch) {
    highestFloor = highestFloor.max(batch.floor());
    Floor floor = new Floor(batch.floor(), this);
    List<Change> effective = new ArrayList<>();
    for (Change change : batch.changes()) {
      if (apply(change, floor)) {
        effective.add(change);
      }
    }
    if (effective.isEmpty() && seen.covers(batch.reached())) {
      return null;
    }
    seen = seen.max(batch.reached());
    return new Batch(effective, batch.floor(), batch.reached());
  }

  /**
   * Applies a batch that follows a gap. It leaves {@link #seen} as it is, so that another node's
   * snapshot can still fill the gap.
   *
   * @return the position that the batch would have reached
   */
  public VersionVector salvage(Batch batch) {
    VersionVector before = seen;
    VersionVector reached = batch.reached();
    Floor floor = new Floor(batch.floor(), this);
    for (Change change : batch.changes()) {
      apply(change, floor);
      reached = reached.max(seen);
      seen = before;
    }
    return reached;
  }

  /** Applies a change of this node. */
  public void apply(Change change, long origin, long sequence) {
    apply(change, new Floor(VersionVector.EMPTY, this));
    seen = seen.with(origin, sequence);
    switch (change) {
      case Change.Update update -> mailbox(update.id()).setLastOwnChange(sequence);
      case Change.Advance advance -> mailbox(advance.id()).setLastOwnChange(sequence);
      case Change.Enqueue _ -> {}
    }
  }

  private boolean apply(Change change, Floor floor) {
    return switch (change) {
      case Change.Update update -> update(touch(update.id()), update.record());
      case Change.Enqueue enqueue -> enqueue(enqueue);
      case Change.Advance advance -> {
        Mailbox mailbox = touch(advance.id());
        boolean hasMoved = mailbox.advance(floor, advance.done(), this::dequeued);
        yield mailbox.merge(advance.progress(), floor.isEmpty()) || hasMoved;
      }
    };
  }

  /** A change without effect counts too, because a snapshot can have brought it ahead of time. */
  private Mailbox touch(long id) {
    Mailbox mailbox = mailbox(id);
    mailbox.touchedPeriod = history.period();
    return mailbox;
  }

  private boolean enqueue(Change.Enqueue change) {
    StoredMessage message = change.message();
    long[] targets = change.targets();
    if (message.isWritten() && targets.length > 0 && adoptEntry(message, targets[0])) {
      return false;
    }
    if (message.sequence() <= seen.get(message.origin())) {
      return false;
    }
    if (!change.hasContent()) {
      message.setAbsent(true);
    }
    seen = seen.with(message.origin(), message.sequence());
    for (long target : targets) {
      Mailbox mailbox = touch(target);
      if (mailbox.add(message)) {
        count(message, 1, message.addQueues(1) == 1);
        listener.enqueued(mailbox);
      }
    }
    return true;
  }

  /** Returns whether a message from the journal is the content of one that was absent. */
  private boolean adoptEntry(StoredMessage written, long queue) {
    Mailbox mailbox = absentBytes == 0 ? null : find(queue);
    StoredMessage known =
        mailbox == null ? null : mailbox.find(written.origin(), written.sequence());
    if (known == null || !known.isAbsent()) {
      return false;
    }
    known.setEntry(written.entry());
    markPresent(known);
    return true;
  }

  /** Records that this node now stores a message's content. */
  public void markPresent(StoredMessage message) {
    absentBytes -= message.isAbsent() && message.isQueued() ? message.size() : 0;
    message.setAbsent(false);
  }

  private void dequeued(StoredMessage message) {
    count(message, -1, message.addQueues(-1) == 0);
  }

  private void count(StoredMessage message, int sign, boolean isOnlyEntry) {
    absentBytes += isOnlyEntry && message.isAbsent() ? (long) sign * message.size() : 0;
    realm(message.realm())
        .usage()
        .count(
            sign,
            message.origin(),
            isOnlyEntry ? message.size() : 0,
            QUEUE_ENTRY_BYTES + (isOnlyEntry ? MESSAGE_BYTES : 0));
  }

  /** Adds routes before it removes any, so that other threads never miss a kept subscription. */
  private boolean update(Mailbox mailbox, SessionRecord incoming) {
    SessionRecord before = mailbox.record();
    SessionRecord record = before == null ? incoming : before.merge(incoming);
    boolean isDisplaced =
        before != null && displaced.merged(mailbox.id(), before, incoming, record);
    if (isDisplaced) {
      listener.displaced(mailbox);
    }
    if (record.equals(before)) {
      return isDisplaced; // The journal must keep the conflict for the next start.
    }
    mailbox.setRecord(record);
    realm(record.owner().realm()).usage().count(record, 1);
    List<Subscription> old = before == null ? List.of() : before.subscriptions();
    missingFrom(old, record.subscriptions()).forEach(added -> link(mailbox, record.owner(), added));
    if (before != null) {
      realm(before.owner().realm()).usage().count(before, -1);
      Set<String> kept = new HashSet<>();
      record.subscriptions().forEach(each -> kept.add(each.filter()));
      missingFrom(record.subscriptions(), old)
          .filter(gone -> !gone.isShared() || !kept.contains(gone.filter()))
          .forEach(gone -> unlink(mailbox, record, gone));
    }
    listener.updated(mailbox, before);
    return true;
  }

  private static Stream<Subscription> missingFrom(List<Subscription> some, List<Subscription> all) {
    Set<Subscription> present = new HashSet<>(some);
    return all.stream().filter(each -> each.hasQueue() && !present.contains(each));
  }

  private void link(Mailbox mailbox, Owner owner, Subscription subscription) {
    Routes routes = realm(owner.realm()).routes();
    if (!subscription.isShared()) {
      routes.put(mailbox.id(), subscription);
      return;
    }
    long id = owner.groupId(subscription);
    Group group = groups.get(id);
    if (group == null) {
      group =
          new Group(
              id, owner, new Subscription(subscription.filter(), false, subscription.options()));
      groups.put(id, group);
      routes.put(id, group.subscription());
      routes.countGroups(1);
    }
    group.add(mailbox);
  }

  private void unlink(Mailbox mailbox, SessionRecord record, Subscription subscription) {
    Routes routes = realm(record.owner().realm()).routes();
    if (!subscription.isShared()) {
      routes.remove(mailbox.id(), subscription);
      return;
    }

    Group group = Objects.requireNonNull(groups.get(record.owner().groupId(subscription)));
    group.remove(mailbox);
    if (group.size() == 0) {
      groups.remove(group.id());
      routes.remove(group.id(), group.subscription());
      routes.countGroups(-1);
    }
  }

  /** Returns whether a mailbox belongs to a session or a group that may exist. */
  public boolean isInUse(Mailbox mailbox) {
    return mailbox.session() != null
        || groups.containsKey(mailbox.id())
        || displaced.contains(mailbox.id());
  }

  /** Removes an unused mailbox from this node only. */
  public void purge(Mailbox mailbox) {
    mailbox.advance(new Floor(VersionVector.EMPTY, this), mailbox.end(), this::dequeued);
    SessionRecord tombstone = mailbox.record();
    if (tombstone != null) {
      realm(tombstone.owner().realm()).usage().count(tombstone, -1);
    }
    mailboxes.remove(mailbox.id());
  }
}
