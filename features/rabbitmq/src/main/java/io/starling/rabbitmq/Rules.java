package io.starling.rabbitmq;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.kit.ClusterNodes;
import io.starling.kit.Messaging;
import io.starling.kit.OtherFeatures;
import io.starling.kit.RealmStore;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentHandler;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.document.Edit;
import io.starling.kit.document.RealmBindings;
import io.starling.kit.history.Backlog;
import io.starling.kit.history.BacklogLosses;
import io.starling.kit.history.Clearings;
import io.starling.kit.history.DurableHistories;
import io.starling.kit.history.Pending;
import io.starling.kit.job.JobRunner;
import io.starling.kit.report.Subject;
import io.starling.router.Router;
import io.starling.security.authentication.LoginSecret;
import io.starling.security.directory.Realm;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.MatchPolicy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The rules of a cluster. All nodes know all rules, and one node runs each.
 *
 * <p>Threads: safe for all.
 */
final class Rules implements DocumentHandler<Rule> {

  /** Each entry has its own connection, with buffers and threads. */
  private static final long ENTRY_BYTES = 48 << 10;

  private static final long TLS_BYTES = 64 << 10;

  private final RabbitSettings settings;
  private final ClusterNodes cluster;
  private final RealmStore realms;
  private final LoginSecret loginSecret;
  private final Messaging messaging;
  private final OtherFeatures features;
  private final Map<String, Broker> brokers;
  private final JobRunner<Rule, RuleJob> runner;
  private final DocumentStore<Rule> documents;
  private final RealmBindings<Rule> bindings;
  private final LiveEvents liveEvents;
  private final Clearings clearings;
  private final ReadAhead readAhead;
  private final Map<Subject, RuleCounts> counts = new ConcurrentHashMap<>();
  private final CompletableFuture<Router> router = new CompletableFuture<>();
  private boolean isRunning; // Guarded by this.

  Rules(
      RabbitSettings settings,
      ClusterNodes cluster,
      RealmStore realms,
      LoginSecret loginSecret,
      Messaging messaging,
      OtherFeatures features,
      Map<String, Broker> brokers) {
    this.settings = settings;
    this.cluster = cluster;
    this.realms = realms;
    this.loginSecret = loginSecret;
    this.messaging = messaging;
    this.features = features;
    this.brokers = brokers;
    this.bindings =
        new RealmBindings<>(RuleKind.NAME, realms.documents(), it -> List.of(it.realm()));
    this.liveEvents = new LiveEvents(realms.losses(), loginSecret, messaging, this::countEcho);
    this.readAhead = new ReadAhead(messaging.budget(), settings.buffer().toIntBytes());
    this.clearings = new Clearings(realms);
    this.runner = new JobRunner<>(cluster, realms, RuleKind.NAME, null, this::run);
    this.documents = new DocumentStore<>(new RuleKind(), realms.documents(), this);
    documents.open();
  }

  static Subject subject(Document<Rule> rule) {
    return new Subject(rule.realm(), RuleKind.NAME, rule.id());
  }

  void start(Router started) {
    router.complete(started);
    settings.files().loadInto(documents);
    setRunning(true);
    cluster.followNodes(_ -> updateSubscriptions());
    runner.start();
  }

  void stop() {
    runner.stop();
    setRunning(false);
  }

  private synchronized void setRunning(boolean running) {
    isRunning = running;
    updateSubscriptions();
  }

  private synchronized void updateSubscriptions() {
    liveEvents.own(isRunning ? runner.owned() : List.of());
  }

  private RuleJob run(Document<Rule> document, Map<String, String> checkpoint) {
    Rule rule = document.content();
    RuleContext context =
        new RuleContext(
            cluster,
            realms,
            messaging,
            router.join(),
            documents,
            liveEvents,
            clearings,
            subject(document),
            RealmMark.of(loginSecret, rule.realm()),
            counts(document),
            readAhead,
            settings.buffer().toIntBytes());
    return new RuleJob(rule, context, brokers.get(rule.connection()), checkpoint);
  }

  private void countEcho(Subject rule) {
    RuleCounts known = counts.get(rule);
    if (known != null) {
      known.skip(Skip.ECHO);
    }
  }

  DocumentStore<Rule> documents() {
    return documents;
  }

  JobRunner<Rule, RuleJob> runner() {
    return runner;
  }

  RuleCounts counts(Document<Rule> rule) {
    return counts.computeIfAbsent(
        subject(rule), subject -> new RuleCounts(realms.losses(), subject));
  }

  /** Returns what a durable entry has yet to send, whether or not a history stores it. */
  Backlog backlog(Rule rule, Rule.Out entry, Map<String, String> checkpoint) {
    return Backlog.of(
        router::join, rule.realm(), entry.match(), entry.topic(), rule.position(entry, checkpoint));
  }

  /** Returns the backlogs of the durable entries that have a history. */
  List<Backlog> backlogs(Rule rule, Map<String, String> checkpoint) {
    return rule.durableEntries().stream()
        .filter(entry -> hasHistory(rule, entry))
        .map(entry -> backlog(rule, entry, checkpoint))
        .toList();
  }

  private boolean hasHistory(Rule rule, Rule.Out entry) {
    return DurableHistories.isDurable(
        realms.directory().realm(rule.realm()), entry.match(), entry.topic().text());
  }

