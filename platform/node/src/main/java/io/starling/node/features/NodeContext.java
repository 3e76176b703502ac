package io.starling.node.features;

import io.netty.channel.EventLoop;
import io.starling.administration.HistoryReader;
import io.starling.cluster.ClusterNode;
import io.starling.cluster.port.ClusterMember;
import io.starling.kit.ClusterNodes;
import io.starling.kit.ClusterReports;
import io.starling.kit.DataFolders;
import io.starling.kit.Extensions;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureProvider;
import io.starling.kit.MemberVersions;
import io.starling.kit.Messaging;
import io.starling.kit.NodeCredentials;
import io.starling.kit.NodeEndpoints;
import io.starling.kit.OtherFeatures;
import io.starling.kit.RealmStore;
import io.starling.kit.SavedPosition;
import io.starling.kit.assignment.LiveNodes;
import io.starling.kit.data.ClusterContact;
import io.starling.kit.data.ClusterIdentity;
import io.starling.kit.data.StoredData;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentContext;
import io.starling.kit.http.OutboundPolicy;
import io.starling.kit.report.ClusterReport;
import io.starling.kit.secret.NamedSecrets;
import io.starling.kit.session.Door;
import io.starling.node.cluster.ClusterStage;
import io.starling.node.config.ListenerSettings;
import io.starling.node.storage.Administration;
import io.starling.node.storage.StorageStage;
import io.starling.router.port.Origin;
import io.starling.router.port.Tracer;
import io.starling.router.port.ValueMemory;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.sealing.JournalSealing;
import io.starling.security.token.SecretStore;
import io.starling.store.log.JournalKeys;
import io.starling.transport.LocalClient;
import io.starling.transport.NettyTransport;
import io.starling.wamp.uri.Uri;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * What the features of a node work with.
 *
 * @param privateFiles grows when a reload names more files
 * @param features the features that are open so far
 * @param transport completes before the features start. It is the one part that comes from a later
 *     stage, because the router is built from the features.
 */
