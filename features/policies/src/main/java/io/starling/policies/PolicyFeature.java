package io.starling.policies;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminProcedure;
import io.starling.administration.Explainer;
import io.starling.kit.Condition;
import io.starling.kit.Extensions;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentEditor.Request;
import io.starling.kit.document.DocumentHandler;
import io.starling.kit.document.DocumentShapes;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.document.Edit;
import io.starling.kit.report.ClusterReport;
import io.starling.kit.report.NodeAnswers;
import io.starling.kit.report.Status;
import io.starling.kit.report.Subject;
import io.starling.policies.PolicyKind.Stored;
import io.starling.router.policy.CallPolicies;
import io.starling.router.policy.CallPolicy;
import io.starling.router.policy.PolicyCounts;
import io.starling.security.directory.Change;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Passes the stored call policies to the router, and reports what it counts for them.
 *
 * <p>Threads: safe for all.
 */
final class PolicyFeature implements Feature, DocumentHandler<Stored> {

  /** Bounds the number of time series. */
  private static final int MEASURES_MAX = 10_000;

  private record Counted(Uri realm, String name, PolicyCounts counts, boolean isPaused) {}

  private final PolicySettings settings;
  private final FeatureContext node;
  private final ClusterReport statusReport;
  private final CallPolicies policies = new CallPolicies();
  private final TaskSections taskSections;
  private final DocumentStore<Stored> store;

  PolicyFeature(PolicySettings settings, FeatureContext node) {
    this.settings = settings;
    this.node = node;
    this.taskSections = new TaskSections(node.realms().documents().store());
    this.store = new DocumentStore<>(new PolicyKind(taskSections), node.realms().documents(), this);
    store.open();
    taskSections.applyChangesTo(store);
    this.statusReport = node.reports().add("policy.status", _ -> report());
  }

  @Override
  public Extensions extensions() {
    return Extensions.of(CallPolicies.class, policies);
  }

  @Override
  public List<DocumentStore<?>> documents() {
    return List.of(store);
  }

  @Override
  public Explainer explainer() {
    return new PolicyExplainer(policies, node.realms().directory());
  }

  @Override
  public void commit(List<Edit<Stored>> edits, SecretStore.Writing writing) {
    edits.forEach(edit -> taskSections.write(edit, writing));
  }

  @Override
  public void verify(List<Edit<Stored>> edits) {
    if (edits.stream().noneMatch(edit -> edit.action() == Edit.Action.LOAD)) {
      return;
    }
    List<Document<Stored>> all = Edit.resultIn(edits.getFirst().document().realm(), edits);
    if (all.size() > settings.perRealm() && edits.stream().anyMatch(it -> it.before() == null)) {
      throw new IllegalArgumentException(
          "policies.per-realm allows at most " + settings.perRealm() + " call policies");
    }
    Map<List<Object>, String> names = new HashMap<>();
    for (Document<Stored> document : all) {
      CallPolicy policy = document.content().policy();
      String other = names.put(List.of(policy.match(), policy.uri()), policy.name());
      if (other != null) {
        throw new IllegalArgumentException(
            String.format(
                Locale.ROOT,
                "the call policies %s and %s have the same uri and match; combine them into one",
                other,
                policy.name()));
      }
    }
  }

  @Override
  public void changed(List<Change<Stored>> changes) {
    changes.stream().map(change -> change.latest().realm()).distinct().forEach(this::apply);
  }

  private void apply(Uri realm) {
    List<Document<Stored>> all = store.in(realm);
    policies.set(
        realm,
        all.stream().map(it -> it.content().policy()).toList(),
        all.stream().filter(Document::isPaused).map(Document::id).collect(Collectors.toSet()));
  }

  /** A document that has just been stored may not have been applied yet. */
  private PolicyCounts counts(Document<Stored> document) {
    CallPolicies.Active active = policies.find(document.realm(), document.id());
    return active == null ? new PolicyCounts() : active.counts();
  }

