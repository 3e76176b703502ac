package io.starling.kit;

import io.netty.channel.EventLoop;
import io.starling.administration.HistoryReader;
import io.starling.kit.assignment.LiveNodes;
import io.starling.kit.data.ClusterContact;
import io.starling.kit.data.ClusterIdentity;
import io.starling.kit.data.StoredData;
import io.starling.kit.document.DocumentContext;
import io.starling.kit.http.OutboundPolicy;
import io.starling.kit.report.Losses;
import io.starling.kit.report.NodeAnswers;
import io.starling.kit.secret.NamedSecrets;
import io.starling.kit.session.Door;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.OperatorEvents;
import io.starling.router.port.Origin;
import io.starling.router.port.Tracer;
import io.starling.router.port.ValueMemory;
import io.starling.security.authentication.LoginSecret;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.oauth.OAuthSettings;
import io.starling.security.oauth.RevokedTokens;
import io.starling.security.ticket.Tickets;
import io.starling.security.token.SecretStore;
import io.starling.store.log.JournalKeys;
import io.starling.transport.LocalClient;
import io.starling.wamp.uri.Uri;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;

/**
 * What a node gives its features.
 *
 * <p>Threads: safe for all.
 */
public interface FeatureContext {

  /** Returns the name of the node. */
  String name();

  /** Returns the node's availability zone, or an empty string if it has none. */
  default String zone() {
    return "";
  }

  /**
   * Returns the names of the nodes that are up and share the work of features, this one's too: all
   * that reach it agree on them.
   */
  Set<String> nodes();

  /**
   * Returns the names of all members, whether they are up or down, including this node. It does not
   * block. Call it once the node has started.
   */
  default Set<String> memberNames() {
    return nodes();
  }

  /**
   * Returns the members that the cluster is incomplete without: all {@link #memberNames}, except
   * those that are down and have handed their data over, or that the cluster has stopped waiting
   * for. It does not block.
   */
  default Set<String> awaitedMembers() {
    return memberNames();
  }

  /**
   * Returns whether this node must not act as an owner now; see {@link
   * io.starling.kit.assignment.Fence}. It is cheap, so ask directly before each action.
   */
  default boolean isFenced() {
    return false;
  }

  /** Returns how long running work can delay {@link StoredData#handOver}. */
  default Duration handOverPatience() {
    return Duration.ZERO;
  }

  /** Returns whether a node that started empty has met its cluster. It does not block. */
  default ClusterContact clusterContact() {
    return ClusterContact.SETTLED;
  }

  /** Returns whether any member is down, even one that the cluster no longer waits for. */
  default boolean hasDownMember() {
    return false;
  }

  /** Passes the live nodes to a follower, now and after each change. It must not block. */
  default void followNodes(Consumer<LiveNodes> follower) {
    follower.accept(LiveNodes.of(nodes()));
  }

  /**
   * Tells a listener of each new link, before the other node receives any state over it. The
   * listener gets that node's name and highest cluster protocol version, and must not block. A
   * feature that calls this while it is opened misses no link.
   */
  default void onLink(ObjIntConsumer<String> listener) {}

  /**
   * Gives a feature a folder in the data directory, and adds its data to the node's lifecycle. Call
   * it while the feature is opened.
   *
   * @param open gets the folder, which may not exist yet
   */
  <T extends StoredData> T keep(String folder, Function<Path, T> open);

  /** Returns a folder for files whose loss is harmless. It may not exist yet. */
  Path scratch(String folder);

  /** Returns the realm whose administrators administer all. */
  Uri masterRealm();

  /** Returns the realms. */
  SecurityDirectory directory();

  /** Returns what keeps the feature's own data, with the realms that they belong to. */
  SecretStore secrets();

  /** Returns the secrets that the configuration defines for documents. */
  default NamedSecrets namedSecrets() {
    return NamedSecrets.NONE;
  }

  /** Returns what a {@link io.starling.kit.document.DocumentStore} needs of the node. */
  default DocumentContext documents() {
    return new DocumentContext(
        secrets(),
        masterRealm(),
        realm -> directory().realm(realm) != null,
        uri -> {
          Realm realm = directory().realm(uri);
          return realm != null && realm.definition().prototype();
        },
        namedSecrets(),
        null);
  }

