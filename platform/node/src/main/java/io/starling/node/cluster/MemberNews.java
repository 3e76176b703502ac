package io.starling.node.cluster;

import io.starling.cluster.port.ClusterMember;
import io.starling.cluster.port.Contact;
import io.starling.cluster.port.MemberListener;
import io.starling.cluster.port.Workers;
import io.starling.kit.MemberVersions;
import io.starling.kit.assignment.Fence;
import io.starling.kit.assignment.LiveNodes;
import io.starling.router.Router;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Reports membership changes: in each node's log, and once per cluster as an event in the master
 * realm.
 *
 * <p>Threads: safe for all.
 */
public final class MemberNews implements MemberListener {
  private static final Logger LOG = LoggerFactory.getLogger(MemberNews.class);
  private static final Uri UP = Uri.of("starling.cluster.member_up");
  private static final Uri DOWN = Uri.of("starling.cluster.member_down");

  private final Uri masterRealm;
  private final Fence fence;
  private final Witness witness;
  private final CompletableFuture<Router> router = new CompletableFuture<>();
  private final CompletableFuture<String> excluded = new CompletableFuture<>();

  private final List<Consumer<LiveNodes>> followers = new ArrayList<>();
  private final MemberVersions versions = new MemberVersions();
  private volatile LiveNodes live;

  MemberNews(Uri masterRealm, String node, Fence fence, Witness witness) {
    this.masterRealm = masterRealm;
    this.fence = fence;
    this.witness = witness;
    this.live = LiveNodes.of(Set.of(node));
  }

  public LiveNodes live() {
    return live;
  }

  /** Passes the live nodes to a follower, now and after each change. */
  public synchronized void follow(Consumer<LiveNodes> follower) {
    followers.add(follower);
    follower.accept(live);
  }

  @Override
  public synchronized void workersChanged(Workers workers) {
    live = new LiveNodes(workers.all(), workers.leaving(), workers.full());
    followers.forEach(follower -> follower.accept(live));
  }

  @Override
  public void contactChecked(Contact contact) {
    fence.update(contact.linked(), witness.notExpected(contact), contact.currentAsOf());
    witness.linked(contact.linked());
  }

  public boolean isFenced() {
    return fence.isClosed();
  }

  public MemberVersions versions() {
    return versions;
  }

  @Override
  public void linked(String node, int protocol) {
    versions.linked(node, protocol);
  }

  /** Starts to publish events. Members found while joining are already known to the others. */
  public void publishBy(Router made) {
    router.complete(made);
  }

  /** Completes with the reason when this node cannot stay in the cluster. */
  public CompletableFuture<String> excluded() {
    return excluded;
  }

  @Override
  public void changed(Change change, ClusterMember member, boolean isForAll) {
    witness.changed(change, member.id());
    LOG.atInfo()
        .addKeyValue("node", member.name())
        .addKeyValue("id", member.id())
        .log(
            switch (change) {
              case UP -> "a cluster member is up";
              case DOWN -> "a cluster member is down";
              case GONE -> "a member has left the cluster";
            });
    Router present = router.getNow(null);
    if (isForAll && change != Change.GONE && present != null) {
      present
          .client()
          .publish(
              masterRealm,
              change == Change.UP ? UP : DOWN,
              new ValuePayload(List.of(member.name()), Map.of("id", member.id().toString())));
    }
  }

  @Override
  public void excluded(String reason, boolean isRequested) {
    LOG.atLevel(isRequested ? Level.INFO : Level.WARN)
        .addKeyValue("reason", reason)
        .log("this node is excluded from the cluster and must stop");
    excluded.complete(reason);
  }
}
