package io.starling.router.broker;

import io.starling.router.history.Histories;
import io.starling.router.loop.Loop;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.memory.RetainedEvents.Change;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.NodeRequests;
import io.starling.router.port.ClusterNames;
import io.starling.router.port.Counter;
import io.starling.router.port.Fate;
import io.starling.router.port.Outlet.Failure;
import io.starling.router.port.Passage.Party;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.Retained;
import io.starling.router.port.Told;
import io.starling.router.port.WhenFull;
import io.starling.router.protocol.NodeRequest.ClearRetained;
import io.starling.router.protocol.NodeRequest.ConfirmRetained;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.Ids;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.message.RetainedState;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The options of a retained publication, and what its acknowledgement promises.
 *
 * <p>Threads: belongs to one loop.
 */
public final class RetainedWrites {

  private static final Duration DISK_TIME = Duration.ofSeconds(8);

  /** Holding tombstones scans all recent ones, which is too slow for every removal. */
  private static final Duration HOLD_INTERVAL = Duration.ofSeconds(1);

  /** One confirmation is enough. Asking two nodes avoids waiting for one that is frozen. */
  private static final int REPLICAS_ASKED = 2;

  private static final Failure UNCONFIRMED =
      Failure.unstored("the change has taken effect, but may not be on two disks yet");

  private final Loop loop;
  private final Uri clusterName;
  private final RetainedEvents retained;
  private final Histories histories;
  private final RetainedSyncs syncs;
  private @Nullable MetaProcedures procedures;
  private @Nullable Long heldAt;

  RetainedWrites(Loop loop, Uri clusterName, RetainedEvents retained, Histories histories) {
    this.loop = loop;
    this.clusterName = clusterName;
    this.retained = retained;
    this.histories = histories;
    this.syncs = new RetainedSyncs(loop, histories);
  }

  void addTo(MetaProcedures meta) {
    procedures = meta;
    meta.serve(ConfirmRetained.class, this::confirmReplica);
  }

  private NodeRequests requests() {
    return Objects.requireNonNull(procedures).requests();
  }

  /** Returns whether a publication removes its topic's value, and is not an event. */
  public static boolean isRemoval(PublishOptions options) {
    return options.retain() && Boolean.TRUE.equals(option(options, RetainedState.REMOVE));
  }

  static boolean isStored(PublishOptions options) {
    return options.retain()
        && !isBridged(options)
        && Boolean.TRUE.equals(option(options, RetainedState.STORED));
  }

  /**
   * A bridge repeats an event's details as options, even where they do not apply. Any client can
   * claim to be a bridge, so the claim only makes the router ignore options, and skips no check of
   * one that has an effect.
   */
  private static boolean isBridged(PublishOptions options) {
    return options.attributes().containsKey(Rules.VIA);
  }

  private static @Nullable Object option(PublishOptions options, String name) {
    return RetainedState.option(options.attributes(), name);
  }

  private long revision(Uri topic) {
    return retained.revision(topic, loop.now());
  }

  /** Returns the writer's revision, or null if it has given none. */
  private @Nullable Long givenRevision(PublishOptions options) {
    return options.retain() && option(options, RetainedState.REVISION) instanceof Long given
        ? given
        : null;
  }

  /** Adds the details of a retained event. One without a revision inherits its topic's. */
  Map<String, Object> details(Uri topic, PublishOptions options, Map<String, Object> relayed) {
    if (!options.retain()) {
      return relayed;
    }
    Map<String, Object> details = new HashMap<>(relayed);
    long revision = Objects.requireNonNullElseGet(givenRevision(options), () -> revision(topic));
    details.compute(RetainedState.REVISION, (_, _) -> revision > 0 ? revision : null);
    details.compute(RetainedState.STORED, (_, _) -> isStored(options) ? true : null);
    if (details.equals(relayed)) {
      return relayed;
    }
    return relayed.isEmpty()
        ? Map.copyOf(details)
        : details; // A copy is smaller, but has no nulls.
  }

  /** Returns why a publication must be refused, or null. */
  @Nullable Failure refusal(Publication publication, PublishOptions options) {
    if (!options.retain() && (options.attributes().isEmpty() || isBridged(options))) {
      return null;
    }
    String mistake = mistake(options, publication.payload());
    if (mistake != null) {
      return new Failure(WampUris.INVALID_ARGUMENT, mistake);
    }
    Long given = givenRevision(options);
    if (given != null && given < revision(publication.topic())) {
      return new Failure(
          WampUris.STALE_REVISION,
          publication.topic()
              + " has a higher revision than "
              + given
              + "; if the writer's database was restored, use 'starling retained delete'"
              + " with --reset-revisions, and write the values again");
    }
    if (isStored(options) && replicas().isEmpty() && !loop.nodes().isAlone()) {
      return new Failure(WampUris.UNAVAILABLE, "no other node can store the change now; try again");
    }
    Failure noRoom = needsRoom(options) ? lackOfRoom(publication) : null;
    if (noRoom != null) {
      loop.count(Counter.RETENTIONS_REFUSED);
    }
    return noRoom;
  }

