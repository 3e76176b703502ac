package io.starling.node.data;

import io.starling.cluster.port.ClusterMember;
import io.starling.documents.json.Json;
import io.starling.kit.report.Subject;
import io.starling.security.token.SecretStore;
import io.starling.store.StoreException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers which members were down when a history was created. They hold none of its events until
 * they return, so their absence does not put it at risk.
 *
 * <p>The replicated store has one entry for each such history. It names the members' processes, so
 * a restart ends the claim even if no node can write.
 *
 * <p>Threads: safe for all.
 */
public final class UnseenHistories {
  private static final String KIND = SecretStore.UNARCHIVED + "unseen_history";

  private final SecretStore store;
  private final Map<Subject, List<?>> unseenBy = new ConcurrentHashMap<>();

  /** Follows the entries in a store. */
  public UnseenHistories(SecretStore store) {
    this.store = store;
    store.follow(KIND, changes -> changes.forEach(this::apply));
  }

  private void apply(SecretStore.Kept change) {
    SecretStore.Entry entry = change.latest();
    Subject history = new Subject(entry.realm(), "history", entry.id());
    if (change.after() != null && Json.read(entry.value()) instanceof List<?> processes) {
      unseenBy.put(history, processes);
    } else {
      unseenBy.remove(history);
    }
  }

  /** Notes the members that miss a history, in the transaction that creates it. */
  public void record(Subject history, List<ClusterMember> down, SecretStore.Writing writing) {
    if (!down.isEmpty()) {
      write(history, processesOf(down), writing);
    }
  }

  /** Returns whether a member has been down since before a subject was created. */
  public boolean isUnseenBy(Subject subject, ClusterMember member) {
    List<?> processes = unseenBy.get(subject);
    return processes != null && processes.contains(processOf(member));
  }

  /** Removes all members from the entries, except those that are still down. It may block. */
  public void retain(List<ClusterMember> down) {
    Set<Object> kept = Set.copyOf(processesOf(down));
    if (unseenBy.values().stream().allMatch(kept::containsAll)) {
      return;
    }
    try {
      store.change(
          writing -> {
            unseenBy.forEach(
                (history, processes) -> {
                  if (!kept.containsAll(processes)) {
                    write(history, processes.stream().filter(kept::contains).toList(), writing);
                  }
                });
            return true;
          });
    } catch (StoreException _) {
      // The store's alarms report the failure, and the next check tries again.
    }
  }

  private static void write(Subject history, List<?> processes, SecretStore.Writing writing) {
    if (processes.isEmpty()) {
      writing.remove(history.realm(), KIND, history.name());
    } else {
      writing.putUnmetered(
          new SecretStore.Entry(
              history.realm(), KIND, history.name(), Json.write(processes), null));
    }
  }

  private static List<String> processesOf(List<ClusterMember> members) {
    return members.stream().map(UnseenHistories::processOf).toList();
  }

  private static String processOf(ClusterMember member) {
    return member.id() + " " + member.startedMillis();
  }
}
