package io.starling.tasks;

import io.starling.administration.AdminProcedure;
import io.starling.administration.Explainer;
import io.starling.kit.Condition;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.report.Status;
import io.starling.router.Router;
import io.starling.router.port.Services;
import io.starling.tasks.run.TaskSettings;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;

/** Wires tasks into a node. */
final class TaskFeature implements Feature {

  private final FeatureContext node;
  private final TaskStorage storage;
  private final TaskProcedures procedures;
  private final TaskReports reports;

  TaskFeature(TaskSettings settings, FeatureContext node, TaskStorage storage) {
    this.node = node;
    this.storage = storage;
    this.procedures =
        new TaskProcedures(
            settings,
            node.realms().directory(),
            node.credentials().loginSecret(),
            node.messaging().budget(),
            node.features(),
            storage);
    this.reports = new TaskReports(storage);
  }

  @Override
  public Services services() {
    return procedures;
  }

  @Override
  public List<AdminProcedure> procedures() {
    return new TaskAdministration(storage).all();
  }

  @Override
  public Explainer explainer() {
    return new OwnerExplainer(new TaskAdministration(storage)::ask);
  }

  @Override
  public void start(Router router) {
    storage.start(router);
    node.credentials().tickets().revoked().recordIn(storage::openIfUsed);
  }

  @Override
  public List<Measure> measures() {
    return reports.measures();
  }

  @Override
  public List<Status> statuses() {
    return reports.statuses();
  }

  @Override
  public List<Condition> conditions() {
    return reports.conditions();
  }

  @Override
  public void realmRemoved(Uri realm) {
    storage.remove(realm);
  }

  @Override
  public void stop() {
    storage.stop();
  }

  @Override
  public void finish(Duration patience) {
    storage.finish(patience);
  }

  @Override
  public void close() {
    storage.close();
  }
}
