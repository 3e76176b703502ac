package io.starling.openid;

import io.netty.handler.codec.http.HttpMethod;
import io.starling.administration.AdminProcedure;
import io.starling.kit.Condition;
import io.starling.kit.Extensions;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.Periodic;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentHandler;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.document.Edit;
import io.starling.kit.endpoint.Answer;
import io.starling.kit.job.JobRunner;
import io.starling.kit.report.ClusterReport;
import io.starling.kit.report.Status;
import io.starling.kit.report.Subject;
import io.starling.openid.provider.Grant;
import io.starling.openid.provider.ProviderHealth.Refusal;
import io.starling.openid.provider.ProviderKind;
import io.starling.openid.provider.ProviderSettings;
import io.starling.openid.provider.Providers;
import io.starling.openid.provider.RunningProvider;
import io.starling.router.Router;
import io.starling.security.authentication.CookieLogins;
import io.starling.security.directory.Change;
import io.starling.security.directory.Realm;
import io.starling.security.token.SecretStore;
import io.starling.transport.http.HttpRoutes;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects browser logins to the node, and administers the provider documents.
 *
 * <p>Threads: safe for all.
 */
final class OpenIdFeature implements Feature, DocumentHandler<ProviderSettings> {

  private static final Logger LOG = LoggerFactory.getLogger(OpenIdFeature.class);
  private static final long SWEEP_SECONDS = 5;

  private static final String STATUS_FIELDS =
      """
      {
        node: string, logins: integer, overdue: integer, error: string | null,
        warning: string | null, refused_login: string | null, refused_refresh: string | null,
        refused_logout: string | null
      }
      """;

  private final OpenIdSettings settings;
  private final FeatureContext node;
  private final Providers providers;
  private final LoginTable table;
  private final LoginValidity validity;
  private final SessionKeeper sessions;
  private final ClusterReport failureReport;
  private final RememberedLogins remembered;
  private final EndedLogins ended;
  private final BrowserLogins logins;
  private final LoginRoutes routes;
  private final JobRunner<ProviderSettings, Refresher> refreshers;
  private final DocumentStore<ProviderSettings> store;

  // Guarded by this.
  private boolean isStarted;
  private @Nullable Future<?> sweeps;

  OpenIdFeature(OpenIdSettings settings, FeatureContext node, InstantSource clock) {
    this.settings = settings;
    this.node = node;
    this.providers = new Providers(node.credentials(), node.messaging(), clock);
    this.table =
        new LoginTable(
            node.realms().secrets(),
            settings.loginsPerUser(),
            node.credentials().tickets().revoked(),
            providers::settings);
    this.failureReport = node.reports().add("openid.failures", _ -> failuresAndRefusals());
    this.validity =
        new LoginValidity(
            table, node.realms().directory(), providers::settings, settings.remember(), clock);
    this.sessions = new SessionKeeper(validity);
    this.remembered = new RememberedLogins(validity);
    this.ended = new EndedLogins(validity);
    Logouts logouts = new Logouts(table, providers);
    this.logins = new BrowserLogins(validity, sessions, remembered, logouts::logOut);
    Verification verification =
        new Verification(logins, node.endpoints().newDoor().sessions(), validity);
    this.routes =
        new LoginRoutes(
            providers,
            new LoginFlow(validity, logins, node.credentials().loginSecret()),
            new LogoutFlow(validity, logins, logouts),
            logouts,
            verification,
            new OwnLogins(verification, validity));
    this.refreshers =
        new JobRunner<>(
            node.cluster(),
            node.realms(),
            "openid",
            (document, _) ->
                new Refresher(providers.running(document), validity, node.cluster()::isFenced));
    this.store = new DocumentStore<>(new ProviderKind(), node.realms().documents(), this);
    table.open(sessions);
    store.open();
    node.realms()
        .masterAccess()
        .readProviderGroupsFrom(() -> groupsOf(store.in(node.realms().masterRealm())));
    node.realms().secrets().alongWith(remembered::follow);
    node.realms().secrets().alongWith(ended::follow);
  }

  @Override
  public List<DocumentStore<?>> documents() {
    return List.of(store);
  }

  @Override
  public List<AdminProcedure> procedures() {
    return store.procedures(new LoginProcedures(validity, routes.logouts()).all());
  }

  @Override
  public Extensions extensions() {
    return Extensions.of(CookieLogins.class, logins);
  }