  /** Events from MQTT or a bridge are delivered without room, because their source cannot react. */
  private boolean needsRoom(PublishOptions options) {
    return !isRemoval(options)
        && (isStored(options)
            || (options.acknowledge()
                && promisesValue(options)
                && !isBridged(options)
                && !isMqtt(options)));
  }

  private static boolean isMqtt(PublishOptions options) {
    return options.attributes().containsKey(Told.MQTT);
  }

  /** Returns whether an acknowledgement means that the event is retained. */
  private boolean promisesValue(PublishOptions options) {
    return options.retain() && (isEnabled() || isMqtt(options));
  }

  private boolean isEnabled() {
    return loop.limits().events().retained() > 0;
  }

  private @Nullable Failure lackOfRoom(Publication publication) {
    if (isCrowded(publication)) {
      return Failure.TOO_MANY_ADDRESSED;
    }
    return retained.admits(change(publication), loop.now()) ? null : Failure.NO_ROOM_TO_RETAIN;
  }

  private boolean isCrowded(Publication publication) {
    return publication.retained() != null
        && !publication.receivers().equals(Receivers.ALL)
        && retained.isCrowded(change(publication), loop.now());
  }

  /** Clears the retain flag if the topic has no room for the event, so that no node retains it. */
  Publication unlessCrowded(Publication publication) {
    if (!isCrowded(publication)) {
      return publication;
    }
    loop.count(Counter.RETENTIONS_REFUSED);
    countLoss(publication);
    return publication.with(publication.id(), null);
  }

  /** Records the loss of an event that was delivered but not retained. */
  void countLoss(Publication publication) {
    if (isEnabled()) {
      loop.lost(publication.passage(histories.realm(), Party.ROUTER, Fate.NOT_RETAINED));
    }
  }

  private static @Nullable String mistake(PublishOptions options, Payload payload) {
    Object revision = option(options, RetainedState.REVISION);
    Object stored = option(options, RetainedState.STORED);
    Object remove = option(options, RetainedState.REMOVE);
    if (!options.retain() && (revision != null || stored != null || remove != null)) {
      return "x_retained_revision, x_retained_stored and x_retained_remove need retain: true";
    }
    if (revision != null
        && !(revision instanceof Long number && number >= 0 && number <= Ids.MAX)) {
      return "x_retained_revision must be an integer from 0 to 2^53";
    }
    if ((stored != null && !(stored instanceof Boolean))
        || (remove != null && !(remove instanceof Boolean))) {
      return "x_retained_stored and x_retained_remove must be true or false";
    }
    return isRemoval(options) && !(payload.isEmpty() && options.receivers().equals(Receivers.ALL))
        ? "a removal cannot have arguments or receiver lists"
        : null;
  }

  private static Change change(Publication publication) {
    long stamp = Objects.requireNonNull(publication.retained()).stamp();
    return new Change(publication.topic(), stamp, publication.kept(), 0);
  }

  /** Removes a topic's value on all nodes. */
  void remove(Publication publication) {
    Change change = change(publication);
    retained.put(Change.removal(change.topic(), change.stamp(), change.revision()), loop.now());
    if (!requests().tellOrDrop(loop.nodes().nodes(), removal(change))) {
      holdTombstones();
    }
  }

  /** A node that has missed a removal needs its tombstone, as if its link had ended. */
  private void holdTombstones() {
    if (heldAt == null || loop.now() - heldAt >= HOLD_INTERVAL.toNanos()) {
      heldAt = loop.now();
      retained.holdTombstones(loop.nodes(), loop.now());
    }
  }

  /** Retains a publication on all nodes without delivering it, unless it is already retained. */
  void retainAgain(Publication publication) {
    boolean isRetained =
        retained.changes(publication.topic(), loop.now()).stream()
            .anyMatch(it -> it.event() != null && it.event().id() == publication.id());
    if (isRetained || isCrowded(publication)) {
      return;
    }
    Retained how = Objects.requireNonNull(publication.retained());
    KeptEvent event = publication.kept();
    long nanos = TimeUnit.MILLISECONDS.toNanos(how.millis());
    retained.put(new Change(event.topic(), how.stamp(), event, nanos), loop.now());
    for (RemoteNode node : loop.nodes().nodes()) {
      // A node with a full queue gets the value at the next comparison of digests.
      var _ =
          node.send(
              loop.index(), event.toNodes(clusterName, how.stamp(), how.millis()), WhenFull.SHED);
    }
  }

