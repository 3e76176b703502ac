package io.starling.node.features;

import io.starling.administration.AdminProcedures;
import io.starling.administration.EvictionForecast;
import io.starling.administration.backup.CombinedArchive;
import io.starling.administration.backup.EventArchive;
import io.starling.kit.Feature;
import io.starling.kit.report.Losses;
import io.starling.node.cluster.ClusterStage;
import io.starling.node.cluster.JoinGate;
import io.starling.node.cluster.NodeReports;
import io.starling.node.config.EffectiveConfiguration;
import io.starling.node.data.Readiness;
import io.starling.node.host.CloseStack;
import io.starling.node.storage.Administration;
import io.starling.node.storage.LossReports;
import io.starling.node.storage.StorageStage;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** The third stage of a node: the installed features, and the node's own, such as backups. */
public record FeatureStage(
    Feature all,
    NodeContext context,
    NodeDocuments documents,
    ScheduledBackups backups,
    Readiness readiness,
    Readiness.Facts facts) {

  /** Opens the features, in the order in which they will start. */
  public static FeatureStage open(
      EffectiveConfiguration effective,
      StorageStage storage,
      ClusterStage cluster,
      String version,
      CloseStack stack) {
    Administration administration = storage.administration();
    NodeReports reports = cluster.reports();
    Readiness readiness = new Readiness();
    DiskStallWatch stalls = new DiskStallWatch(storage, reports, readiness);
    LossReports losses = new LossReports(storage.losses(), InstantSource.system());
    Features all = new Features(List.of(stalls, losses, cluster.alarms()));
    stack.push(CloseStack.Layer.FEATURE_STORAGE, all::closeStorage);
    stack.push(CloseStack.Layer.FEATURES, all::close);

    NodeContext context =
        new NodeContext(
            storage,
            cluster,
            effective.readSecrets(),
            new CopyOnWriteArrayList<>(effective.privateFiles()),
            version,
            new OperatorFeed(storage.nodeName()),
            all,
            new CompletableFuture<>());
    context.openFeatures();

    all.add(new DamageReports(storage, cluster));
    EventArchive archive =
        new CheckedArchive(
            new CombinedArchive(storage.data().archives()),
            cluster.survey()::report,
            cluster.gate()::hasJoined,
            readiness::isBehind,
            storage::hasRoomForBackup,
            administration.masterRealm());
    ScheduledBackups backups = new ScheduledBackups(storage, context, archive, reports);
    all.add(backups);
    DiskWatch disk = DiskWatch.of(storage::hasRoom, readiness, reports);
    if (cluster.node() != null) {
      all.add(disk);
      all.add(new SecondClusterRisk(storage.configuration().node(), reports));
    }

    NodeDocuments documents = new NodeDocuments(all.documents());
    ReadinessFacts facts = new ReadinessFacts(storage.data(), cluster, disk, stalls);
    FeatureStage stage = new FeatureStage(all, context, documents, backups, readiness, facts);
    stage.addTo(administration, storage.losses(), archive, cluster.gate());
    return stage;
  }

  /** Gives the features their part in administration, backups and diagnosis. */
  private void addTo(
      Administration administration, Losses losses, EventArchive archive, JoinGate gate) {
    AdminProcedures procedures = administration.procedures();
    procedures.with(all.procedures());
    documents.addTo(administration);
    documents.followPrototypes(administration.directory());
    administration.useSecrets(context.namedSecrets());
    procedures.explain(all.explainer());
    procedures.consult(
        all::historyReaders, () -> LossReports.durable(losses), () -> LossReports.skipped(losses));
    procedures
        .lossGuard()
        .forecastWith(all.extensions().get(EvictionForecast.class, EvictionForecast.NOTHING));
    procedures.saveLossesWith(losses::flush);
    procedures.backUp(archive);
    procedures.restrictUntil(gate::isOpen);
    administration.onOtherCredentials(all::credentialsChanged);
    administration.onRealmRemoved(all::realmRemoved);
  }
}
