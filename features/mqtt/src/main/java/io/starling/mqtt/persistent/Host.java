package io.starling.mqtt.persistent;

import io.starling.kit.data.ClusterContact;
import io.starling.mqtt.persistent.replica.Environment;
import io.starling.mqtt.persistent.state.DelayedWill;
import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.Owner;
import io.starling.router.heap.NodeMemory;
import io.starling.router.port.MemoryAccount;
import io.starling.router.port.Passage;
import io.starling.router.port.Principal;
import io.starling.security.directory.NameHistory;
import io.starling.security.directory.UserStatus;
import io.starling.store.log.Journal;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The services that the session store needs from its node. */
public interface Host extends Environment {

  /** Returns the pool for sessions and queue indexes. */
  NodeMemory.Pool sessionPool();

  /** Returns the account for the messages on their way to a realm's clients. */
  MemoryAccount deliveries(String realm);

  /** Runs a task in a later turn. Safe for all threads. */
  void later(Runnable task);

  /** Returns how often a realm of this name was deleted. Safe for all threads. */
  int incarnation(String realm);

  /** Returns false if an owner belongs to a recreated realm that this node has not heard of yet. */
  default boolean knowsRealmOf(Owner owner) {
    return owner.incarnation() <= incarnation(owner.realm());
  }

  /** Returns whether an owner's realm was deleted, even if the name is in use again. */
  default boolean isRealmDeleted(Owner owner) {
    return incarnation(owner.realm()) > owner.incarnation();
  }

  /** Returns what this node's store records about a user name. */
  NameHistory historyOf(String realm, String user);

  /** Returns whether this node has fetched the stores of all other members. */
  boolean hasAllChanges();

  /** Returns whether an owner's user was deleted, even if the name is in use again. */
  default boolean isUserDeleted(Owner owner) {
    String user = owner.user();
    return user != null && historyOf(owner.realm(), user).isNewerThan(owner.userCreatedMillis());
  }

  /** Returns the status of an owner's user. An owner without a user is current. */
  default UserStatus userStatus(Owner owner) {
    String user = owner.user();
    return user == null
        ? UserStatus.CURRENT
        : historyOf(owner.realm(), user).statusOf(owner.userCreatedMillis(), hasAllChanges());
  }

  /** Returns whether an owner's user is stored in its realm. */
  boolean hasAccount(Owner owner);

  /** Returns a number that changes with a realm's permissions. */
  long rightsVersion(String realm);

  /**
   * Returns whether a grant lets a client read all topics of a pattern, or a dynamic authorizer
   * might.
   */
  boolean mayRead(String realm, Principal.Rights client, Uri pattern, MatchPolicy match);

  /** Returns false if a session's subscriptions are filtered, and its grants withhold a topic. */
  default boolean mayRead(Mailbox session, Uri topic) {
    return mayRead(session, topic, MatchPolicy.EXACT);
  }

  /**
   * Returns false if a session's subscriptions are filtered, and its grants do not cover a pattern.
   */
  default boolean mayRead(Mailbox session, Uri pattern, MatchPolicy match) {
    Principal.Rights reader = session.reader();
    return reader == null
        || mayRead(
            Objects.requireNonNull(session.record()).owner().realm(), reader, pattern, match);
  }

  /** See {@link io.starling.kit.ClusterNodes#clusterContact}. Safe for all threads. */
  ClusterContact clusterContact();

  /** Returns whether the journal of {@link EarlyMessages} exists. */
  boolean hasEarlyJournal();

  /** Opens that journal, or creates it. */
  Journal openEarlyJournal() throws IOException;

  /** Returns whether a member is down, even one that the cluster is complete without. */
  boolean mayMemberReturn();

  /**
   * Runs {@code then} on any thread, once this node has routed the events of a realm that it and
   * the named node have routed so far.
   */
  void afterEventsOf(String node, String realm, Runnable then);

  /** Publishes a will. Runs {@code then} in a later turn, once the will has reached all nodes. */
  void publishWill(Owner owner, DelayedWill will, Runnable then);

  /** Returns whether any realm is traced. */
  boolean isTracing();

  /** See {@link io.starling.router.InternalClient#trace}. */
  void trace(Uri realm, Supplier<List<Passage>> passages);

  /**
   * Counts lost messages. Safe for all threads.
   *
   * @param realm null if it is unknown
   * @param queue the client id or the shared filter that they were for; null if there is no single
   *     one
   */
  void lost(@Nullable String realm, @Nullable String queue, Loss cause, long messages);
}
