package io.starling.kafka.call;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.documents.expression.ExpressionException;
import io.starling.kafka.in.RecordReader;
import io.starling.kafka.link.Connection;
import io.starling.kafka.link.Traffic;
import io.starling.kafka.link.Traffic.Count;
import io.starling.kafka.out.RecordMaker;
import io.starling.kafka.rule.CallRule;
import io.starling.kafka.rule.CallRule.Reply;
import io.starling.kit.report.Evidence;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.Reservation;
import io.starling.router.port.ServiceCall;
import io.starling.router.port.Services;
import io.starling.router.port.ValueMemory;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/**
 * Sends one rule's calls to Kafka, and matches the replies by correlation id.
 *
 * <pre>
 *   call -> open, by its id -> request ... reply -> its id -> the open call
 * </pre>
 *
 * <p>A call ends with its first reply or its timeout. Later replies are only counted.
 *
 * <p>Threads: any thread may call; one internal thread sends requests, and another reads replies.
 */
final class Exchange implements Services.Service, AutoCloseable {

  private static final Uri FAILED = Uri.of("starling.error.kafka_failed");

  /** A call that waits for its reply. The future yields the action that responds to it. */
  private record Open(ServiceCall call, CompletableFuture<Runnable> answer) {}

  private final CallRule rule;
  private final Connection connection;
  private final Traffic traffic;
  private final RecordMaker requests;
  private final RecordReader contents;
  private final PayloadReader payloads = new PayloadReader(Serializers.NESTING_LIMIT);

  /** The correlation id prefix of this instance, needed because every node sees all replies. */
  private final String own = UUID.randomUUID() + "-";

  private final AtomicLong called = new AtomicLong();
  private final Map<String, Open> open = new ConcurrentHashMap<>();
  private final ThreadPoolExecutor sending;
  private final Replies replies;

