package io.starling.node.cluster;

import io.starling.cluster.ClusterNode;
import io.starling.cluster.durable.Replicator;
import io.starling.cluster.port.ClusterMember;
import io.starling.cluster.port.NodeIdentity;
import io.starling.kit.assignment.Fence;
import io.starling.node.config.Configuration;
import io.starling.node.host.CloseStack;
import io.starling.node.host.MemberFile;
import io.starling.node.storage.Administration;
import io.starling.node.storage.LocalData;
import io.starling.node.storage.StorageStage;
import io.starling.security.authentication.Lockouts;
import io.starling.security.authentication.LoginSecret;
import io.starling.store.Store;
import io.starling.wamp.uri.Uri;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The second stage of a node: its view of the members and their data. A standalone node has that
 * view too, and only its {@code node}, {@code join} and {@code monitor} are null.
 */
public record ClusterStage(
    JoinGate gate,
    MemberNews news,
    NodeReports reports,
    DataSurvey survey,
    DataAlarms alarms,
    @Nullable ClusterNode node,
    @Nullable ClusterJoin join,
    @Nullable DataMonitor monitor) {

  /** Builds the stage without a socket. The members are unknown until its listener is open. */
  public static ClusterStage open(StorageStage storage, String version, CloseStack stack) {
    Configuration configuration = storage.configuration();
    Administration administration = storage.administration();
    Uri master = administration.masterRealm();
    String name = storage.nodeName();
    LocalData data = storage.data();

    Duration silence = configuration.cluster().limits().silence();
    Fence fence = new Fence(silence, System::nanoTime, InstantSource.system());
    Successions successions = new Successions(administration.secrets(), master);
    Witness witness =
        new Witness(fence, () -> data.isStarted() && !data.isRebuilding(), successions);
    MemberNews news = new MemberNews(master, name, fence, witness);
    ClusterNode node = createNode(storage, news, version, stack);
    NodeReports reports =
        new NodeReports(
            name,
            master,
            administration.procedures().ofAllNodes(administration::ask),
            node == null ? List::of : node::members,
            RealmIncarnations.of(administration.directory(), administration.secrets()));

    List<ClusterMember> abandoned = node == null ? savedPeers(storage) : List.of();
    DownMembers down =
        new DownMembers(
            node == null ? () -> abandoned : node::members,
            node == null ? _ -> false : node::isLinkedTo,
            witness::hasFollowed,
            successions,
            administration.secrets(),
            master,
            System::nanoTime);
    administration.durable().alongWithNewHistories(down::recordCreation);
    DataAlarms alarms = new DataAlarms(down, name, abandoned);
    storage.losses().setOnLostDisks(alarms::onLostDisks);
    DataSurvey survey = new DataSurvey(reports, down, data, storage::hasRoom);

    JoinGate gate = new JoinGate(storage.disk());
    if (node == null) {
      return new ClusterStage(gate, news, reports, survey, alarms, null, null, null);
    }
    successions.follow(node::members);
    ExistingCluster existing =
        new ExistingCluster(configuration.node(), storage.disk(), node, reports);
    ClusterJoin join = new ClusterJoin(storage, node, existing, gate);
    DataMonitor monitor = new DataMonitor(storage, node, survey, join, alarms);
    return new ClusterStage(gate, news, reports, survey, alarms, node, join, monitor);
  }

  private static @Nullable ClusterNode createNode(
      StorageStage storage, MemberNews news, String version, CloseStack stack) {
    Configuration configuration = storage.configuration();
    if (configuration.clusterListener() == null) {
      return null;
    }
    List<InetSocketAddress> bind = List.of(configuration.clusterListener().tcpAddresses());
    String zone = Objects.requireNonNullElse(configuration.cluster().zone(), "");
    Store store = storage.store();
    Replicator replicator = new Replicator(store);
    Lockouts lockouts = storage.logins().authenticator().lockouts();
    lockouts.tell(replicator::notice, replicator::noticeSoon);
    replicator.onNotice(notice -> lockouts.hear(notice, System.nanoTime()));
    ClusterNode node =
        new ClusterNode(
            configuration.cluster(),
            bind,
            new NodeIdentity(storage.nodeName(), store.self().node(), store.epoch(), version, zone),
            MemberFile.in(storage.path()),
            storage.disk().generation(),
            news,
            replicator);
    stack.push(CloseStack.Layer.CLUSTER, node::close);
    LoginSecret secret = storage.administration().loginSecret();
    // An administrator's session must not commit a waiting node to a key of its own.
    node.keepIdsTo(() -> secret.isStored() ? secret.hmac("ids") : new byte[0]);
    return node;
  }

  /** Returns the other members that this node knew before its start. */
  private static List<ClusterMember> savedPeers(StorageStage storage) {
    byte[] saved = MemberFile.in(storage.path()).load();
    UUID self = storage.administration().nodeId();
    return saved.length == 0 ? List.of() : ClusterNode.savedPeers(saved, self);
  }

  /** Returns whether this node must not act as an owner now. */
  public boolean isFenced() {
    return !gate.isOpen() || news.isFenced();
  }
}
