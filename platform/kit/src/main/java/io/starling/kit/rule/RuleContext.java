package io.starling.kit.rule;

import io.starling.kit.ClusterNodes;
import io.starling.kit.Messaging;
import io.starling.kit.RealmStore;
import io.starling.kit.document.DocumentId;
import io.starling.kit.history.Backlog;
import io.starling.kit.history.Clearings;
import io.starling.kit.history.DurableHistories;
import io.starling.kit.report.Evidence;
import io.starling.kit.report.LossCause;
import io.starling.kit.report.Subject;
import io.starling.kit.rule.LiveSubscription.RuleTopic;
import io.starling.router.Router;
import io.starling.router.memory.KeptEvent;
import io.starling.router.port.IngressEvent;
import io.starling.router.port.MemoryAccount;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.Span;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.TraceContext;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What the entries of one running rule share.
 *
 * <p>Threads: safe for all.
 */
public final class RuleContext {

  /** Far below the 30 minutes after which RabbitMQ closes a channel that does not acknowledge. */
  private static final Duration SUBSCRIBER_PATIENCE = Duration.ofSeconds(20);

  private final BrokerRules<?> rules;
  private final BrokerRule rule;
  private final Subject subject;
  private final RealmMark mark;
  private final RuleCounts counts;

  RuleContext(
      BrokerRules<?> rules, BrokerRule rule, Subject subject, RealmMark mark, RuleCounts counts) {
    this.rules = rules;
    this.rule = rule;
    this.subject = subject;
    this.mark = mark;
    this.counts = counts;
  }

  public ClusterNodes cluster() {
    return rules.cluster();
  }

  public RealmStore realms() {
    return rules.realms();
  }

  public Messaging messaging() {
    return rules.messaging();
  }

  public Router router() {
    return rules.router();
  }

  public Subject subject() {
    return subject;
  }

  public Uri realm() {
    return subject.realm();
  }

  public RealmMark mark() {
    return mark;
  }

  public RuleCounts counts() {
    return counts;
  }

  public MemoryAccount memory() {
    return messaging().budget().account(realm(), MemoryHolder.BRIDGES);
  }

  /**
   * Returns whether the rule is deleted. Its job stops only later, and must not use the realm until
   * then, because the name may already belong to a new realm.
   */
  public boolean isDeleted() {
    return rules.documents().find(realm(), subject.name()) == null;
  }

  /** Like {@link #isDeleted}, but false if this node only cannot read the rule's new version. */
  public boolean isDeletedForGood() {
    return isDeleted()
        && !rules.documents().problems().containsKey(new DocumentId(realm(), subject.name()));
  }

  /** Returns whether a durable history of the realm stores a topic. */
  public boolean isDurable(Uri topic) {
    return DurableHistories.isDurable(
        realms().directory().realm(realm()), MatchPolicy.EXACT, topic.text());
  }

  /** Gives a topic a durable history, on another thread. The future fails if the store refuses. */
  public CompletableFuture<?> addHistory(Uri topic) {
    return CompletableFuture.runAsync(
        () -> {
          if (!isDeleted()) {
            realms().changes().run(draft -> DurableHistories.add(draft, realm(), topic));
          }
        },
        Thread::startVirtualThread);
  }

  /** Returns the facts that every rule has: its rate, and whether its connection is configured. */
  public Evidence evidence() {
    Evidence evidence = new Evidence().rate(counts.rate());
    return rules.bridge().hasConnection(rule.connection())
        ? evidence
        : evidence.obstacle(
            String.format(
                Locale.ROOT,
                "node %s has no %s in its configuration",
                cluster().nodeName(),
                rules.connectionKey(rule)));
  }

  /** Counts messages that did not cross, and shows the detail in the rule's status. */
  public void lost(LossCause cause, long messages, String detail) {
    lost(cause, messages, detail, null);
  }

  void lost(LossCause cause, long messages, String detail, @Nullable String topic) {
    counts.failed(detail);
    realms().losses().count(subject, cause, messages, topic);
  }

  /**
   * Publishes events in order.
   *
   * @param then runs on a loop when the events are routed and, if they are durable, on disk. It
   *     gets the reason for which each event was refused, or null
   */
  public void publish(int lane, List<IngressEvent> events, Consumer<List<@Nullable Uri>> then) {
    router().client().publish(realm(), () -> !isDeleted(), lane, events, SUBSCRIBER_PATIENCE, then);
  }

  /** Like the other method, but waits for the outcome. */
  public List<@Nullable Uri> publish(int lane, List<IngressEvent> events)
      throws InterruptedException {
    BlockingQueue<List<@Nullable Uri>> answer = new ArrayBlockingQueue<>(1);
    publish(lane, events, answer::add);
    return answer.take();
  }

  /** Returns the options of a dead letter for an event of a topic. */
  public PublishOptions deadLetterOptions(Uri topic, String reason) {
    return PublishOptions.DEFAULT.withAttributes(
        Map.of(
            "x_topic",
            topic.text(),
            "x_error",
            RuleCounts.shorten(reason),
            RealmMark.OPTION,
            mark.after(null)));
  }

  /** Records that a message of a trace crosses, and returns the context to pass on. */
  public @Nullable TraceContext trace(
      Span.Kind kind, String destination, @Nullable TraceContext parent) {
    if (parent == null) {
      return null;
    }
    String operation = kind == Span.Kind.PRODUCER ? "send" : "process";
    Span span = messaging().tracer().begin(kind, operation + " " + destination, parent);
    span.with("messaging.system", rules.bridge().product().toLowerCase(Locale.ROOT))
        .with("messaging.operation.name", operation)
        .with("messaging.destination.name", destination)
        .end(null);
    return span.next(parent);
  }

  RuleLosses causes() {
    return rules.bridge().losses();
  }

  int buffer() {
    return rules.bridge().buffer();
  }

  Clearings clearings() {
    return rules.clearings();
  }

  Backlog backlog(OutgoingEntry entry, Map<String, String> checkpoint) {
    return rules.backlog(rule, entry, checkpoint);
  }

  EventSource readLive(OutgoingEntry entry, Consumer<KeptEvent> events) {
    return rules.liveEvents().read(RuleTopic.of(subject, rule, entry), events);
  }
}