  @Override
  public void addTo(HttpRoutes listener) {
    listener.addDynamic(routes::at).withLoginStarts(routes::loginUrl);
    if (!settings.remember().realms().isEmpty()) {
      listener.withCookieIssuer(remembered);
    }
  }

  /** The console asks for the master realm's providers before anyone has logged in. */
  @Override
  public void addToAdmin(HttpRoutes listener) {
    listener.addDynamic(routes::at);
    listener.add(
        HttpMethod.GET,
        LoginRoutes.ROOT + "console",
        exchange -> {
          List<String> names =
              store.in(node.realms().masterRealm()).stream().map(Document::id).toList();
          Map<String, Object> offer =
              Map.of("realm", node.realms().masterRealm().text(), "providers", names);
          exchange.respond(
              new Answer(200, names.isEmpty() ? Map.of("providers", names) : offer, Map.of())
                  .response());
        });
  }

  // ---------------------------------------------------------------------------- documents

  @Override
  public void prepare(Edit<ProviderSettings> edit) {
    Realm realm = node.realms().directory().realm(edit.document().realm());
    if (endsLogins(edit)) {
      long valid = loginsAt(edit.document()).filter(validity::isValid).count();
      if (valid > 0) {
        edit.breaks(valid == 1 ? "1 browser login" : valid + " browser logins");
      }
    }
    if (edit.action() == Edit.Action.LOAD && realm != null) {
      if (!LoginFlow.acceptsCookies(realm)) {
        edit.warn(
            "logins are refused until "
                + realm.uri()
                + " has 'cookie' in its authmethods, and a source that allows the method cookie for"
                + " all users");
      }
      ProviderSettings provider = edit.document().content();
      provider.possibleGroups().stream()
          .filter(group -> realm.effectiveGroup(group) == null)
          .forEach(
              group ->
                  edit.warn(realm.uri() + " has no group " + group + ", so that group is ignored"));
    }
  }

  @Override
  public void verify(List<Edit<ProviderSettings>> edits) {
    Edit<ProviderSettings> first = edits.getFirst();
    if (first.call() != null) {
      node.realms()
          .masterAccess()
          .check(
              first.realms(node.realms().directory()),
              groupsOf(Edit.resultIn(node.realms().masterRealm(), edits)));
    }
    if (edits.stream().anyMatch(edit -> edit.before() == null)
        && Edit.resultIn(first.document().realm(), edits).size() > settings.providersPerRealm()) {
      throw new IllegalArgumentException(
          "openid.providers-per-realm allows at most "
              + settings.providersPerRealm()
              + " providers");
    }
  }

  @Override
  public void commit(List<Edit<ProviderSettings>> edits, SecretStore.Writing writing) {
    for (Edit<ProviderSettings> edit : edits) {
      Uri realm = edit.document().realm();
      Document<ProviderSettings> before = edit.before();
      if (before == null || endsLogins(edit)) {
        loginsAt(edit.document()).forEach(login -> table.revoke(writing, login));
      } else {
        ended.providerEdited(realm, before.content(), edit.document().content(), writing);
      }
      if (edit.action() == Edit.Action.DELETE) {
        refreshers.forget(edit.document(), writing);
      }
    }
  }

  /** Returns the groups that the master realm's providers can assign after some edits. */
  private static Set<String> groupsOf(List<Document<ProviderSettings>> providers) {
    return providers.stream()
        .flatMap(document -> document.content().possibleGroups().stream())
        .collect(Collectors.toSet());
  }

  private static boolean endsLogins(Edit<ProviderSettings> edit) {
    Document<ProviderSettings> before = edit.before();
    return edit.action() == Edit.Action.DELETE
        || (before != null
            && !before.content().fingerprint().equals(edit.document().content().fingerprint()));
  }

  private Stream<BrowserLogin> loginsAt(Document<ProviderSettings> provider) {
    return table.in(provider.realm()).filter(login -> login.isAt(provider.id()));
  }

  @Override
  public void changed(List<Change<ProviderSettings>> changes) {
    changes.forEach(providers::take);
    refreshers.changed(changes);
    changes.stream()
        .map(change -> change.latest().realm())
        .distinct()
        .forEach(sessions::groupsChanged);
    scheduleSweeps();
  }

  // ---------------------------------------------------------------------------- life cycle

  @Override
  public void start(Router router) {
    endUnrememberedLogins();
    sessions.start(router);
    refreshers.start();
    synchronized (this) {
      isStarted = true;
    }
    scheduleSweeps();
  }

