package io.starling.rabbitmq;

import io.starling.kit.ClusterNodes;
import io.starling.kit.Messaging;
import io.starling.kit.RealmStore;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.history.Clearings;
import io.starling.kit.report.LossCause;
import io.starling.kit.report.Subject;
import io.starling.router.Router;
import io.starling.router.port.IngressEvent;
import io.starling.router.port.MemoryAccount;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.Span;
import io.starling.wamp.message.TraceContext;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * What the entries of one running rule share.
 *
 * @param buffer the bytes that each entry may hold
 */
record RuleContext(
    ClusterNodes cluster,
    RealmStore realms,
    Messaging messaging,
    Router router,
    DocumentStore<Rule> documents,
    LiveEvents liveEvents,
    Clearings clearings,
    Subject subject,
    RealmMark mark,
    RuleCounts counts,
    ReadAhead readAhead,
    int buffer) {

  /** Far below the 30 minutes after which RabbitMQ closes a channel that does not acknowledge. */
  private static final Duration SUBSCRIBER_PATIENCE = Duration.ofSeconds(20);

  Uri realm() {
    return subject.realm();
  }

  /**
   * Returns whether the rule is deleted. Its job stops only later, and must not use the realm until
   * then, because the name may already belong to a new realm.
   */
  boolean isDeleted() {
    return documents.find(realm(), subject.name()) == null;
  }

  MemoryAccount memory() {
    return messaging.budget().account(realm(), MemoryHolder.BRIDGES);
  }

  void lost(LossCause cause, long messages, String detail) {
    counts.failed(detail);
    realms.losses().count(subject, cause, messages);
  }

  /**
   * Publishes events, and waits until they are routed and, if they are durable, on disk.
   *
   * @return for each event, why it was refused, or null
   */
  List<@Nullable Uri> publish(int lane, List<IngressEvent> events) throws InterruptedException {
    BlockingQueue<List<@Nullable Uri>> answer = new ArrayBlockingQueue<>(1);
    router
        .client()
        .publish(realm(), () -> !isDeleted(), lane, events, SUBSCRIBER_PATIENCE, answer::add);
    return answer.take();
  }

  /** Records that a message of a trace crosses, and returns the context to pass on. */
  @Nullable TraceContext trace(Span.Kind kind, String destination, @Nullable TraceContext parent) {
    if (parent == null) {
      return null;
    }
    String operation = kind == Span.Kind.PRODUCER ? "send" : "process";
    Span span = messaging.tracer().begin(kind, operation + " " + destination, parent);
    span.with("messaging.system", "rabbitmq")
        .with("messaging.operation.name", operation)
        .with("messaging.destination.name", destination)
        .end(null);
    return span.next(parent);
  }
}
