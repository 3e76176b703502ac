package io.starling.tasks;

import io.starling.kit.BackupLoad;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metrics;
import io.starling.settings.Key;
import io.starling.store.disk.FileDisk;
import io.starling.tasks.run.TaskSettings;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Declares tasks. */
@Key(name = "tasks", doc = "Limits for [tasks](tasks.md).")
public final class TaskProvider implements FeatureProvider<TaskSettings> {

  /** Called by {@link java.util.ServiceLoader}. */
  public TaskProvider() {}

  @Override
  public Class<TaskSettings> settings() {
    return TaskSettings.class;
  }

  @Override
  public Feature open(TaskSettings settings, FeatureContext node) {
    return new TaskFeature(
        settings,
        node,
        node.folders()
            .keep(
                TaskStorage.FOLDER,
                folder ->
                    new TaskStorage(
                        settings,
                        node.cluster(),
                        node.realms(),
                        node.credentials().tickets(),
                        node.folders(),
                        node.messaging().budget(),
                        node.features(),
                        folder)));
  }

  @Override
  public List<String> restore(BackupLoad backup) throws IOException {
    return TaskArchive.restore(backup);
  }

  @Override
  public void keep(Path data, Uri realm, int oldIncarnation, int newIncarnation)
      throws IOException {
    Path folder = data.resolve(TaskStorage.FOLDER);
    Path old = folder.resolve(TaskStorage.folderName(realm, oldIncarnation));
    if (Files.exists(old)) {
      Files.move(old, folder.resolve(TaskStorage.folderName(realm, newIncarnation)));
      FileDisk.sync(folder);
    }
  }

  @Override
  public Metrics metrics() {
    return TaskReports.METRICS;
  }
}