  /**
   * Fails a confirmation if its event found no room. Otherwise makes it wait for the disks that its
   * options require.
   *
   * @return false if it failed
   */
  boolean confirm(Uri topic, PublishOptions options, boolean hadRoom, Confirmation confirmation) {
    if (!isStored(options) && !promisesValue(options)) {
      return true;
    }
    if (!hadRoom) {
      confirmation.fail(Failure.NOT_RETAINED);
    } else if (isStored(options)) {
      awaitStored(topic, confirmation);
    } else if (syncs.hasDisk() && !Boolean.FALSE.equals(option(options, RetainedState.STORED))) {
      syncs.await(confirmation.awaitInOrder());
    }
    return hadRoom;
  }

  /**
   * Delays the batch until a retained event is on disk, so that its source does not discard it
   * early. A failed disk does not block: the value stays in memory, and is written on recovery.
   */
  void awaitOwnDisk(IngressBatch batch) {
    if (syncs.hasDisk()) {
      batch.begin();
      syncs.await(_ -> batch.end());
    }
  }

  /**
   * Makes a confirmation wait until a topic's current state is on disk, and on a second node if one
   * is reachable.
   */
  private void awaitStored(Uri topic, Confirmation confirmation) {
    // The answer passes through the mailbox, so the writer's own watcher gets the change first.
    confirmation.await(1);
    whenOnDisk(failure -> confirmation.later().accept(failure == null ? null : UNCONFIRMED));
    List<Change> known = retained.changes(topic, loop.now());
    List<RemoteNode> replicas = replicas();
    if (replicas.isEmpty() && !loop.nodes().isAlone()) {
      confirmation.fail(UNCONFIRMED);
    } else if (!replicas.isEmpty() && !known.isEmpty()) {
      CompletableFuture<@Nullable Failure> outcome = new CompletableFuture<>();
      Set<RemoteNode> awaited = new HashSet<>(replicas);
      for (RemoteNode node : replicas) {
        if (known.getLast().revision() == Change.RESET) {
          sendRemoval(node, known.getLast()); // Without it, the node would discard the change.
        }
        replicate(
            node,
            known.getFirst(),
            isConfirmed -> {
              awaited.remove(node);
              if (isConfirmed || awaited.isEmpty()) {
                outcome.complete(isConfirmed || loop.nodes().isAlone() ? null : UNCONFIRMED);
              }
            });
      }
      confirmation.await(outcome);
    }
  }

  private List<RemoteNode> replicas() {
    return loop.nodes().nodes().stream()
        .filter(node -> node.hasRoom(loop.index(), clusterName, 0))
        .sorted(
            Comparator.comparing((RemoteNode node) -> !node.takesCalls())
                .thenComparing(RemoteNode::isInSameZone))
        .limit(REPLICAS_ASKED)
        .toList();
  }

  /** Sends the change again, because a retry or a busy link has not sent it. */
  private void replicate(RemoteNode node, Change change, Consumer<Boolean> then) {
    KeptEvent event = change.event();
    if (event == null) {
      sendRemoval(node, change);
    } else if (!node.send(
        loop.index(),
        event.toNodes(clusterName, change.stamp(), change.millis()),
        WhenFull.FAIL_LAST)) {
      then.accept(false);
      return;
    }
    var written = new ConfirmRetained.Written(event == null ? null : change.stamp());
    requests()
        .askWithin(
            NodeRequests.REPLY_TIME.plus(DISK_TIME),
            List.of(node),
            new ConfirmRetained(change.topic(), written),
            replies -> then.accept(Boolean.TRUE.equals(replies.getFirst().result())));
  }

  /** Never dropped, because the confirmation relies on it. Only nodes with room are replicas. */
  private void sendRemoval(RemoteNode node, Change change) {
    requests().tell(List.of(node), removal(change));
  }

  private static ClearRetained removal(Change change) {
    return new ClearRetained(
        change.topic(), new ClearRetained.Options(null, null, change.revision()), change.stamp());
  }

  /**
   * Replies whether an event is on disk. If there was no room for it, the topic has only a
   * tombstone that is no newer than the event.
   */
  private void confirmReplica(ConfirmRetained request, MetaCall call, Consumer<Boolean> reply) {
    Long stamp = request.event().stamp();
    boolean hadNoRoom =
        stamp != null
            && retained.changes(request.topic(), loop.now()).stream()
                .limit(1)
                .anyMatch(known -> known.stamp() <= stamp && known.event() == null);
    whenOnDisk(
        failure ->
            Loop.postFromOutside(loop, () -> reply.accept(failure == null && !hadNoRoom), 0));
  }

  /** An embedded router has no disk to wait for. */
  private void whenOnDisk(Consumer<@Nullable Failure> then) {
    if (!histories.storage().retained().whenStored(ClusterNames.realm(clusterName), then)) {
      then.accept(null);
    }
  }
}
