package io.starling.mqtt.persistent;

import io.starling.mqtt.packet.Delivery;
import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.persistent.replica.Replica;
import io.starling.mqtt.persistent.state.Content;
import io.starling.mqtt.persistent.state.Group;
import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.Owner;
import io.starling.mqtt.persistent.state.Provenance;
import io.starling.mqtt.persistent.state.Receipt;
import io.starling.mqtt.persistent.state.Receipts;
import io.starling.mqtt.persistent.state.SessionRecord;
import io.starling.mqtt.persistent.state.SessionTable;
import io.starling.mqtt.persistent.state.Subscription;
import io.starling.mqtt.persistent.state.VersionVector;
import io.starling.wamp.uri.Uri;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Adds publications to the queues of the sessions and groups that they match. */
public final class Intake {

  private record Waiting(Publication publication, Consumer<Publication.Result> then) {}

  private final SessionSettings settings;
  private final Host host;
  private final Replica replica;
  private final Quotas quotas;
  private final Connections connections;
  private final SessionListGate gate;
  private final EarlyJournal earlyJournal;
  private final EarlyMessages early;

  /** Publications wait while this node may not know all subscriptions. */
  private final Queue<Waiting> waiting = new ArrayDeque<>();

  Intake(
      SessionSettings settings,
      Host host,
      Replica replica,
      Quotas quotas,
      Connections connections,
      EarlyJournal earlyJournal) {
    this.settings = settings;
    this.host = host;
    this.replica = replica;
    this.quotas = quotas;
    this.connections = connections;
    this.earlyJournal = earlyJournal;
    this.early = new EarlyMessages(settings, host, replica, quotas, earlyJournal, this::match);
    this.gate = new SessionListGate(replica);
  }

  /** Queues a publication, and reports the result once. */
  public void publish(Publication publication, Consumer<Publication.Result> then) {
    gate.pass(
        publication,
        () -> {
          waiting.add(new Waiting(publication, then));
          run();
        });
  }

  /** Returns the ids of the queues that a publication matches, and whether each has room for it. */
  public Map<Long, Boolean> forecast(Publication publication) {
    long[] matching = match(publication);
    long[] targets = admitted(publication.realm(), matching, publication.size());
    return Arrays.stream(matching)
        .boxed()
        .collect(Collectors.toMap(id -> id, id -> Arrays.binarySearch(targets, id) >= 0));
  }

  boolean isIdle() {
    return waiting.isEmpty();
  }

  /** Precedes the replica's sync, so that a QoS 2 receipt is not on disk before its message. */
  void endTurn() {
    run();
    early.endTurn();
    run();
  }

  private void run() {
    while (!waiting.isEmpty() && replica.peers().isCaughtUp() && !early.isDelivering()) {
      Waiting next = waiting.remove();
      store(next.publication(), next.then());
    }
  }

  private void store(Publication publication, Consumer<Publication.Result> then) {
    String realm = publication.realm();
    Publication.Sender sender = publication.sender();
    long[] matching = match(publication);
    long[] targets = admitted(realm, matching, publication.size());
    boolean isEarly = early.wants(publication);
    if (matching.length == 0 && !isEarly) {
      trace(publication, targets);
      then.accept(Publication.Result.STORED);
    } else if (sender != null && sender.attachment().isClosed()) {
      then.accept(Publication.Result.UNAVAILABLE); // The client repeats it on its next connection.
    } else if (replica.failure() != null || (isEarly && earlyJournal.hasFailed())) {
      host.lost(realm, null, Loss.STORAGE_FAILED, 1);
      then.accept(Publication.Result.UNAVAILABLE);
    } else if (isEarly && !early.hasRoom(publication)) {
      host.lost(realm, null, Loss.NOT_JOINED, 1);
      then.accept(Publication.Result.NOT_JOINED);
    } else if (targets.length < matching.length
        && settings.overflow() == SessionSettings.Overflow.REFUSE) {
      host.lost(realm, nameOf(full(matching, targets).findFirst().orElseThrow()), Loss.REFUSED, 1);
      then.accept(Publication.Result.FULL);
    } else {
      if (targets.length < matching.length) {
        full(matching, targets).forEach(id -> host.lost(realm, nameOf(id), Loss.QUEUE_FULL, 1));
      }
      Content content = sender == null ? contentOf(publication) : receive(publication, sender);
      if (content != null && isEarly) {
        early.add(publication);
      }
      if (content != null && targets.length > 0) {
        replica.enqueue(realm, content, targets);
      }
      trace(publication, targets);
      whenCommitted(isCommitted -> finish(publication, isCommitted, then));
    }
  }

  private void trace(Publication publication, long[] targets) {
    if (host.isTracing()) {
      Uri realm = Uri.of(publication.realm());
      host.trace(realm, new QueuePassages(replica.table(), realm, publication, targets)::all);
    }
  }

  private void whenCommitted(Consumer<Boolean> then) {
    earlyJournal.whenSaved(
        isSaved -> {
          if (isSaved) {
            replica.whenCommitted(then);
          } else {
            then.accept(false);
          }
        });
  }

  private static LongStream full(long[] matching, long[] sortedTargets) {
    return Arrays.stream(matching).filter(id -> Arrays.binarySearch(sortedTargets, id) < 0);
  }

  private String nameOf(long id) {
    Group group = replica.table().group(id);
    return group == null
        ? Objects.requireNonNull(replica.table().mailbox(id).record()).owner().clientId()
        : group.subscription().filter();
  }

