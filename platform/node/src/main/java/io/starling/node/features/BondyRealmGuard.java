package io.starling.node.features;

import io.starling.administration.AdminException;
import io.starling.kit.ClusterNodes;
import io.starling.kit.Feature;
import io.starling.kit.MemberVersions;
import io.starling.kit.RealmStore;
import io.starling.kit.member.StoredCapability;
import io.starling.router.Router;
import io.starling.router.port.Capability;
import io.starling.router.port.Compatibility;
import io.starling.security.directory.Changer;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.RealmDefinition;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses {@code compatibility: bondy} while a member would ignore it. A realm in the configuration
 * causes only a warning, because a node must start even if it knows no other member's version yet.
 *
 * <p>Threads: safe for all.
 */
final class BondyRealmGuard implements Feature {

  private static final Logger LOG = LoggerFactory.getLogger("io.starling.node.BondyRealmGuard");

  private final SecurityDirectory directory;
  private final StoredCapability versions;

  /** Creates a guard that waits for the store on {@code background}. */
  BondyRealmGuard(ClusterNodes cluster, RealmStore realms, Executor background) {
    this.directory = realms.directory();
    this.versions =
        new StoredCapability(
            cluster, realms, Capability.BONDY_REALMS, "bondy_node", this::isInUse, background);
    MemberVersions members = cluster.versions();
    members.onLink(
        member -> {
          if (members.lacks(member, Capability.BONDY_REALMS) && isInUse()) {
            warn(List.of(member), realmsInUse());
          }
        });
  }

  @Override
  public void start(Router router) {
    versions.start();
  }

  /** Checks a realm's definition before it is stored. */
  void check(RealmDefinition realm) {
    if (realm.routing().compatibility() != Compatibility.BONDY
        || imitatesBondy(directory.realm(realm.uri()))) {
      return;
    }
    List<String> older = versions.older();
    if (older.isEmpty()) {
      return;
    }
    if (Changer.present() != null) {
      throw AdminException.invalid(
          "compatibility: bondy needs this version on every node; upgrade or start "
              + String.join(", ", older));
    }
    warn(older, List.of(realm.uri()));
  }

  private boolean isInUse() {
    return !realmsInUse().isEmpty();
  }

  private List<Uri> realmsInUse() {
    return directory.realms().stream()
        .filter(BondyRealmGuard::imitatesBondy)
        .map(Realm::uri)
        .toList();
  }

  private static boolean imitatesBondy(@Nullable Realm realm) {
    return realm != null && realm.compatibility() == Compatibility.BONDY;
  }

  private static void warn(List<String> members, List<Uri> realms) {
    LOG.atWarn()
        .addKeyValue("nodes", members)
        .addKeyValue("realms", realms)
        .log(
            "some nodes may run an older version, which ignores 'compatibility: bondy'; their"
                + " clients get Starling's default behavior until you upgrade them");
  }
}
