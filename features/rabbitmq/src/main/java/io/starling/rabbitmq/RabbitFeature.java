package io.starling.rabbitmq;

import io.starling.administration.AdminProcedure;
import io.starling.administration.HistoryReader;
import io.starling.kit.Condition;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.Metric;
import io.starling.kit.Metrics;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentShapes;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.history.BacklogLosses;
import io.starling.kit.history.BacklogMetrics;
import io.starling.kit.history.Pending;
import io.starling.kit.report.Status;
import io.starling.kit.report.Subject;
import io.starling.router.Router;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Connects the rules to the node: their procedures, metrics, status and alarm. */
final class RabbitFeature implements Feature {

  static final Metrics METRICS = new Metrics("starling.rabbitmq");

  private static final String[] RULE = {"rule", "realm"};
  private static final Metric UP =
      METRICS.gauge("up", "1 if all entries of a running rule work, otherwise 0.", RULE);
  private static final Metric SENT =
      METRICS.counter("sent", "Messages that RabbitMQ has confirmed and routed.", RULE);
  private static final Metric RECEIVED =
      METRICS.counter("received", "Messages that were published as events.", RULE);
  private static final Metric DEAD_LETTERS =
      METRICS.counter("dead.letters", "Events that were published to a dead-letter topic.", RULE);
  private static final Metric RESENT =
      METRICS.counter("resent", "Messages that RabbitMQ refused, and that are sent again.", RULE);
  private static final Metric SKIPPED =
      METRICS.counter(
          "skipped", "Messages and events that were skipped on purpose.", "rule", "realm", "cause");
  private static final Metric IN_FLIGHT =
      METRICS.gauge(
          "in.flight", "Messages in either direction that are not acknowledged yet.", RULE);
  private static final BacklogMetrics BACKLOG =
      BacklogMetrics.declare(METRICS, "Durable events that are not sent yet.", RULE);

  private final FeatureContext node;
  private final Rules rules;
  private final RuleStatus status;

  /**
   * Reads the stored rules.
   *
   * @param library is called only if there is a connection
   */
  RabbitFeature(RabbitSettings settings, FeatureContext node, Supplier<AmqpClient> library) {
    Map<String, Broker> brokers = new HashMap<>();
    if (!settings.connections().isEmpty()) {
      AmqpClient client = library.get();
      Supplier<RabbitSettings> current = node.credentials().current().follow(settings);
      settings
          .connections()
          .forEach(
              (name, it) ->
                  brokers.put(
                      name,
                      new Broker(
                          client,
                          () -> current.get().connections().getOrDefault(name, it),
                          node.messaging().outbound())));
    }
    this.node = node;
    this.rules =
        new Rules(
            settings,
            node.cluster(),
            node.realms(),
            node.credentials().loginSecret(),
            node.messaging(),
            node.features(),
            Map.copyOf(brokers));
    this.status = RuleStatus.open(rules, node.reports(), node.realms().losses());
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
            AdminProcedure.ofRealm("rabbitmq.status", status::rows)
                .returns(DocumentShapes.status(rules.documents().kind(), RuleStatus.FIELDS))
                .at("GET /services/rabbitmq_status"));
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
    for (Document<Rule> rule : rules.runner().owned()) {
      String[] labels = {rule.id(), rule.realm().text()};
      RuleCounts counts = rules.counts(rule);
      Pending pending =
          counts.backlog.read(
              () -> rules.backlogs(rule.content(), rules.runner().checkpoint(rule)));
      all.add(SENT.of(counts.sent.sum(), labels));
      all.add(RECEIVED.of(counts.received.sum(), labels));
      all.add(DEAD_LETTERS.of(counts.deadLetters.sum(), labels));
      all.add(RESENT.of(counts.resent.sum(), labels));
      counts
          .skipped()
          .forEach(
              (cause, count) -> all.add(SKIPPED.of(count, rule.id(), rule.realm().text(), cause)));
      all.addAll(BACKLOG.of(pending, labels));
      RuleJob job = rules.runner().job(rule);
      if (job != null) {
        all.add(UP.of(job.status().state() == Status.State.BLOCKED ? 0 : 1, labels));
        all.add(IN_FLIGHT.of(job.inFlight(), labels));
      }
    }
    return all;
  }

  @Override
  public List<Condition> conditions() {
    return List.of(new Condition("rabbitmq_blocked", Condition.Severity.WARNING, this::problems));
  }

  private Map<String, String> problems() {
    return Status.alarms(
        statuses(),
        Subject::name,
        it -> "RabbitMQ rule " + it.subject().name() + " is blocked: " + it.detail());
  }

  @Override
  public List<HistoryReader> historyReaders(Uri realm) {
    List<HistoryReader> all = new ArrayList<>();
    for (Document<Rule> rule : rules.documents().in(realm)) {
      for (Rule.Out entry : rule.content().durableEntries()) {
        all.add(
            rules
                .backlog(rule.content(), entry, rules.runner().checkpoint(rule))
                .asReader(
                    RuleKind.NAME + " " + rule.id(), true, deleted -> countDeleted(rule, deleted)));
      }
    }
    return all;
  }

  private void countDeleted(Document<Rule> rule, HistoryReader.Deleted deleted) {
    Subject subject =
        deleted.remainder() == HistoryReader.Remainder.NO_REALM
            ? BacklogLosses.afterRealmDeletion(Rules.subject(rule), node.realms().masterRealm())
            : Rules.subject(rule);
    node.realms().losses().countAtCommit(subject, BacklogLosses.DISCARDED, deleted.events(), null);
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