  Exchange(CallRule rule, Connection connection, Traffic traffic, String node) {
    this.rule = rule;
    this.connection = connection;
    this.traffic = traffic;
    this.requests = new RecordMaker(node, connection.tracer(), connection.budget());
    Reply reply = rule.reply();
    this.contents =
        new RecordReader(
            reply.content(),
            reply.error() == null ? List.of(reply.id()) : List.of(reply.id(), reply.error()),
            node);
    this.sending =
        new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofVirtual().name("kafka-call-" + rule.document()).factory());
    this.replies = new Replies(rule.document(), connection, reply.topic(), this::replied);
  }

  String document() {
    return rule.document();
  }

  void addTo(Evidence evidence) {
    evidence.partner(replies.contact()).items(open());
  }

  long open() {
    return open.size();
  }

  // --------------------------------------------------------------------------- requests

  @Override
  public void handle(ServiceCall call) {
    if (open.size() >= rule.openMax()) {
      traffic.add(Count.REFUSED, 1);
      call.error(WampUris.UNAVAILABLE, "too many calls are waiting for replies from Kafka");
      return;
    }
    String id = own + called.incrementAndGet();
    CompletableFuture<Runnable> answer = new CompletableFuture<>();
    open.put(id, new Open(call, answer));
    CompletableFuture<Void> _ =
        answer.thenAccept(
            given -> {
              open.remove(id);
              given.run();
            });
    Runnable request = () -> ask(id);
    try {
      sending.execute(request);
    } finally { // Time out even if a closing rule rejects the request.
      answer.completeOnTimeout(
          () -> timedOut(call, request), rule.timeout().toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  private void timedOut(ServiceCall call, Runnable request) {
    sending.remove(request); // The queue does not move until Kafka is reached.
    traffic.failed(Count.CALL_TIMEOUTS, call.procedure() + ": no reply in time");
    call.error(WampUris.TIMEOUT, "no reply from Kafka within " + rule.timeout().toMillis() + " ms");
  }

  private void ask(String id) {
    try {
      replies.awaitStart();
      Open waiting = open.get(id);
      if (waiting == null) {
        return; // The call has already ended.
      }
      ServiceCall call = waiting.call;
      ProducerRecord<byte[], byte[]> request =
          requests.make(
              rule.request(),
              "call",
              facts(id, call),
              Payload.of(call.args(), call.kwargs()),
              System.currentTimeMillis());
      request.headers().add(Reply.ID, id.getBytes(UTF_8));
      request.headers().add(Reply.TOPIC, rule.reply().topic().getBytes(UTF_8));
      String topic = request.topic();
      CompletableFuture<?> _ =
          connection
              .send(requests.traced(request, call.trace()), rule.timeout())
              .whenComplete((_, failure) -> sent(id, topic, failure));
      traffic.add(Count.CALLS, 1);
    } catch (ValueMemory.Refusal full) {
      failed(id, full.error(), full.text());
    } catch (ExpressionException | IllegalArgumentException unsound) {
      failed(id, WampUris.INVALID_ARGUMENT, String.valueOf(unsound.getMessage()));
    } catch (KafkaException | IllegalStateException unusable) {
      failed(id, FAILED, connection.withoutPassword(String.valueOf(unusable.getMessage())));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void sent(String id, String topic, @Nullable Throwable failure) {
    if (failure == null) {
      traffic.refusedTopics().remove(topic);
      return;
    }
    String reason = connection.describe(failure);
    if (failure instanceof AuthorizationException
        || failure.getCause() instanceof UnknownTopicOrPartitionException) {
      traffic.refusedTopics().add(topic, reason);
    }
    failed(id, FAILED, reason);
  }

  private static Map<String, @Nullable Object> facts(String id, ServiceCall call) {
    Map<String, @Nullable Object> facts = new HashMap<>();
    facts.put("id", id);
    facts.put("realm", call.realm().text());
    facts.put("procedure", call.procedure().text());
    facts.put("args", call.args());
    facts.put("kwargs", call.kwargs());
    facts.put("caller", call.session());
    facts.put("caller_authid", call.principal().authid());
    return facts;
  }

  private void failed(String id, Uri error, String reason) {
    traffic.failed(Count.SEND_ERRORS, reason);
    Open waiting = open.get(id);
    if (waiting != null) {
      waiting.answer.complete(() -> waiting.call.error(error, reason));
    }
  }

  // ---------------------------------------------------------------------------- replies

  private void replied(ConsumerRecord<byte[], byte[]> reply) {
    try (Reservation memory =
        connection.budget().account(rule.realm(), MemoryHolder.BRIDGES).open()) {
      Map<String, ?> context = contents.context(reply, memory);
      String id = String.valueOf(rule.reply().id().valueIn(context));
      if (id.startsWith(own)) {
        answer(id, reply, context, memory);
      }
    } catch (RuntimeException unreadable) {
      traffic.failed(Count.UNREADABLE, String.valueOf(unreadable.getMessage()));
    }
  }

  @SuppressWarnings("NullAway") // Decoded values may be null, which their type cannot say.
  private void answer(
      String id, ConsumerRecord<byte[], byte[]> reply, Map<String, ?> context, Reservation memory) {
    Open waiting = open.get(id);
    if (waiting == null) {
      traffic.add(Count.LATE_REPLIES, 1);
      return;
    }
    Runnable answer;
    try {
      Payload payload = contents.payload(reply, context, memory);
      List<@Nullable Object> args = payloads.args(payload, memory);
      Map<String, @Nullable Object> kwargs = payloads.kwargs(payload, memory);
      Uri error = error(context);
      answer =
          error == null
              ? () -> waiting.call.result(args, kwargs)
              : () -> waiting.call.error(error, args, kwargs);
    } catch (RuntimeException unreadable) {
      String reason = "the reply cannot be read: " + unreadable.getMessage();
      traffic.failed(Count.UNREADABLE, reason);
      answer = () -> waiting.call.error(FAILED, reason);
    }
    if (!waiting.answer.complete(answer)) {
      traffic.add(Count.LATE_REPLIES, 1);
    }
  }

  /** Returns a reply's error URI, or null if the reply is a result. */
  private @Nullable Uri error(Map<String, ?> context) {
    try {
      Object named = rule.reply().error() == null ? null : rule.reply().error().valueIn(context);
      return named == null || named.equals("") ? null : Uri.of(named.toString());
    } catch (ExpressionException absent) {
      if (absent.isMissing()) {
        return null;
      }
      throw absent;
    }
  }

  @Override
  public void close() {
    sending.shutdownNow();
    replies.close();
    for (Open waiting : List.copyOf(open.values())) {
      waiting.answer.complete(
          () ->
              waiting.call.error(
                  WampUris.UNAVAILABLE, "the Kafka rule for this procedure has stopped"));
    }
  }
}