  /** A full disk must not prevent the start. This node refuses the logins in any case. */
  private void endUnrememberedLogins() {
    try {
      ended.removeUnremembered();
    } catch (RuntimeException failure) {
      LOG.atWarn()
          .addKeyValue("error", FailureText.of(failure))
          .log("cannot remove the remembered logins that openid.remember no longer allows");
    }
  }

  private synchronized void scheduleSweeps() {
    if (isStarted && sweeps == null && !realmsWithLogins().isEmpty()) {
      Duration pause = Duration.ofSeconds(SWEEP_SECONDS);
      sweeps = Periodic.on(node.messaging().loop(), "openid-sweep", pause, pause, this::sweep);
    }
  }

  void sweep() {
    sessions.sweep(realmsWithLogins());
  }

  private Set<Uri> realmsWithLogins() {
    return Stream.concat(
            providers.all().stream().map(RunningProvider::realm),
            settings.remember().realms().stream())
        .collect(Collectors.toSet());
  }

  @Override
  public void stop() {
    refreshers.stop();
  }

  @Override
  public void close() {
    refreshers.stop();
    providers.close();
    synchronized (this) {
      isStarted = false;
      if (sweeps != null) {
        sweeps.cancel(false);
      }
    }
  }

  // ---------------------------------------------------------------------------- monitoring

  @Override
  public Map<String, @Nullable Object> status(Document<ProviderSettings> document) {
    String key = subjectOf(document.realm(), document.id());
    Instant now = validity.clock().instant();
    List<Grant.Terms> grants =
        loginsAt(document)
            .filter(validity::isValid)
            .flatMap(login -> Stream.ofNullable(table.terms(login)))
            .toList();
    Map<String, @Nullable Object> row = new LinkedHashMap<>();
    row.put("node", refreshers.owner(document));
    row.put("logins", grants.size());
    row.put("overdue", grants.stream().filter(grant -> grant.expires().isBefore(now)).count());
    Collection<?> reports = failureReport.ask().byNode().values();
    row.put("error", reported(reports, key));
    row.put("warning", missingRefreshTokens(document.content(), grants));
    for (Refusal kind : Refusal.values()) {
      row.put(kind.column(), reported(reports, key + " " + kind.column()));
    }
    return row;
  }

  private static @Nullable String missingRefreshTokens(
      ProviderSettings provider, List<Grant.Terms> grants) {
    long count = grants.stream().filter(grant -> !grant.isRefreshable()).count();
    return count == 0
        ? null
        : "the provider has issued no refresh token for "
            + (count == 1 ? "1 login" : count + " logins")
            + ", and such a login ends with its access token without another check; "
            + provider.refreshTokenRemedy();
  }

  @Override
  public String statusFields() {
    return STATUS_FIELDS;
  }

  private static @Nullable String reported(Collection<?> reports, String key) {
    return reports.stream()
        .flatMap(report -> Stream.ofNullable(report instanceof Map<?, ?> all ? all.get(key) : null))
        .map(String::valueOf)
        .max(Comparator.naturalOrder())
        .orElse(null);
  }

  private Map<String, String> failuresAndRefusals() {
    Map<String, String> report = failures(reason -> reason);
    for (RunningProvider provider : providers.all()) {
      String key = subjectOf(provider.realm(), provider.settings().name());
      provider.health().forEachRefusal((kind, text) -> report.put(key + " " + kind.column(), text));
    }
    return report;
  }

  @Override
  public List<Condition> conditions() {
    return List.of(
        new Condition(
            "openid_provider_failing",
            Condition.Severity.WARNING,
            () ->
                failures(
                    reason ->
                        "new logins fail, and existing logins end after outage_grace: " + reason)));
  }

  private Map<String, String> failures(UnaryOperator<String> wording) {
    return Status.alarms(
        statuses(),
        provider -> subjectOf(provider.realm(), provider.name()),
        status -> wording.apply(status.detail()));
  }

  private static String subjectOf(Uri realm, String provider) {
    return provider + " in " + realm;
  }

  @Override
  public List<Status> statuses() {
    Map<Subject, Status> all = new LinkedHashMap<>();
    Stream.concat(
            providers.all().stream().map(provider -> provider.health().status()),
            refreshers.failedStarts().stream())
        .forEach(status -> all.put(status.subject(), status));
    return List.copyOf(all.values());
  }

  @Override
  public List<Measure> measures() {
    return providers.all().stream()
        .flatMap(provider -> provider.health().measures().stream())
        .toList();
  }
}