  @Override
  public void changed(List<Change<Rule>> changes) {
    for (Change<Rule> change : changes) {
      if (change.after() != null) {
        features.historyReadersChanged(change.after().realm());
      } else if (change.before() != null) {
        counts.remove(subject(change.before()));
      }
    }
    runner.changed(changes);
    updateSubscriptions();
  }

  /** Every node is charged for a running rule, because any node can become its owner. */
  @Override
  public long memoryOf(Document<Rule> document, long limit) {
    Rule rule = document.content();
    Broker broker = brokers.get(rule.connection());
    long each = ENTRY_BYTES + (broker != null && broker.usesTls() ? TLS_BYTES : 0);
    return DocumentHandler.super.memoryOf(document, limit)
        + each * (rule.out().size() + rule.in().size());
  }

  @Override
  public void prepare(Edit<Rule> edit) {
    switch (edit.action()) {
      case LOAD -> {
        checkAllowed(edit);
        findDiscards(edit, edit.document().content().durableEntries());
        edit.store(edit.document().with(withStarts(edit)));
        warn(edit);
      }
      case DELETE -> findDiscards(edit, List.of());
      case PAUSE, RESUME -> {}
    }
  }

  @Override
  public void commit(List<Edit<Rule>> edits, SecretStore.Writing writing) {
    QueueConflicts.refuse(edits, documents.all(), settings);
    bindings.commit(edits, writing);
    for (Edit<Rule> edit : edits) {
      if (edit.action() == Edit.Action.DELETE) {
        runner.forget(edit.document(), writing);
        realms.losses().forget(subject(edit.document()));
      }
    }
  }

  private void checkAllowed(Edit<Rule> edit) {
    AdminCall call = edit.call();
    if (call != null && !call.realm().uri().equals(realms.masterRealm())) {
      throw new AdminException(
          AdminException.NOT_AUTHORIZED,
          "rules use the node's RabbitMQ login, so only the master realm can load them");
    }
    Rule rule = edit.document().content();
    if (call == null && !bindings.serves(rule.name(), rule.realm())) {
      edit.breaks(
          "the isolation of the realm "
              + rule.realm()
              + ", which was recreated after the rule was loaded (run 'starling rabbitmq load' to"
              + " apply the rule to the new realm)");
    }
    String conflict = QueueConflicts.of(rule, documents.all(), settings);
    if (call == null && conflict != null) { // A file must not keep the node from starting.
      edit.breaks("the order of messages, because " + conflict);
    }
    for (Document<Rule> other : documents.all()) {
      if (other.id().equals(rule.name()) && !other.realm().equals(rule.realm())) {
        throw AdminException.invalid(
            "the realm "
                + other.realm()
                + " has a rule "
                + rule.name()
                + "; delete it, or choose another name");
      }
    }
  }

  private void findDiscards(Edit<Rule> edit, List<Rule.Out> kept) {
    Document<Rule> before = edit.before();
    if (before == null) {
      return;
    }
    Subject loser =
        edit.action() == Edit.Action.DELETE ? subject(before).afterDeletion() : subject(before);
    for (Rule.Out entry : before.content().durableEntries()) {
      if (kept.stream().noneMatch(it -> it.key().equals(entry.key()))
          && hasHistory(before.content(), entry)) {
        Pending pending =
            backlog(before.content(), entry, runner.checkpoint(before)).count().join();
        if (!pending.isEmpty()) {
          edit.discards(
              pending.describe(entry.topic().text()),
              () ->
                  realms
                      .losses()
                      .countAtCommit(loser, BacklogLosses.DISCARDED, pending.events(), null));
        }
      }
    }
  }

  /** A new durable entry starts after the events that are stored when the rule is loaded. */
  private Rule withStarts(Edit<Rule> edit) {
    Rule rule = edit.document().content();
    Map<String, String> before =
        edit.before() == null ? Map.of() : edit.before().content().starts();
    Map<String, String> starts = new HashMap<>();
    for (Rule.Out entry : rule.durableEntries()) {
      String start = before.get(entry.key());
      starts.put(entry.key(), start != null ? start : startOf(entry, edit));
    }
    return rule.withStarts(starts);
  }

  private String startOf(Rule.Out entry, Edit<Rule> edit) {
    Realm realm = realms.directory().realm(edit.document().realm());
    return edit.call() == null
        ? Backlog.declaredStart(router.join(), realm, entry.match(), entry.topic())
        : Backlog.end(router.join(), realm, entry.match(), entry.topic());
  }

  private void warn(Edit<Rule> edit) {
    Rule rule = edit.document().content();
    if (!brokers.containsKey(rule.connection())) {
      edit.warn(
          "the rule cannot run until rabbitmq.connections."
              + rule.connection()
              + " is in the configuration of every node");
    }
    Realm realm = realms.directory().realm(rule.realm());
    for (Rule.Out entry : rule.out()) {
      if (entry.isDurable() && !hasHistory(rule, entry)) {
        edit.warn(
            entry.topic() + " has no durable history, so its events are not sent until it has one");
      }
      if (entry.deadLetter() != null
          && !DurableHistories.isDurable(realm, MatchPolicy.EXACT, entry.deadLetter().text())) {
        edit.warn(
            "dead_letter: "
                + entry.deadLetter()
                + " is not used until that topic has a durable history");
      }
    }
  }
}
