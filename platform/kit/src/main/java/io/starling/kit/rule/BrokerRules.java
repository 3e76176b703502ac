package io.starling.kit.rule;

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
import io.starling.kit.history.Durability;
import io.starling.kit.history.DurabilityDefaults;
import io.starling.kit.history.DurableHistories;
import io.starling.kit.history.Pending;
import io.starling.kit.job.JobRunner;
import io.starling.kit.report.Subject;
import io.starling.router.Router;
import io.starling.security.authentication.LoginSecret;
import io.starling.security.directory.Realm;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The rules of a cluster. All nodes know all rules, and one node runs each.
 *
 * <p>Threads: safe for all.
 */
final class BrokerRules<R extends BrokerRule>
    implements DocumentHandler<R>, DurabilityDefaults.Contents<R> {

  private final BrokerDriver<R> bridge;
  private final BrokerRuleKind<R> kind;
  private final ClusterNodes cluster;
  private final RealmStore realms;
  private final LoginSecret loginSecret;
  private final Messaging messaging;
  private final OtherFeatures features;
  private final JobRunner<R, BrokerRuleJob> runner;
  private final DocumentStore<R> documents;
  private final DurabilityDefaults<R> defaults;
  private final RealmBindings<R> bindings;
  private final LiveEvents liveEvents;
  private final Clearings clearings;
  private final Map<Subject, RuleCounts> counts = new ConcurrentHashMap<>();
  private final CompletableFuture<Router> router = new CompletableFuture<>();
  private boolean isRunning; // Guarded by this.

  BrokerRules(
      BrokerDriver<R> bridge,
      ClusterNodes cluster,
      RealmStore realms,
      LoginSecret loginSecret,
      Messaging messaging,
      OtherFeatures features) {
    this.bridge = bridge;
    this.kind = bridge.kind();
    this.cluster = cluster;
    this.realms = realms;
    this.loginSecret = loginSecret;
    this.messaging = messaging;
    this.features = features;
    this.bindings = new RealmBindings<>(kind.name(), realms.documents(), it -> List.of(it.realm()));
    this.liveEvents = new LiveEvents(realms.losses(), loginSecret, messaging, this::countEcho);
    this.clearings = new Clearings(realms);
    this.runner = new JobRunner<>(cluster, realms, kind.name(), this::run);
    this.documents = new DocumentStore<>(kind, realms.documents(), this);
    this.defaults = new DurabilityDefaults<>(cluster, realms, documents, runner, this);
    documents.open();
  }

  Subject subject(Document<R> rule) {
    return new Subject(rule.realm(), kind.name(), rule.id());
  }

  void start(Router started) {
    router.complete(started);
    bridge.files().loadInto(documents);
    defaults.start();
    setRunning(true);
    cluster.followNodes(_ -> updateSubscriptions());
    runner.start();
  }

  void stop() {
    defaults.stop();
    runner.stop();
    setRunning(false);
  }

  private synchronized void setRunning(boolean running) {
    isRunning = running;
    updateSubscriptions();
  }

  private synchronized void updateSubscriptions() {
    liveEvents.own(kind.name(), isRunning ? runner.owned() : List.of());
  }

  private BrokerRuleJob run(Document<R> document, Map<String, String> checkpoint) {
    R rule = document.content();
    RealmMark mark = RealmMark.of(loginSecret, rule.echoScope());
    return bridge.start(
        rule, new RuleContext(this, rule, subject(document), mark, counts(document)), checkpoint);
  }

  private void countEcho(Subject rule) {
    RuleCounts known = counts.get(rule);
    if (known != null) {
      known.skip(RuleLosses.ECHO, 1);
    }
  }

  BrokerDriver<R> bridge() {
    return bridge;
  }

  ClusterNodes cluster() {
    return cluster;
  }

  RealmStore realms() {
    return realms;
  }

  Messaging messaging() {
    return messaging;
  }

  Router router() {
    return router.join();
  }

  LiveEvents liveEvents() {
    return liveEvents;
  }

  Clearings clearings() {
    return clearings;
  }

  /** Returns the key of a rule's connection in the configuration. */
  String connectionKey(BrokerRule rule) {
    return kind.command() + ".connections." + rule.connection();
  }

  DocumentStore<R> documents() {
    return documents;
  }

  JobRunner<R, BrokerRuleJob> runner() {
    return runner;
  }

  RuleCounts counts(Document<R> rule) {
    return counts.computeIfAbsent(
        subject(rule),
        subject -> new RuleCounts(realms.losses(), subject, bridge.losses().skips()));
  }

  /** Returns what a durable entry has yet to send, whether or not a history stores it. */
  Backlog backlog(BrokerRule rule, OutgoingEntry entry, Map<String, String> checkpoint) {
    return Backlog.of(
        router::join, rule.realm(), entry.match(), entry.topic(), rule.position(entry, checkpoint));
  }

  /** Returns the backlogs of the durable entries that have a history. */
  List<Backlog> backlogs(BrokerRule rule, Map<String, String> checkpoint) {
    return rule.durableEntries().stream()
        .filter(entry -> hasHistory(rule, entry))
        .map(entry -> backlog(rule, entry, checkpoint))
        .toList();
  }

  private boolean hasHistory(BrokerRule rule, OutgoingEntry entry) {
    return DurableHistories.isDurable(
        realms.directory().realm(rule.realm()), entry.match(), entry.topic().text());
  }

  @Override
  public void changed(List<Change<R>> changes) {
    for (Change<R> change : changes) {
      if (change.after() != null) {
        features.historyReadersChanged(change.after().realm());
      } else if (change.before() != null) {
        counts.remove(subject(change.before()));
      }
    }
    runner.changed(changes);
    defaults.reviewSoon();
    updateSubscriptions();
  }

  /** Every node is charged for a running rule, because any node can become its owner. */
  @Override
  public long memoryOf(Document<R> document, long limit) {
    return DocumentHandler.super.memoryOf(document, limit) + bridge.memoryOf(document.content());
  }

  @Override
  public void prepare(Edit<R> edit) {
    switch (edit.action()) {
      case LOAD -> {
        checkAllowed(edit);
        R rule = withStarts(edit);
        findDiscards(edit, rule.starts().keySet());
        edit.store(edit.document().with(rule));
        warn(edit);
        bridge.prepare(edit);
      }
      case DELETE -> findDiscards(edit, Set.of());
      case PAUSE, RESUME -> {}
    }
  }

  @Override
  public void commit(List<Edit<R>> edits, SecretStore.Writing writing) {
    bindings.commit(edits, writing);
    for (Edit<R> edit : edits) {
      if (edit.action() == Edit.Action.DELETE) {
        runner.forget(edit.document(), writing);
        realms.losses().forget(subject(edit.document()));
      }
    }
  }

  @Override
  public void verify(List<Edit<R>> edits) {
    List<Document<R>> after = Edit.result(edits);
    for (Edit<R> edit : edits) {
      BrokerDriver.Conflict conflict = bridge.conflict(edit.document().content(), after);
      if (edit.action() == Edit.Action.LOAD && conflict != null) {
        throw AdminException.invalid(conflict.reason() + "; " + conflict.remedy());
      }
    }
  }

  private void checkAllowed(Edit<R> edit) {
    AdminCall call = edit.call();
    if (call != null && !call.realm().uri().equals(realms.masterRealm())) {
      throw new AdminException(
          AdminException.NOT_AUTHORIZED,
          "rules use the node's "
              + bridge.product()
              + " login, so only the master realm can load them");
    }
    R rule = edit.document().content();
    if (call == null && !bindings.serves(rule.name(), rule.realm())) {
      edit.breaks(
          "the isolation of the realm "
              + rule.realm()
              + ", which was recreated after the rule was loaded (run 'starling "
              + kind.command()
              + " load' to apply the rule to the new realm)");
    }
    BrokerDriver.Conflict conflict = bridge.conflict(rule, edit.existing());
    if (call == null && conflict != null) { // A file must not keep the node from starting.
      edit.breaks("the order of messages, because " + conflict.reason());
    }
    for (Document<R> other : edit.existing()) {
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

  private void findDiscards(Edit<R> edit, Set<String> keptKeys) {
    Document<R> before = edit.before();
    if (before == null) {
      return;
    }
    Subject loser =
        edit.action() == Edit.Action.DELETE ? subject(before).afterDeletion() : subject(before);
    for (OutgoingEntry entry : before.content().durableEntries()) {
      if (!keptKeys.contains(before.content().key(entry)) && hasHistory(before.content(), entry)) {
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
  private R withStarts(Edit<R> edit) {
    R rule = edit.document().content();
    Map<String, String> before =
        edit.before() == null ? Map.of() : edit.before().content().starts();
    return kind.withState(rule, starts(rule, before, defaults.ofLoad(edit), edit.call() == null));
  }

  @Override
  public List<DurabilityDefaults.Entry> outgoingEntries(R rule) {
    return rule.out().stream().map(entry -> describe(rule, entry, rule.starts())).toList();
  }

  private static DurabilityDefaults.Entry describe(
      BrokerRule rule, OutgoingEntry entry, Map<String, String> starts) {
    return new DurabilityDefaults.Entry(
        rule.realm(), entry.match(), entry.topic(), rule.durability(entry, starts));
  }

  @Override
  public R withDecision(R rule, DurabilityDefaults.Decision decision) {
    Map<String, String> state = new HashMap<>(rule.starts());
    rule.out().forEach(entry -> state.remove(rule.key(entry)));
    state.putAll(starts(rule, rule.starts(), decision, false));
    return kind.withState(rule, state);
  }

  /** Returns the starts of the entries that are to be durable, keeping those that exist. */
  private Map<String, String> starts(
      R rule,
      Map<String, String> before,
      DurabilityDefaults.Decision decision,
      boolean isFromFile) {
    Map<String, String> starts = new HashMap<>();
    for (OutgoingEntry entry : rule.out()) {
      if (decision.isDurable(describe(rule, entry, before))) {
        String start = before.get(rule.key(entry));
        starts.put(rule.key(entry), start != null ? start : startOf(rule, entry, isFromFile));
      }
    }
    return starts;
  }

  private String startOf(R rule, OutgoingEntry entry, boolean isFromFile) {
    Realm realm = realms.directory().realm(rule.realm());
    return isFromFile
        ? Backlog.declaredStart(router.join(), realm, entry.match(), entry.topic())
        : Backlog.end(router.join(), realm, entry.match(), entry.topic());
  }

  private void warn(Edit<R> edit) {
    R rule = edit.document().content();
    if (!bridge.hasConnection(rule.connection())) {
      edit.warn(
          "the rule cannot run until "
              + connectionKey(rule)
              + " is in the configuration of every node");
    }
    for (OutgoingEntry entry : rule.durableEntries()) {
      if (!hasHistory(rule, entry)) {
        edit.warn(
            entry.topic() + " has no durable history, so its events are not sent until it has one");
      }
    }
    Realm realm = realms.directory().realm(rule.realm());
    for (OutgoingEntry entry : rule.out()) {
      if (entry.durability() == Durability.LIVE_BY_DEFAULT) {
        DurableHistories.liveEntryWarning(realm, entry.match(), entry.topic())
            .ifPresent(edit::warn);
      }
    }
    for (Uri topic : rule.deadLetterTopics()) {
      if (!DurableHistories.isDurable(realm, MatchPolicy.EXACT, topic.text())) {
        edit.warn("dead_letter: " + topic + " is not used until that topic has a durable history");
      }
    }
  }
}
