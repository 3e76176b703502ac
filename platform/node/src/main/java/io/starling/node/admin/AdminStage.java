package io.starling.node.admin;

import io.starling.kit.Condition;
import io.starling.kit.Periodic;
import io.starling.kit.admin.AdminApi;
import io.starling.kit.admin.ConsoleLogins;
import io.starling.kit.document.DocumentKind;
import io.starling.kit.document.DocumentStore;
import io.starling.node.cluster.NodeReports;
import io.starling.node.config.Configuration;
import io.starling.node.config.EffectiveConfiguration;
import io.starling.node.host.CloseStack;
import io.starling.node.host.ConsoleFiles;
import io.starling.node.host.Drill;
import io.starling.node.host.ManualFiles;
import io.starling.node.listeners.FrontPages;
import io.starling.node.listeners.ListenerStage;
import io.starling.node.openapi.AdminDescription;
import io.starling.node.openapi.DescriptionRoute;
import io.starling.node.storage.Administration;
import io.starling.node.storage.StorageStage;
import io.starling.transport.http.HttpRoutes;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/** The last stage of a node, for operators: monitoring, reloads, procedures and HTTP routes. */
public record AdminStage(NodeParts node, NodeMonitoring monitoring, Reload reload) {

  public static AdminStage open(
      EffectiveConfiguration effective, NodeParts node, ClientMover clients, CloseStack stack) {
    CredentialWatch credentials = new CredentialWatch(effective, node);
    Periodic checks = new Periodic();
    stack.push(CloseStack.Layer.FEATURES, checks::close);
    credentials.start(checks);
    Reload reload = new Reload(effective, node, credentials);
    Condition drill = Drill.condition(node.storage().nodeName(), Drill.isIn(node.storage().path()));
    List<Condition> conditions =
        new ArrayList<>(List.of(node.features().documents().condition(), drill));
    conditions.addAll(reload.conditions());
    conditions.addAll(credentials.conditions());
    AdminStage stage = new AdminStage(node, new NodeMonitoring(node, conditions, stack), reload);
    stage.addProcedures(clients);
    return stage;
  }

  /** Adds the procedures that report on the node and its cluster, or control them. */
  private void addProcedures(ClientMover clients) {
    StorageStage storage = node.storage();
    Administration administration = storage.administration();
    ListenerStage listeners = node.listeners();
    NodeReports reports = node.cluster().reports();
    listeners.router().reportWith(reports);
    ClusterHealth health =
        new ClusterHealth(
            storage.nodeName(),
            reports,
            monitoring.alarms(),
            node.features().all(),
            storage.losses());
    ClusterOverview overview =
        new ClusterOverview(reports)
            .withStatus(monitoring::status, monitoring.lastHour())
            .withAlarms(monitoring.alarms())
            .withListeners(listeners.sockets())
            .withConfiguration(reload);
    boolean isAudited = storage.configuration().security().audit().enabled();
    Path audit = isAudited ? storage.path().resolve(Administration.AUDIT_FOLDER) : null;
    DataStatus data =
        new DataStatus(storage.nodeName(), reports::memberNames, node.cluster().survey());
    TryProcedures trials =
        new TryProcedures(
            administration, listeners.transport()::connect, storage.logins().origin());
    administration
        .procedures()
        .with(new ClusterProcedures(node, clients).all())
        .with(new ListenerProcedures(listeners.sockets()).all())
        .with(new NodeProcedures(monitoring::status, monitoring.lastHour(), health, reload).all())
        .with(overview.procedures())
        .with(List.of(new AuditProcedure(reports, audit).declaration(), data.declaration()))
        .with(List.of(new Diagnostics(reports, node.version()).declaration()))
        .with(trials.all());
  }

  /** Returns the routes of the admin listeners. */
  public HttpRoutes routes() {
    Configuration configuration = node.storage().configuration();
    AdminApi api = api();
    HttpRoutes.Handler metrics =
        configuration.metrics().enabled()
            ? AdminRoutes.metrics(configuration.metrics(), api, monitoring::writeMetrics)
            : null;
    HttpRoutes probes =
        AdminRoutes.of(
            node.storage().store()::isReopenable,
            node.features().readiness(),
            node.listeners().sockets().suspended(),
            metrics);
    HttpRoutes routes =
        ConsoleFiles.addTo(api.addTo(probes))
            .withFrontPage(FrontPages.ofAdministration(node.version()))
            .withBodies(configuration.limits().messages().messageSize().toIntBytes());
    ManualFiles.ofThisNode().addTo(routes);
    new DescriptionRoute(this::description).addTo(routes);
    node.features().all().addToAdmin(routes);
    return routes;
  }

  private String description() {
    List<DocumentKind<?>> kinds =
        node.features().all().documents().stream()
            .<DocumentKind<?>>map(DocumentStore::kind)
            .toList();
    return AdminDescription.of(
        node.version(), node.storage().administration().procedures().all(), kinds);
  }

  private AdminApi api() {
    Administration administration = node.storage().administration();
    AdminApi api =
        new AdminApi(
            administration.procedures(),
            // The listener's restriction to the master realm is for its WebSockets.
            (origin, receiver) ->
                node.listeners().transport().connect(origin.inAllRealms(), receiver),
            AdminApi.Settings.of(administration.masterRealm()),
            new ConsoleLogins(administration.loginSecret(), InstantSource.system()),
            administration.values(),
            node.features().readiness()::isOpen);
    administration.onOtherCredentials(api::forget);
    api.follow(administration.directory());
    return api;
  }
}
