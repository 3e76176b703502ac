package io.starling.postgres;

import io.starling.documents.json.Json;
import io.starling.kit.ClusterNodes;
import io.starling.kit.data.ClusterContact;
import io.starling.kit.data.ClusterIdentity;
import io.starling.kit.document.Document;
import io.starling.security.token.SecretStore;
import io.starling.wamp.text.FailureText;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers in the replicated store whether this cluster owns an outbox's table, or has seen
 * another owner at work. Backups omit it, because a restored cluster must find that out by itself.
 *
 * <p>Threads: confined to one thread.
 */
final class StoredRole implements Ownership.Cluster {

  private static final Logger LOG = LoggerFactory.getLogger(StoredRole.class);
  private static final String KIND = SecretStore.UNARCHIVED + "postgres_role";

  private final ClusterNodes clusterNodes;
  private final SecretStore secrets;
  private final Document<OutboxKeys> outbox;
  private final BooleanSupplier isCurrent;
  private final BooleanSupplier mayBeCopy;
  private Ownership.@Nullable Role unsaved;

  /** Outlasts the outbox's deletion, so that an outsider's last poll does not take the table. */
  private SecretStore.@Nullable Entry lastSeen;

  StoredRole(
      ClusterNodes clusterNodes,
      SecretStore secrets,
      Document<OutboxKeys> outbox,
      BooleanSupplier isCurrent,
      BooleanSupplier mayBeCopy) {
    this.clusterNodes = clusterNodes;
    this.secrets = secrets;
    this.outbox = outbox;
    this.isCurrent = isCurrent;
    this.mayBeCopy = mayBeCopy;
    this.lastSeen = find(clusterNodes.identity().id());
  }

  /** Removes the role, in the transaction that deletes its outbox. */
  static void remove(
      ClusterNodes cluster, Document<OutboxKeys> outbox, SecretStore.Writing writing) {
    writing.remove(outbox.realm(), KIND, key(cluster, outbox, cluster.identity().id()));
  }

  private static String key(
      ClusterNodes clusterNodes, Document<OutboxKeys> outbox, String cluster) {
    return outbox.id() + " " + clusterNodes.identity().generation() + " " + cluster;
  }

  @Override
  public ClusterIdentity identity() {
    return clusterNodes.identity();
  }

  @Override
  public boolean hasUsed(String id) {
    return find(id) != null;
  }

  @Override
  public boolean mayBeCopy() {
    return mayBeCopy.getAsBoolean();
  }

  @Override
  public boolean hasOtherMembers() {
    return clusterNodes.memberNames().size() > 1;
  }

  @Override
  public boolean isForming() {
    return clusterNodes.clusterContact() != ClusterContact.SETTLED;
  }

  @Override
  public Ownership.Role role() {
    if (unsaved != null) {
      return unsaved;
    }
    SecretStore.Entry saved = findOwn();
    return Stream.of(Ownership.Role.values())
        .filter(role -> saved != null && saved.value().equals(json(role)))
        .findFirst()
        .orElse(Ownership.Role.UNKNOWN);
  }

  @Override
  public void setRole(Ownership.Role role) {
    SecretStore.Entry entry =
        new SecretStore.Entry(
            outbox.realm(), KIND, key(clusterNodes, outbox, identity().id()), json(role), null);
    lastSeen = entry;
    try {
      secrets.change(
          writing -> {
            if (isCurrent.getAsBoolean()) {
              writing.putUnmetered(entry);
            }
            return true;
          });
      unsaved = null;
    } catch (RuntimeException notSaved) { // A full disk must not stop the outbox.
      unsaved = role;
      LOG.atWarn()
          .addKeyValue("outbox", outbox.id())
          .addKeyValue("error", FailureText.of(notSaved))
          .log("cannot save which cluster owns an outbox table");
    }
  }

  private SecretStore.@Nullable Entry findOwn() {
    String cluster = identity().id();
    SecretStore.Entry saved = find(cluster);
    if (saved != null
        || lastSeen == null
        || !lastSeen.id().equals(key(clusterNodes, outbox, cluster))) {
      lastSeen = saved;
    }
    return lastSeen;
  }

  private SecretStore.@Nullable Entry find(String cluster) {
    return secrets.find(outbox.realm(), KIND, key(clusterNodes, outbox, cluster));
  }

  /** Includes the table, so that the role ends when the outbox is moved to another one. */
  private String json(Ownership.Role role) {
    OutboxKeys keys = outbox.content();
    return Json.write(
        new TreeMap<>(
            Map.of("role", role.name(), "connection", keys.connection(), "table", keys.table())));
  }
}
