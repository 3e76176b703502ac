package io.starling.kit.member;

import io.starling.kit.ClusterNodes;
import io.starling.kit.RealmStore;
import io.starling.security.token.SecretStore;
import io.starling.wamp.text.FailureText;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows which members may run a version that lacks a capability.
 *
 * <p>A link reports the other node's version. The current members are stored as {@link
 * ConfirmedMembers}, so that a node that starts while one of them is down still knows it. Any other
 * member counts as older.
 *
 * <p>Threads: safe for all.
 */
public final class MemberVersions {

  private static final Logger LOG = LoggerFactory.getLogger(MemberVersions.class);

  /**
   * Something that older nodes lack.
   *
   * @param kind the type of its entries in the store
   * @param protocol the first cluster protocol version whose nodes have it
   * @param isInUse whether this node needs it; a cluster without such a node stores nothing
   */
  public record Capability(String kind, int protocol, BooleanSupplier isInUse) {}

  private final ClusterNodes cluster;
  private final RealmStore realms;
  private final Capability capability;
  private final Executor background;
  private final ConfirmedMembers confirmed;

  /** Whether each member was current at its latest link to this node. */
  private final Map<String, Boolean> linked = new ConcurrentHashMap<>();

  private volatile boolean isStarted;

  /** Creates an instance that waits for the store on {@code background}. */
  public MemberVersions(
      ClusterNodes cluster, RealmStore realms, Capability capability, Executor background) {
    this.cluster = cluster;
    this.realms = realms;
    this.capability = capability;
    this.background = background;
    this.confirmed =
        new ConfirmedMembers(realms.secrets(), realms.masterRealm(), capability.kind());
  }

  /** Follows the store and the links. Call it while the feature is opened. */
  public void open() {
    confirmed.open(() -> {});
    cluster.onLink(
        (member, protocol) -> {
          linked.put(member, protocol >= capability.protocol());
          if (isStarted) {
            background.execute(() -> store(member));
          }
        });
  }

  /** Starts writing to the store, which a joining node first has to get from its cluster. */
  public void start() {
    isStarted = true;
    linked.keySet().forEach(member -> background.execute(() -> store(member)));
  }

  /** Returns the members that run an older version, or whose version is unknown. */
  public List<String> older() {
    return cluster.memberNames().stream().filter(member -> !isCurrent(member)).sorted().toList();
  }

  private boolean isCurrent(String member) {
    return member.equals(cluster.nodeName())
        || linked.getOrDefault(member, confirmed.contains(member));
  }

  private synchronized void store(String member) {
    try {
      if (!isCurrent(member)) {
        remove(member);
      } else if (capability.isInUse().getAsBoolean()) {
        add(member);
        add(cluster.nodeName());
      }
    } catch (RuntimeException failure) {
      LOG.atWarn()
          .addKeyValue("node", member)
          .addKeyValue("error", FailureText.of(failure))
          .log(
              "cannot store a cluster member's version; retrying at the next connection to that"
                  + " member");
    }
  }

  private void add(String member) {
    if (!confirmed.contains(member)) {
      change(writing -> confirmed.add(writing, member));
    }
  }

  private void remove(String member) {
    if (confirmed.contains(member)) {
      change(writing -> confirmed.remove(writing, member));
    }
  }

  private void change(Consumer<SecretStore.Writing> transaction) {
    realms
        .secrets()
        .change(
            writing -> {
              transaction.accept(writing);
              return true;
            });
  }
}
