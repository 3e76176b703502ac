package io.starling.node;

import io.starling.administration.AdminProcedure;
import io.starling.kit.admin.AdminApi;
import io.starling.kit.admin.ConsoleLogins;
import io.starling.kit.document.DocumentKind;
import io.starling.kit.document.DocumentStore;
import io.starling.node.config.Configuration;
import io.starling.node.host.ConsoleFiles;
import io.starling.node.host.ManualFiles;
import io.starling.node.openapi.AdminDescription;
import io.starling.node.openapi.DescriptionRoute;
import io.starling.transport.http.HttpRoutes;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/** Assembles what operators use: the node's own procedures, and the admin listeners' routes. */
record AdminEndpoint(NodeParts node, NodeMonitoring monitoring) {

  /** Adds the procedures that report on the node and its cluster, or control them. */
  void addProcedures(NodeReports reports, LossReports losses, Reload reload) {
    ClusterHealth health =
        new ClusterHealth(node.name(), reports, monitoring.alarms(), node.features(), losses);
    node.router().reportWith(reports);
    node.administration()
        .procedures()
        .with(new ClusterProcedures(node, reports, losses.losses()).all())
        .with(new ListenerProcedures(node.listeners()).all())
        .with(new NodeProcedures(monitoring::status, monitoring.lastHour(), health, reload).all())
        .with(consoleProcedures(reports, reload));
  }

  private List<AdminProcedure> consoleProcedures(NodeReports reports, Reload reload) {
    List<AdminProcedure> all =
        new ArrayList<>(
            new ClusterOverview(reports)
                .withStatus(monitoring::status, monitoring.lastHour())
                .withAlarms(monitoring.alarms())
                .withListeners(node.listeners())
                .withConfiguration(reload)
                .procedures());
    boolean isAudited = node.configuration().security().audit().enabled();
    Path audit = isAudited ? node.data().resolve(Administration.AUDIT_FOLDER) : null;
    all.add(new AuditProcedure(reports, audit).declaration());
    all.add(new DataStatus(node.name(), reports::memberNames, node.storedData()).declaration());
    all.add(new Diagnostics(reports, node.version()).declaration());
    all.addAll(
        new TryProcedures(node.administration(), node.transport()::connect, node.logins().origin())
            .all());
    return all;
  }

  /** Returns the routes of the admin listeners. Call it after all procedures have been added. */
  HttpRoutes routes() {
    Configuration configuration = node.configuration();
    AdminApi api = api();
    HttpRoutes.Handler metrics =
        configuration.metrics().enabled()
            ? AdminRoutes.metrics(configuration.metrics(), api, monitoring::writeMetrics)
            : null;
    HttpRoutes probes =
        AdminRoutes.of(
            node.administration().store()::isReopenable,
            node.readiness(),
            node.listeners().suspended(),
            metrics);
    HttpRoutes routes =
        ConsoleFiles.addTo(api.addTo(probes))
            .withFrontPage(FrontPages.ofAdministration(node.version()))
            .withBodies(configuration.limits().messages().messageSize().toIntBytes());
    ManualFiles.ofThisNode().addTo(routes);
    new DescriptionRoute(this::description).addTo(routes);
    node.features().addToAdmin(routes);
    return routes;
  }

  private String description() {
    List<DocumentKind<?>> kinds =
        node.features().documents().stream().<DocumentKind<?>>map(DocumentStore::kind).toList();
    return AdminDescription.of(node.version(), node.administration().procedures().all(), kinds);
  }

  private AdminApi api() {
    Administration administration = node.administration();
    AdminApi api =
        new AdminApi(
            administration.procedures(),
            // The listener's restriction to the master realm is for its WebSockets.
            (origin, receiver) -> node.transport().connect(origin.inAllRealms(), receiver),
            AdminApi.Settings.of(administration.masterRealm()),
            new ConsoleLogins(administration.loginSecret(), InstantSource.system()),
            administration.values(),
            node.readiness()::isOpen);
    administration.onOtherCredentials(api::forget);
    return api;
  }
}
