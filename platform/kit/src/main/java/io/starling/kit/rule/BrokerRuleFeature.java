package io.starling.kit.rule;

import io.starling.administration.AdminProcedure;
import io.starling.administration.HistoryReader;
import io.starling.kit.Condition;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.RealmStore;
import io.starling.kit.SavedPosition;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentShapes;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.history.BacklogLosses;
import io.starling.kit.history.Erasures;
import io.starling.kit.history.Pending;
import io.starling.kit.report.Status;
import io.starling.kit.report.Subject;
import io.starling.router.Router;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A bridge to one kind of broker, as a feature: its rules, procedures, metrics, status and alarm.
 *
 * @param <R> the bridge's rules
 */
public final class BrokerRuleFeature<R extends BrokerRule> implements Feature {

  private final RealmStore realms;
  private final RuleMetrics metrics;
  private final String kind;
  private final BrokerRules<R> rules;
  private final BrokerRuleStatus<R> status;

  /** Reads the stored rules. */
  public BrokerRuleFeature(BrokerDriver<R> bridge, RuleMetrics metrics, FeatureContext node) {
    this.realms = node.realms();
    this.metrics = metrics;
    this.kind = bridge.kind().name();
    this.rules =
        new BrokerRules<>(
            bridge,
            node.cluster(),
            realms,
            node.credentials().loginSecret(),
            node.messaging(),
            node.features());
    this.status = BrokerRuleStatus.open(rules, node.reports(), realms.losses());
    Erasures.of(node.features()).warnOf(this::deadLettersIn);
  }

  /** These dead letters do not name their events, so an erasure cannot find them. */
  private List<String> deadLettersIn(Uri realm) {
    return rules.documents().in(realm).stream()
        .flatMap(
            rule ->
                rule.content().deadLetterTopics().stream()
                    .map(topic -> Erasures.deadLetters(kind + " " + rule.id(), topic.text())))
        .distinct()
        .toList();
  }

  @Override
  public List<DocumentStore<?>> documents() {
    return List.of(rules.documents());
  }

  @Override
  public List<AdminProcedure> procedures() {
    return rules
        .documents()
        .procedures(
            AdminProcedure.ofRealm(kind + ".status", status::rows)
                .returns(DocumentShapes.status(rules.documents().kind(), BrokerRuleStatus.FIELDS))
                .at("GET /services/" + kind + "_status"));
  }

  @Override
  public void start(Router router) {
    rules.start(router);
  }

  @Override
  public List<Status> statuses() {
    return rules.runner().statuses();
  }

  @Override
  public List<Measure> measures() {
    List<Measure> all = new ArrayList<>();
    for (Document<R> rule : rules.runner().owned()) {
      RuleCounts counts = rules.counts(rule);
      Pending pending =
          counts.backlog.read(
              () -> rules.backlogs(rule.content(), rules.runner().checkpoint(rule)));
      all.addAll(metrics.of(rules.subject(rule), counts, pending, rules.runner().job(rule)));
    }
    return all;
  }

  @Override
  public List<Condition> conditions() {
    return List.of(new Condition(kind + "_blocked", Condition.Severity.WARNING, this::problems));
  }

  private Map<String, String> problems() {
    return Status.alarms(
        statuses(),
        Subject::name,
        it ->
            rules.bridge().product()
                + " rule "
                + it.subject().name()
                + " is blocked: "
                + it.detail());
  }

  @Override
  public List<HistoryReader> historyReaders(Uri realm) {
    List<HistoryReader> all = new ArrayList<>();
    for (Document<R> rule : rules.documents().in(realm)) {
      for (OutgoingEntry entry : rule.content().durableEntries()) {
        all.add(
            rules
                .backlog(rule.content(), entry, rules.runner().checkpoint(rule))
                .asReader(
                    kind + " " + rule.id(),
                    entry.durability(),
                    deleted -> countDeleted(rule, deleted)));
      }
    }
    return all;
  }

  @Override
  public List<SavedPosition> savedPositions() {
    List<SavedPosition> all = new ArrayList<>();
    for (Document<R> rule : rules.documents().all()) {
      Map<String, String> saved = rules.runner().savedCheckpoint(rule);
      for (OutgoingEntry entry : rule.content().durableEntries()) {
        all.add(
            rules
                .backlog(rule.content(), entry, saved)
                .positionIn(rule.realm(), entry.durability()));
      }
    }
    return all;
  }

  private void countDeleted(Document<R> rule, HistoryReader.Deleted deleted) {
    // The rule ends with its realm, so nothing would ever delete a count under its own name.
    Subject subject =
        deleted.remainder() == HistoryReader.Remainder.NO_REALM
            ? BacklogLosses.afterRealmDeletion(rules.subject(rule), realms.masterRealm())
                .afterDeletion()
            : rules.subject(rule);
    realms.losses().countAtCommit(subject, BacklogLosses.DISCARDED, deleted.events(), null);
  }

  @Override
  public void stop() {
    rules.stop();
  }

  @Override
  public void close() {
    stop();
  }
}
