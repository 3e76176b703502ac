package io.starling.bridge.crossing;

import io.starling.documents.json.Json;
import io.starling.kit.ClusterNodes;
import io.starling.kit.RealmStore;
import io.starling.security.token.SecretStore;
import io.starling.security.token.SecretStore.Entry;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Random ids of the recent runs of this cluster's nodes. They tell this cluster from a clone of its
 * disk, which has the same realm ids but draws other run ids.
 *
 * <p>Threads: safe for all; only one thread calls {@link #register}.
 */
public final class RunIds {

  private static final Logger LOG = LoggerFactory.getLogger(RunIds.class);
  private static final String KIND = "bridge-runs";
  private static final String PREFIX = "run:";

  /** How many runs of each node are remembered. */
  private static final int KEPT = 100;

  private final ClusterNodes cluster;
  private final RealmStore realms;
  private final Map<String, List<?>> byNode = new ConcurrentHashMap<>();
  private volatile Optional<String> own = Optional.empty();

  public RunIds(ClusterNodes cluster, RealmStore realms) {
    this.cluster = cluster;
    this.realms = realms;
    realms.secrets().follow(KIND, changes -> changes.forEach(this::apply));
  }

  private void apply(SecretStore.Kept change) {
    Entry after = change.after();
    if (after != null && Json.read(after.value()) instanceof List<?> ids) {
      byNode.put(after.id(), ids);
    }
  }

  /** Returns whether an element of {@code x_via} is a run id. */
  static boolean isRunId(Object element) {
    return element instanceof String text && text.startsWith(PREFIX);
  }

  /** Draws and stores the id of this run, unless it has one. */
  public void register() {
    if (own.isPresent()) {
      return;
    }
    String id = PREFIX + HexFormat.of().toHexDigits(new SecureRandom().nextInt());
    List<Object> ids = new ArrayList<>(byNode.getOrDefault(cluster.nodeName(), List.of()));
    ids.add(id);
    String value = Json.write(ids.subList(Math.max(0, ids.size() - KEPT), ids.size()));
    Entry entry = new Entry(realms.masterRealm(), KIND, cluster.nodeName(), value, null);
    try {
      realms
          .secrets()
          .change(
              writing -> {
                writing.put(entry);
                return true;
              });
      own = Optional.of(id);
    } catch (RuntimeException full) {
      LOG.atWarn()
          .addKeyValue("error", full.getMessage())
          .log(
              "cannot save the run id; bridges may not detect a cluster that was cloned from this"
                  + " disk");
    }
  }

  /** Returns the id of this run; empty until it is stored. */
  Optional<String> own() {
    return own;
  }

  /** Returns whether a run id belongs to this cluster. */
  boolean contain(Object id) {
    return byNode.values().stream().anyMatch(ids -> ids.contains(id));
  }
}
