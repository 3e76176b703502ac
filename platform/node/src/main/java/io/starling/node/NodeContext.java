package io.starling.node;

import io.netty.channel.EventLoop;
import io.starling.administration.HistoryReader;
import io.starling.cluster.port.OwnGeneration;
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
import io.starling.kit.assignment.LiveNodes;
import io.starling.kit.data.ClusterContact;
import io.starling.kit.data.ClusterIdentity;
import io.starling.kit.data.StoredData;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentContext;
import io.starling.kit.http.OutboundPolicy;
import io.starling.kit.report.ClusterReport;
import io.starling.kit.report.Losses;
import io.starling.kit.secret.NamedSecrets;
import io.starling.kit.session.ActingSession;
import io.starling.kit.session.Door;
import io.starling.node.config.Configuration;
import io.starling.node.config.ListenerSettings;
import io.starling.router.port.OperatorEvents;
import io.starling.router.port.Origin;
import io.starling.router.port.Tracer;
import io.starling.router.port.ValueMemory;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.sealing.JournalSealing;
import io.starling.security.token.SecretStore;
import io.starling.store.log.JournalKeys;
import io.starling.transport.LocalClient;
import io.starling.wamp.uri.Uri;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What the features of a node work with.
 *
 * @param members knows the nodes that are up
 * @param connector makes clients of the router, once the node has started
 * @param loops gives event loops for connections to other servers, once the node has started
 * @param origin of clients that need no proof of who they are
 * @param values the memory for what is in requests and answers
 * @param data the folder for what the node keeps on disk
 * @param version of this software
 * @param features the features that are open so far
 * @param opened the features by provider, including those that {@link #feature} has opened early
 */
record NodeContext(
    Configuration configuration,
    Administration administration,
    OwnGeneration generation,
    MemberNews members,
    BooleanSupplier fence,
    Executor whenJoined,
    ActingSession.Connector connector,
    Supplier<EventLoop> loops,
    OutboundPolicy outbound,
    Origin origin,
    ValueMemory values,
    NamedSecrets namedSecrets,
    Path data,
    List<Path> privateFiles,
    String version,
    Losses losses,
    NodeReports reports,
    ClusterData storedData,
    Supplier<ClusterContact> contact,
    BooleanSupplier isStoreCurrent,
    OperatorEvents operatorEvents,
    Features features,
    Map<FeatureProvider<?>, Feature> opened)
    implements ClusterNodes, ClusterReports, DataFolders, Messaging, NodeEndpoints, OtherFeatures {

  FeatureContext forFeatures() {
    Uri master = administration.masterRealm();
    SecurityDirectory directory = administration.directory();
    SecretStore secrets = administration.secrets();
    DocumentContext documents =
        DocumentContext.of(secrets, master, directory, namedSecrets, data, whenJoined);
    RealmStore realms = new RealmStore(master, directory, secrets, documents, losses);
    NodeCredentials credentials =
        new NodeCredentials(
            administration.loginSecret(),
            administration.tickets(),
            administration.revokedTokens(),
            configuration.security().oauth2(),
            namedSecrets);
    return new FeatureContext(this, this, realms, credentials, this, this, this, this, version);
  }

  /** Opens all installed features, and adds them to {@link #features}. */
  void openFeatures() {
    configuration.features().providers().forEach(provider -> features.add(open(provider)));
  }

  @Override
  public ClusterReport add(String name, Function<Map<?, ?>, Object> report) {
    reports.addQuery(name, report);
    return query -> reports.askAboutRealms(name, query);
  }

  @Override
  public <T extends StoredData> T keep(String folder, Function<Path, T> open) {
    T kept = open.apply(data.resolve(folder));
    storedData.add(folder, kept);
    return kept;
  }

  @Override
  public Path scratch(String folder) {
    return data.resolve(folder);
  }

  private Feature open(FeatureProvider<?> provider) {
    Feature feature = opened.get(provider);
    if (feature == null) {
      feature = configuration.features().open(provider, forFeatures());
      opened.put(provider, feature);
    }
    return feature;
  }

  @Override
  public Feature feature(Class<? extends FeatureProvider<?>> provider) {
    List<FeatureProvider<?>> all = configuration.features().providers();
    return open(all.stream().filter(provider::isInstance).findAny().orElseThrow());
  }

  @Override
  public Extensions extensions() {
    return features.extensions();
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
    return configuration.features().doors().newDoor(connector, values);
  }

  @Override
  public List<String> reservedPaths() {
    return Wiring.reservedPaths(configuration);
  }

  @Override
  public boolean serves(String listenerType) {
    boolean isMqtt = listenerType.equals(ListenerSettings.Type.MQTT.toString());
    return configuration.listeners().values().stream()
        .anyMatch(
            listener ->
                listener.type().toString().equals(listenerType)
                    || (isMqtt && listener.mqtt().realm() != null));
  }

  @Override
  public String nodeName() {
    return configuration.node().name();
  }

  @Override
  public String zone() {
    return Objects.requireNonNullElse(configuration.cluster().zone(), "");
  }

  @Override
  public Set<String> nodes() {
    return members.live().all();
  }

  @Override
  public ClusterContact clusterContact() {
    return contact.get();
  }

  @Override
  public boolean hasAllChanges() {
    return isStoreCurrent.getAsBoolean();
  }

  @Override
  public boolean hasDownMember() {
    return reports.hasDownMember();
  }

  @Override
  public Set<String> memberNames() {
    return reports.memberNames();
  }

  @Override
  public Set<String> awaitedMembers() {
    Set<String> names = reports.memberNames();
    names.removeAll(storedData.members().excusedNames());
    names.addAll(nodes());
    return names;
  }

  @Override
  public boolean isFenced() {
    return fence.getAsBoolean();
  }

  /** A stopping node keeps at least half of its time for copying the data. */
  @Override
  public Duration handOverPatience() {
    Duration drain = configuration.limits().drainTimeout();
    Duration half = configuration.node().handOverOnStop().dividedBy(2);
    return half.isPositive() && half.compareTo(drain) < 0 ? half : drain;
  }

  @Override
  public void followNodes(Consumer<LiveNodes> follower) {
    members.follow(follower);
  }

  @Override
  public MemberVersions versions() {
    return members.versions();
  }

  @Override
  public JournalKeys journalKeys() {
    return new JournalSealing(configuration.store().keyRing());
  }

  @Override
  public ClusterIdentity identity() {
    return ClusterIdentity.of(administration.loginSecret(), generation.get().id());
  }

  @Override
  public Map<?, ?> description(Uri realm, Uri procedure) {
    return administration.description(realm, procedure);
  }

  @Override
  public LocalClient connect(Origin from, LocalClient.Receiver receiver) {
    return connector.connect(from, receiver);
  }

  @Override
  public EventLoop loop() {
    return loops.get();
  }

  @Override
  public Tracer tracer() {
    return extensions().get(Tracer.class, Tracer.NONE);
  }

  @Override
  public int messageSize() {
    return configuration.limits().messages().messageSize().toIntBytes();
  }
}
