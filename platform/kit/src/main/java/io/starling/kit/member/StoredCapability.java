package io.starling.kit.member;

import io.starling.kit.ClusterNodes;
import io.starling.kit.MemberVersions;
import io.starling.kit.RealmStore;
import io.starling.router.port.Capability;
import io.starling.security.token.SecretStore;
import io.starling.wamp.text.FailureText;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores which members have a capability, so that a node that starts while one of them is down
 * still knows it. A member that is neither stored nor in {@link MemberVersions} counts as older.
 *
 * <p>Threads: safe for all.
 */
public final class StoredCapability {

  private static final Logger LOG =
      LoggerFactory.getLogger("io.starling.kit.member.MemberVersions");

  private final ClusterNodes cluster;
  private final SecretStore secrets;
  private final Capability capability;
  private final BooleanSupplier isInUse;
  private final Executor background;
  private final ConfirmedMembers confirmed;

  /**
   * Follows the store, and writes to it on {@code background}. Call it while the feature is opened.
   *
   * @param kind the type of its entries in the store
   * @param isInUse whether this node needs it; a cluster without such a node stores nothing
   */
  public StoredCapability(
      ClusterNodes cluster,
      RealmStore realms,
      Capability capability,
      String kind,
      BooleanSupplier isInUse,
      Executor background) {
    this.cluster = cluster;
    this.secrets = realms.secrets();
    this.capability = capability;
    this.isInUse = isInUse;
    this.background = background;
    this.confirmed = new ConfirmedMembers(secrets, realms.masterRealm(), kind);
    confirmed.open(() -> {});
  }

  /** Starts writing to the store, which a joining node first has to get from its cluster. */
  public void start() {
    Consumer<String> storeSoon = member -> background.execute(() -> store(member));
    cluster.versions().onLink(storeSoon);
    cluster.versions().known().forEach(storeSoon);
  }

  /** Returns the members that run an older version, or whose version is unknown. */
  public List<String> older() {
    return cluster.memberNames().stream().filter(member -> !isCurrent(member)).sorted().toList();
  }

  private boolean isCurrent(String member) {
    return member.equals(cluster.nodeName())
        || cluster.versions().has(member, capability)
        || (confirmed.contains(member) && !cluster.versions().lacks(member, capability));
  }

  private synchronized void store(String member) {
    try {
      if (!isCurrent(member)) {
        set(member, false);
      } else if (isInUse.getAsBoolean()) {
        set(member, true);
        set(cluster.nodeName(), true);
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

  private void set(String member, boolean isConfirmed) {
    if (confirmed.contains(member) != isConfirmed) {
      secrets.change(
          writing -> {
            if (isConfirmed) {
              confirmed.add(writing, member);
            } else {
              confirmed.remove(writing, member);
            }
            return true;
          });
    }
  }
}