  /** Returns what encrypts journals of the feature in its {@linkplain #keep folder}. */
  JournalKeys journalKeys();

  /** Returns a secret that all nodes of a cluster have. */
  LoginSecret loginSecret();

  /** Returns the mark for resources outside the cluster. It changes when an empty node joins. */
  default ClusterIdentity identity() {
    return ClusterIdentity.of(loginSecret(), 0);
  }

  /** Returns the tickets of users, and the keys that they are signed with. */
  Tickets tickets();

  /** Returns how the node reaches token issuers: the section {@code security.oauth2}. */
  default OAuthSettings issuerSettings() {
    return OAuthSettings.DEFAULT;
  }

  /** Returns the access tokens that have ended early. */
  RevokedTokens revokedTokens();

  /** Returns what is known of a procedure; empty for nothing. May wait. */
  Map<?, ?> description(Uri realm, Uri procedure);

  /** Connects a client to the router, once the node has started. */
  LocalClient connect(Origin origin, LocalClient.Receiver receiver);

  /** Returns an event loop for connections to other servers, once the node has started. */
  EventLoop loop();

  /** Returns the allow-list, proxy and trust store for outbound connections. */
  default OutboundPolicy outbound() {
    return OutboundPolicy.DEFAULT;
  }

  /** Returns the origin of clients that need no proof of who they are. */
  Origin origin();

  /** Returns the memory for what is in requests and answers. */
  ValueMemory values();

  /** Returns the node's budget for events, pages and parsed payloads that a feature holds. */
  default MemoryBudget budget() {
    return values().budget();
  }

  /** Returns the longest message, in bytes. */
  int messageSize();

  /** Returns where features count the messages that they lose. */
  Losses losses();

  /**
   * Collects one of the {@linkplain Feature#reports reports} from all nodes. It waits up to two
   * seconds for them, so never call it on an event loop.
   */
  NodeAnswers ask(String report);

  /**
   * Adds a report that takes parameters, and returns the function that collects it from all nodes,
   * as {@link #ask} does. Parameters and reports consist of JSON values.
   */
  default Function<Map<String, Object>, NodeAnswers> addQuery(
      String name, Function<Map<?, ?>, Object> report) {
    return query -> NodeAnswers.of(name(), report.apply(query));
  }

  /** Returns where features publish events for operators. */
  default OperatorEvents operatorEvents() {
    return OperatorEvents.NONE;
  }

  /**
   * Returns the {@linkplain Feature#extensions extensions} of the features that are open. While a
   * feature is opened, these include all earlier {@linkplain FeatureProvider.Stage stages}.
   */
  default Extensions extensions() {
    return Extensions.NONE;
  }

  /** Returns the tracer that records spans. It records nothing if trace export is off. */
  default Tracer tracer() {
    return extensions().get(Tracer.class, Tracer.NONE);
  }

  /** Creates a session pool for HTTP requests that act for users. Each endpoint needs its own. */
  Door newDoor();

  /** Returns the HTTP paths that listeners and features reserve, with all below them. */
  List<String> reservedPaths();

  /** Returns whether a listener serves a protocol, such as {@code mqtt} or {@code cluster}. */
  default boolean serves(String listenerType) {
    return false;
  }

  /** Returns the readers of a realm's durable histories in all features, once they are open. */
  List<HistoryReader> historyReaders(Uri realm);

  /** Names a realm's documents, in all features, that call any of some procedures. */
  default List<String> callersOf(Uri realm, Set<Uri> procedures) {
    return List.of();
  }

  /**
   * Tells the documents that call some procedures, in all features, that this node now serves them
   * differently. See {@link io.starling.kit.document.DocumentHandler#calleeChanged}.
   */
  default void calleesChanged(Uri realm, Set<Uri> procedures) {}

  /** Reports a new or edited reader, so that its losses are counted if it has no history. */
  default void historyReadersChanged(Uri realm) {}

  /** Returns another feature of the caller's module. Call it only while the caller is opened. */
  Feature feature(Class<? extends FeatureProvider<?>> provider);

  /** Returns the version of this software. */
  String version();

  /** Returns the files and folders that hold the node's secrets, and must never be served. */
  default List<Path> privateFiles() {
    return List.of();
  }
}
