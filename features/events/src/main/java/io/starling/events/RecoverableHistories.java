package io.starling.events;

import io.starling.administration.Explainer;
import io.starling.administration.HistorySetCommand;
import io.starling.events.EventStorage.Name;
import io.starling.kit.ClusterReports;
import io.starling.kit.report.ClusterReport;
import io.starling.router.port.HistorySettings;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.Histories;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Tells operators of the removed histories whose events are still on some node's disk.
 *
 * <p>Threads: safe for all.
 */
final class RecoverableHistories implements Explainer {

  private static final Logger LOG = LoggerFactory.getLogger(RecoverableHistories.class);

  /** A stalled disk must not keep {@code doctor} from showing its alarm. */
  private static final long DISK_SECONDS = 6;

  private final SecurityDirectory directory;
  private final RemovedHistories removed;
  private final ClusterReport report;

  RecoverableHistories(
      SecurityDirectory directory, RemovedHistories removed, ClusterReports reports) {
    this.directory = directory;
    this.removed = removed;
    this.report = reports.add("history.recoverable", _ -> onThisNode());
  }

  /** An edit of the configuration file has no caller to warn, and the settings are not kept. */
  static void log(Name history, @Nullable HistorySettings settings) {
    LoggingEventBuilder warning =
        LOG.atWarn()
            .addKeyValue("realm", history.realm())
            .addKeyValue("history", Histories.name(history.match(), history.uri()));
    if (settings != null) {
      warning = warning.addKeyValue("command", HistorySetCommand.of(history.realm(), settings));
    }
    warning.log(
        "a durable history with events was removed; add it again within a week to keep them");
  }

  @Override
  public List<String> risks() {
    return report.ask().byNode().values().stream()
        .flatMap(warnings -> ((List<?>) warnings).stream())
        .map(String::valueOf)
        .distinct()
        .sorted()
        .toList();
  }

  private List<String> onThisNode() {
    List<CompletableFuture<List<Name>>> searches =
        directory.realms().stream().map(this::search).toList();
    return searches.stream()
        .flatMap(search -> search.join().stream())
        .map(RecoverableHistories::warning)
        .toList();
  }

  private CompletableFuture<List<Name>> search(Realm realm) {
    List<Name> present =
        realm.definition().histories().durable().stream()
            .map(history -> new Name(realm.uri(), history.match(), history.uri()))
            .toList();
    return removed
        .recoverable(realm.uri(), removed.storedExcept(realm.uri(), present))
        .completeOnTimeout(List.of(), DISK_SECONDS, TimeUnit.SECONDS);
  }

  private static String warning(Name history) {
    return history.realm()
        + ": the durable history "
        + Histories.name(history.match(), history.uri())
        + " was removed, and its events are deleted a week later. To get them back, run"
        + " 'starling history set "
        + history.realm()
        + " "
        + (history.uri().length() == 0 ? "\"\"" : history.uri())
        + " --match="
        + history.match().wireName()
        + " --durable' with its earlier settings, because the default limits could evict them. If"
        + " the node was running at the removal, its log has the whole command";
  }
}