  /** Returns the stored policies, and the deleted ones that calls of this node still wait under. */
  private List<Counted> counted() {
    Map<String, Counted> all = new LinkedHashMap<>();
    for (Document<Stored> it : store.all()) {
      all.put(
          reportKey(it.realm(), it.id()),
          new Counted(it.realm(), it.id(), counts(it), it.isPaused()));
    }
    for (CallPolicies.Deleted it : policies.deleted()) {
      all.putIfAbsent(
          reportKey(it.realm(), it.name()), new Counted(it.realm(), it.name(), it.counts(), false));
    }
    return List.copyOf(all.values());
  }

  @Override
  public List<AdminProcedure> procedures() {
    return store.procedures(
        AdminProcedure.ofRealm("policy.status", this::clusterStatus)
            .returns(DocumentShapes.status(store.kind(), PolicyStatus.FIELDS))
            .at("GET /realms/{realm}/services/policy_status"));
  }

  private Object clusterStatus(AdminCall call) {
    NodeAnswers answers = statusReport.askFor(call);
    Map<String, List<Map<?, ?>>> reports = reportsByName(answers, call.realm().uri());
    List<Map<String, @Nullable Object>> rows = new ArrayList<>(store.status(Request.of(call)));
    for (Map<String, @Nullable Object> row : rows) {
      List<Map<?, ?>> ofPolicy = reports.remove(String.valueOf(row.get("name")));
      row.putAll(PolicyStatus.combine(ofPolicy == null ? List.of() : ofPolicy));
      if (Boolean.TRUE.equals(row.get("paused"))) {
        row.put("state", Status.State.PAUSED.label());
      } else if (row.containsKey("problem")) {
        row.put("state", Status.State.BLOCKED.label());
      }
    }
    reports.forEach(
        (name, ofPolicy) -> PolicyStatus.ofDeleted(name, ofPolicy).ifPresent(rows::add));
    rows.forEach(PolicyStatus::complete);
    return rows;
  }

  private static Map<String, List<Map<?, ?>>> reportsByName(NodeAnswers answers, Uri realm) {
    String prefix = reportKey(realm, "");
    Map<String, List<Map<?, ?>>> byName = new TreeMap<>();
    for (Object ofNode : answers.byNode().values()) {
      if (ofNode instanceof Map<?, ?> all) {
        all.forEach(
            (key, value) -> {
              if (key instanceof String text
                  && text.startsWith(prefix)
                  && value instanceof Map<?, ?> report) {
                byName
                    .computeIfAbsent(text.substring(prefix.length()), _ -> new ArrayList<>())
                    .add(report);
              }
            });
      }
    }
    return byName;
  }

  private static String reportKey(Uri realm, String name) {
    return realm + " " + name;
  }

  private Object report() {
    return counted().stream()
        .collect(
            Collectors.toMap(
                it -> reportKey(it.realm(), it.name()), it -> PolicyStatus.report(it.counts)));
  }

  @Override
  public List<Status> statuses() {
    return counted().stream().map(PolicyFeature::statusOf).toList();
  }

  private static Status statusOf(Counted policy) {
    return PolicyStatus.evidence(policy.counts)
        .paused(policy.isPaused)
        .statusOf(new Subject(policy.realm, "policy", policy.name));
  }

  @Override
  public List<Condition> conditions() {
    return new PolicyAlarms(this::countsBySubject, System::nanoTime).conditions();
  }

  private Map<String, PolicyCounts> countsBySubject() {
    return counted().stream()
        .collect(Collectors.toMap(it -> it.name + " in " + it.realm, Counted::counts));
  }

  @Override
  public List<Measure> measures() {
    return counted().stream()
        .flatMap(it -> PolicyMetrics.of(it.realm.text(), it.name, it.counts).stream())
        .limit(MEASURES_MAX)
        .toList();
  }
}
