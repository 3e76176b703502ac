package io.starling.node.features;

import io.starling.administration.backup.BackupRotation;
import io.starling.administration.backup.BackupSchedule;
import io.starling.administration.backup.EventArchive;
import io.starling.kit.ClusterNodes;
import io.starling.kit.Condition;
import io.starling.kit.Feature;
import io.starling.kit.Metric;
import io.starling.kit.Metrics;
import io.starling.kit.Periodic;
import io.starling.node.cluster.NodeReports;
import io.starling.node.config.Configuration;
import io.starling.node.host.Drill;
import io.starling.node.storage.Administration;
import io.starling.node.storage.StorageStage;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Runs the {@link BackupScheduler} of a node that has a schedule, with its alarm and metric. */
public final class ScheduledBackups implements Feature {

  private static final String REPORT = "backup.schedule";
  private static final Duration TICK = Duration.ofSeconds(15);
  private static final Metric AGE =
      new Metrics("starling.backup")
          .gauge("age.seconds", "Age of the cluster's newest complete scheduled backup.");

  private final Periodic ticks = new Periodic();
  private final NodeReports reports;
  private final @Nullable BackupScheduler scheduler;

  ScheduledBackups(
      StorageStage storage, ClusterNodes cluster, EventArchive archive, NodeReports reports) {
    this.reports = reports;
    Configuration configuration = storage.configuration();
    Administration administration = storage.administration();
    BackupSchedule schedule = configuration.store().backupSchedule();
    Path folder = configuration.store().backups();
    BackupRotation.Source source =
        name -> administration.backups().createWithEvents(name, List.of(), archive).events().gaps();
    this.scheduler =
        folder == null || !schedule.isEnabled() || Drill.isIn(configuration.node().dataDir())
            ? null
            : new BackupScheduler(
                configuration.node().name(),
                schedule,
                new BackupRotation(
                    folder, () -> cluster.identity().id(), schedule.keep(), Instant.now(), source),
                () -> reports.ask(REPORT).byNode(),
                InstantSource.system());
  }

  /** Takes part once the node has the cluster's data, so that it saves no empty backup. */
  public void startWhen(BooleanSupplier hasData) {
    BackupScheduler present = scheduler;
    if (present != null) {
      ticks.start(
          "starling-backups",
          TICK,
          () -> {
            if (hasData.getAsBoolean()) {
              reports.addQuery(REPORT, _ -> present.state());
              present.tick();
            }
          });
    }
  }

  @Override
  public List<Condition> conditions() {
    return List.of(new Condition("backup_overdue", Condition.Severity.WARNING, this::overdue));
  }

  private Map<String, String> overdue() {
    return Optional.ofNullable(scheduler)
        .flatMap(BackupScheduler::overdue)
        .map(text -> Map.of("store.backup-schedule", text))
        .orElse(Map.of());
  }

  @Override
  public List<Measure> measures() {
    return Optional.ofNullable(scheduler).flatMap(BackupScheduler::age).stream()
        .map(age -> AGE.of(Math.max(0, age.toSeconds()))) // Another node's clock can be ahead.
        .toList();
  }

  @Override
  public void close() {
    ticks.close();
  }
}