  /** A sender is closed before it learns of a failure, so that its receipt stays for the retry. */
  private void finish(
      Publication publication, boolean isCommitted, Consumer<Publication.Result> then) {
    Publication.Sender sender = publication.sender();
    if (!isCommitted && sender != null && !sender.attachment().isClosed()) {
      connections.evict(sender.attachment(), Client.Eviction.UNAVAILABLE);
    }
    then.accept(resultOf(isCommitted));
  }

  /** Waits once more for the commit of an unconfirmed publication. */
  public void awaitCommit(Consumer<Publication.Result> then) {
    whenCommitted(isCommitted -> then.accept(resultOf(isCommitted)));
  }

  private static Publication.Result resultOf(boolean isCommitted) {
    return isCommitted ? Publication.Result.STORED : Publication.Result.UNCONFIRMED;
  }

  static Content contentOf(Publication publication) {
    return new Content(publication.message(), null, 0, null, publication.provenance());
  }

  /** Adds the receipt to the message's batch. Returns null if the message is already queued. */
  private @Nullable Content receive(Publication publication, Publication.Sender sender) {
    Attachment attachment = sender.attachment();
    Inbox inbox = Objects.requireNonNull(attachment.exchange).changeInbox();
    connections.exchanges().wake(attachment);
    MqttMessage message = publication.message();
    Receipt first =
        sender.isDuplicate() ? inbox.inherited(sender.packetId(), message, attachment.stamp) : null;
    Receipt receipt =
        first == null
            ? inbox.add(sender.packetId(), message, attachment.stamp)
            : inbox.renew(first, attachment.stamp);
    if (sender.isDuplicate()) {
      VersionVector seen = replica.table().seen();
      Receipts stored = replica.table().mailbox(attachment.id).progress().receipts();
      if ((first != null && first.isCoveredBy(seen)) || stored.hasStray(receipt, seen)) {
        return null;
      }
      inbox.repeated(receipt);
    }
    return new Content(message, null, attachment.id, receipt, publication.provenance());
  }

  /**
   * Returns the ids of the matching sessions and groups, sorted and distinct. The routes cover all
   * incarnations of the realm.
   */
  private long[] match(Publication publication) {
    SessionTable.RealmSessions realm = replica.table().realms().get(publication.realm());
    LongStream.Builder ids = LongStream.builder();
    if (realm != null) {
      realm
          .routes()
          .match(
              publication.message().topic().uri(),
              (id, subscription) -> {
                if (subscription.isShared()
                    ? isForGroup(publication, id)
                    : isForSession(publication, id, subscription)) {
                  ids.add(id);
                }
              });
    }
    long[] all = ids.build().toArray();
    return all.length > 1 ? Arrays.stream(all).sorted().distinct().toArray() : all;
  }

  private boolean isForGroup(Publication publication, long id) {
    Group group = Objects.requireNonNull(replica.table().group(id));
    return group.owner().incarnation() == publication.incarnation()
        && publication.isForGroups()
        && (publication.message().qos() > 0 || quotas.isRead(replica.table().mailbox(id)))
        && group.members().anyMatch(member -> mayRead(member, publication));
  }

  private boolean isForSession(Publication publication, long id, Subscription subscription) {
    Mailbox mailbox = replica.table().mailbox(id);
    SessionRecord record = Objects.requireNonNull(mailbox.record());
    long session = record.routerSession();
    Owner owner = record.owner();
    return owner.incarnation() == publication.incarnation()
        && publication.message().qos() > 0
        && !(subscription.options().noLocal() && isOwn(publication, id, session))
        && publication.isFor(record)
        && mayRead(mailbox, publication);
  }

  private boolean mayRead(Mailbox session, Publication publication) {
    return host.mayRead(session, publication.message().topic().uri());
  }

  /** A will is published after its session has gone offline, but before its claim is released. */
  private boolean isOwn(Publication publication, long id, long routerSession) {
    Attachment local = routerSession == 0 ? connections.find(id) : null;
    long own = local == null ? routerSession : local.routerSession;
    return own != 0 && own == publication.publisher();
  }

  private long[] admitted(String realm, long[] ids, int size) {
    if (ids.length == 0) {
      return ids;
    }

    boolean hasRoom = quotas.hasRoom(realm, size);
    long[] admitted = new long[ids.length];
    int count = 0;
    for (long id : ids) {
      if (quotas.admits(replica.table().mailbox(id), size, hasRoom)) {
        admitted[count++] = id;
      }
    }
    return count == ids.length ? ids : Arrays.copyOf(admitted, count);
  }

  /** Queues a retained message for one session only. */
  public void enqueue(Attachment attachment, Delivery delivery, Provenance provenance) {
    SessionRecord record = attachment.record;
    if (record == null || replica.table().mailbox(attachment.id).session() == null) {
      return;
    }
    String realm = record.owner().realm();
    MqttMessage original = delivery.message();
    MqttMessage message =
        new MqttMessage(
            original.topic(),
            delivery.qos(),
            delivery.retain(),
            original.properties(),
            original.encodedProperties(),
            original.payload());
    long[] targets =
        admitted(realm, new long[] {attachment.id}, message.memory() + provenance.memory());
    if (replica.failure() != null || targets.length == 0) {
      host.lost(
          realm,
          record.owner().clientId(),
          targets.length == 0 ? Loss.QUEUE_FULL : Loss.STORAGE_FAILED,
          1);
    } else {
      replica.enqueue(
          realm, new Content(message, delivery.subscriptionIds(), 0, null, provenance), targets);
    }
  }
}
