package io.starling.router.node;

import io.starling.router.history.api.HistoryStorage;
import io.starling.router.history.api.HistoryStorage.Copier;
import io.starling.router.history.api.HistoryStorage.Copy;
import io.starling.router.loop.Loop;
import io.starling.router.port.NodeChannel;
import io.starling.router.port.NodeListener;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.SessionPeers;
import io.starling.router.session.LocalRealm;
import io.starling.router.session.Realm;
import io.starling.router.session.Sessions;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes the state changes of other nodes to each loop. The first loop does the work that is needed
 * only once.
 *
 * <p>Threads: safe for all, once all loops are added.
 */
public final class OtherNodes implements NodeListener {

  private final Supplier<Collection<Realm>> realms;
  private final Guardian guardian = new Guardian();
  private final List<NodeInbox> inboxes = new ArrayList<>();
  private volatile HistoryStorage histories = HistoryStorage.NONE;
  private volatile SessionPeers sessionPeers = SessionPeers.NONE;

  /**
   * Creates an instance without loops.
   *
   * @param realms the realms that this node uses
   */
  public OtherNodes(Supplier<Collection<Realm>> realms) {
    this.realms = realms;
  }

  /**
   * Adds the next loop.
   *
   * @param local finds a realm's part on the loop; null if there is no such realm
   */
  public NodeInbox add(Loop loop, Sessions sessions, Function<Uri, @Nullable LocalRealm> local) {
    NodeInbox inbox = new NodeInbox(this, loop, sessions, local);
    inboxes.add(inbox);
    return inbox;
  }

  /** Returns the inbox of a loop, or null when there is no such loop. */
  @Nullable NodeInbox inbox(int loop) {
    return loop < inboxes.size() ? inboxes.get(loop) : null;
  }

  Collection<Realm> realms() {
    return realms.get();
  }

  Guardian guardian() {
    return guardian;
  }

  /** Sets the storage of durable histories, and starts their replication. */
  public void keepHistories(HistoryStorage storage) {
    histories = storage;
    storage.copyBy(
        new Copier() {
          @Override
          public List<RemoteNode> nodes() {
            return inboxes.getFirst().copies.nodes();
          }

          @Override
          public boolean isWhole() {
            return inboxes.getFirst().copies.isWhole();
          }

          @Override
          public void copy(RemoteNode to, Copy copy, LongConsumer then) {
            inboxOfHistory(copy.uri()).post(inbox -> inbox.copies.copy(to, copy, then));
          }
        });
  }

  /** Returns the inbox of the loop that sends a history's events to other nodes. */
  NodeInbox inboxOfHistory(Uri uri) {
    return inboxes.get(Math.floorMod(uri.hashCode(), inboxes.size()));
  }

  /** Sets the keeper of client sessions. The first loop publishes its testaments. */
  public SessionPeers.Services keepSessions(SessionPeers peers) {
    sessionPeers = peers;
    return inboxes.getFirst().sessionServices;
  }

  /** Returns the channel with a name. The first loop carries its messages. */
  public NodeChannel channel(Uri name) {
    return inboxes.getFirst().channels.open(name);
  }

  /**
   * See {@link io.starling.router.Router#afterArrival}. All loops share the first loop's fences.
   */
  public void afterArrival(Uri realm, List<RemoteNode> origins, Runnable then) {
    inboxes.getFirst().fences.afterArrival(realm, origins, then);
  }

  /** Passes on a message from another node. Returns false if it is not for a channel. */
  boolean offerToChannel(Loop loop, RemoteNode from, NodeMessage.Asked message) {
    return inboxes.getFirst().channels.offer(loop, from, message);
  }

  SessionPeers sessionPeers() {
    return sessionPeers;
  }

  /** Runs an action on any loop, once every loop has handled the mail that is waiting now. */
  void afterMail(Runnable action) {
    onEachLoop((_, done) -> done.run(), action);
  }

  /** Starts a task on each loop, and runs an action when all of them have reported completion. */
  void onEachLoop(BiConsumer<NodeInbox, Runnable> task, Runnable then) {
    Runnable done = countDown(inboxes.size(), then);
    inboxes.forEach(each -> each.post(inbox -> task.accept(inbox, done)));
  }

  /** Returns a callback that runs an action when it is called for the last of several times. */
  static Runnable countDown(int times, Runnable then) {
    AtomicInteger left = new AtomicInteger(times);
    return () -> {
      if (left.decrementAndGet() == 0) {
        then.run();
      }
    };
  }

  /** Returns the storage of durable histories. */
  public HistoryStorage histories() {
    return histories;
  }

  /** Fetches the retained events of a newly opened realm from other nodes. */
  public void opened(Uri realm) {
    inboxes.getFirst().post(inbox -> inbox.exchange.opened(realm));
  }

  @Override
  public void linked(RemoteNode node, Consumer<Boolean> then) {
    inboxes.forEach(each -> each.post(inbox -> inbox.guarded.linked(node)));
    inboxes.getFirst().post(inbox -> inbox.exchange.meet(node, then));
    inboxes.getFirst().post(inbox -> inbox.gaps.linked(node));
    inboxes.getFirst().post(inbox -> inbox.channels.linked(node));
  }

  @Override
  public void draining(RemoteNode node, Runnable then) {
    onEachLoop((inbox, done) -> inbox.calls().outgoing().whenAnswered(node, done), then);
  }

  @Override
  public void flush(RemoteNode node, Runnable then) {
    onEachLoop((inbox, done) -> inbox.fences.flushAll(node, done), then);
  }

  @Override
  public void lost(RemoteNode node) {
    inboxes.forEach(each -> each.post(inbox -> inbox.forget(node)));
    realms.get().forEach(realm -> realm.forget(node));
    inboxes.getFirst().post(inbox -> inbox.gaps.lost(node));
    inboxes.getFirst().post(inbox -> inbox.channels.lost(node));
  }

  @Override
  public void dead(UUID process) {
    inboxes.getFirst().post(inbox -> inbox.orphanedSessions.mourn(process));
    missedEvents();
  }

  @Override
  public void missedEvents() {
    realms.get().forEach(Realm::reportOutage);
  }

  @Override
  public void left(UUID process) {
    guardian.forget(process);
    inboxes.getFirst().post(inbox -> inbox.gaps.discard(process));
  }
}