public record NodeContext(
    StorageStage storage,
    ClusterStage cluster,
    NamedSecrets namedSecrets,
    List<Path> privateFiles,
    String version,
    OperatorFeed operatorEvents,
    Features features,
    CompletableFuture<NettyTransport> transport)
    implements ClusterNodes, ClusterReports, DataFolders, Messaging, NodeEndpoints, OtherFeatures {

  FeatureContext forFeatures() {
    Administration administration = storage.administration();
    Uri master = administration.masterRealm();
    SecurityDirectory directory = administration.directory();
    SecretStore secrets = administration.secrets();
    DocumentContext documents =
        DocumentContext.of(
            secrets, master, directory, namedSecrets, storage.path(), cluster.gate()::whenJoined);
    RealmStore realms =
        new RealmStore(
            master,
            administration.masterAccess(),
            directory,
            administration.changes(),
            secrets,
            documents,
            storage.losses());
    NodeCredentials credentials =
        new NodeCredentials(
            administration.loginSecret(),
            administration.tickets(),
            administration.revokedTokens(),
            storage.configuration().security().oauth2(),
            namedSecrets,
            storage.current());
    return new FeatureContext(this, this, realms, credentials, this, this, this, this, version);
  }

  /** Opens all installed features, and adds them to {@link #features}. */
  void openFeatures() {
    for (FeatureProvider<?> provider : storage.configuration().features().providers()) {
      features.add(open(provider));
    }
  }

  @Override
  public ClusterReport add(String name, Function<Map<?, ?>, Object> report) {
    cluster.reports().addQuery(name, report);
    return query -> cluster.reports().askAboutRealms(name, query);
  }

  @Override
  public <T extends StoredData> T keep(String folder, Function<Path, T> open) {
    T kept = open.apply(storage.path().resolve(folder));
    storage.data().add(folder, kept);
    return kept;
  }

  @Override
  public Path scratch(String folder) {
    return storage.path().resolve(folder);
  }

  private Feature open(FeatureProvider<?> provider) {
    return features.openOnce(
        provider, () -> storage.configuration().features().open(provider, forFeatures()));
  }

  @Override
  public Feature feature(Class<? extends FeatureProvider<?>> provider) {
    List<FeatureProvider<?>> all = storage.configuration().features().providers();
    return open(all.stream().filter(provider::isInstance).findAny().orElseThrow());
  }

  @Override
  public Extensions extensions() {
    return features.extensions();
  }

  @Override
  public List<SavedPosition> savedPositions() {
    return features.savedPositions();
  }

  @Override
  public List<HistoryReader> historyReaders(Uri realm) {
    return features.historyReaders(realm);
  }

  @Override
  public boolean isPaused(Uri realm, String kind, String id) {
    return features.documents().stream()
        .filter(store -> store.kind().name().equals(kind))
        .anyMatch(
            store -> {
              Document<?> document = store.find(realm, id);
              return document != null && document.isPaused();
            });
  }

  @Override
  public List<String> callersOf(Uri realm, Set<Uri> procedures) {
    return features.documents().stream()
        .flatMap(store -> store.callersOf(realm, procedures).stream())
        .sorted()
        .toList();
  }

  @Override
  public void calleesChanged(Uri realm, Set<Uri> procedures) {
    features.documents().stream().forEach(store -> store.calleesChanged(realm, procedures));
  }

  @Override
  public void historyReadersChanged(Uri realm) {
    features.historyReadersChanged(realm);
  }

  @Override
  public Door newDoor() {
    Door door = storage.configuration().features().doors().newDoor(this::connect, values());
    door.sessions().follow(storage.administration().directory());
    return door;
  }

  @Override
  public List<String> reservedPaths() {
    List<String> taken = new ArrayList<>();
    for (ListenerSettings listener : storage.configuration().listeners().values()) {
      if (listener.enabled() && listener.type() == ListenerSettings.Type.HTTP) {
        taken.add(listener.path());
        if (listener.mqtt().realm() != null) {
          taken.add(listener.mqtt().path());
        }
        if (listener.longPoll().enabled()) {
          taken.add(listener.longPoll().path());
        }
        if (listener.sse().enabled()) {
          taken.add(listener.sse().path());
        }
      }
    }
    taken.addAll(storage.configuration().features().paths());
    taken.removeIf(String::isEmpty);
    return taken;
  }

  @Override
  public boolean serves(String listenerType) {
    boolean isMqtt = listenerType.equals(ListenerSettings.Type.MQTT.toString());
    return storage.configuration().listeners().values().stream()
        .anyMatch(
            listener ->
                listener.type().toString().equals(listenerType)
                    || (isMqtt && listener.mqtt().realm() != null));
  }

  @Override
  public String nodeName() {
    return storage.nodeName();
  }

  @Override
  public String zone() {
    return Objects.requireNonNullElse(storage.configuration().cluster().zone(), "");
  }

  @Override
  public Set<String> nodes() {
    return cluster.news().live().all();
  }

  @Override
  public ClusterContact clusterContact() {
    return cluster.monitor() == null ? ClusterContact.SETTLED : cluster.monitor().contact();
  }

  @Override
  public boolean hasAllChanges() {
    return cluster.node() == null || cluster.node().hasCaughtUpWithAll();
  }

  @Override
  public boolean isOnlyNode() {
    ClusterNode node = cluster.node();
    return node == null || (!node.mayHaveOthers() && node.routes().isWhole());
  }

  @Override
  public boolean hasDownMember() {
    return !cluster.reports().members().stream().allMatch(ClusterMember::up);
  }

  @Override
  public Set<String> memberNames() {
    return cluster.reports().memberNames();
  }

  @Override
  public Set<String> awaitedMembers() {
    Set<String> names = cluster.reports().memberNames();
    names.removeAll(cluster.survey().members().excusedNames());
    names.addAll(nodes());
    return names;
  }

  @Override
  public boolean isFenced() {
    return cluster.isFenced();
  }

  @Override
  public void requireFreeSpace(long bytes) {
    storage.data().requireFreeSpace(bytes);
  }

  @Override
  public Duration handOverPatience() {
    return storage.configuration().limits().drainTimeout();
  }

  @Override
  public void followNodes(Consumer<LiveNodes> follower) {
    cluster.news().follow(follower);
  }

  @Override
  public MemberVersions versions() {
    return cluster.news().versions();
  }

  @Override
  public JournalKeys journalKeys() {
    return new JournalSealing(storage.configuration().store().keyRing());
  }

  @Override
  public ClusterIdentity identity() {
    return ClusterIdentity.of(
        storage.administration().loginSecret(), storage.disk().generation().get().id());
  }

  @Override
  public Map<?, ?> description(Uri realm, Uri procedure) {
    return storage.administration().description(realm, procedure);
  }

  @Override
  public LocalClient connect(Origin from, LocalClient.Receiver receiver) {
    return transport.resultNow().connect(from, receiver);
  }

  @Override
  public EventLoop loop() {
    return transport.resultNow().loop();
  }

  @Override
  public Tracer tracer() {
    return extensions().get(Tracer.class, Tracer.NONE);
  }

  @Override
  public int messageSize() {
    return storage.configuration().limits().messages().messageSize().toIntBytes();
  }

  @Override
  public Origin origin() {
    return storage.logins().origin();
  }

  @Override
  public OutboundPolicy outbound() {
    return storage.outbound();
  }

  @Override
  public ValueMemory values() {
    return storage.administration().values();
  }
}
