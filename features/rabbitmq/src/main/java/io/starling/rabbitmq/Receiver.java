package io.starling.rabbitmq;

import io.starling.rabbitmq.AmqpEvent.Delivered;
import io.starling.router.port.IngressEvent;
import io.starling.router.port.Reservation;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.retry.Backoff;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the messages of one queue as events, in order and in batches. A message is acknowledged
 * after its event is routed and, if its topic is durable, on disk.
 *
 * <p>A message that has to wait stays unacknowledged. It is never requeued, because a quorum queue
 * drops a message after 20 redeliveries.
 */
final class Receiver extends Link {

  /** Accounts for the properties and headers of a message. */
  private static final int OVERHEAD_BYTES = 512;

  private static final long STALL_NANOS = Duration.ofSeconds(30).toNanos();

  /** A delivery with its event. An echo of our own message has none. */
  private record Pending(long tag, @Nullable IngressEvent event) {}

  /** The deliveries of one connection. Its reading thread waits while they fill the buffer. */
  private final class Inbox {
    final Queue<AmqpEvent> events = new ConcurrentLinkedQueue<>();
    final Semaphore room = new Semaphore(rule.buffer());
    volatile boolean isClosed;

    void add(AmqpEvent event) {
      if (event instanceof Delivered delivery && !isClosed) {
        room.acquireUninterruptibly(weight(delivery));
      }
      if (!isClosed) {
        events.add(event);
        wake();
      }
    }

    void close() {
      isClosed = true;
      room.release(rule.buffer() - room.availablePermits());
    }
  }

  private final Broker broker;
  private final Rule.In entry;
  private final EventMaker maker;
  private volatile @Nullable String refusal;
  private volatile int inFlight;
  private volatile long batchStart;

  Receiver(RuleContext rule, Broker broker, Rule.In entry) {
    super(rule, "queue " + entry.queue());
    this.broker = broker;
    this.entry = entry;
    this.maker = new EventMaker(rule, entry);
  }

  @Override
  int inFlight() {
    return inFlight;
  }

  @Override
  @Nullable String blockage() {
    return refusal == null && inFlight > 0 && System.nanoTime() - batchStart > STALL_NANOS
        ? "its events have waited for a disk or a subscriber for 30 seconds"
        : refusal;
  }

  @Override
  void serve() throws AmqpException, InterruptedException {
    Inbox inbox = new Inbox();
    try (AmqpChannel channel = broker.open(connectionName(), bodyMax(), inbox::add)) {
      try {
        declare(channel);
        channel.consume(entry.queue(), entry.prefetch());
        connected();
        while (!isStopping()) {
          if (!takeBatch(channel, inbox)) {
            park(Long.MAX_VALUE);
          }
        }
      } finally {
        inbox.close(); // Closing the channel needs its reading thread.
        refusal = null;
        inFlight = 0;
      }
    }
  }

  private long bodyMax() {
    return Math.min(rule.node().messageSize(), rule.memory().itemLimit());
  }

  private int weight(Delivered delivery) {
    return Math.min(delivery.message().body().length + OVERHEAD_BYTES, rule.buffer());
  }

  /** Declares the queue with a dead-letter queue, so that RabbitMQ keeps what we reject. */
  private void declare(AmqpChannel channel) throws AmqpException {
    Rule.Declaration declaration = entry.declaration();
    if (declaration == null) {
      return;
    }
    String deadLetters = entry.queue() + ".dead";
    channel.declareQueue(deadLetters, Map.of("x-queue-type", declaration.queueType()));
    channel.declareQueue(
        entry.queue(),
        Map.of(
            "x-queue-type",
            declaration.queueType(),
            "x-dead-letter-exchange",
            "",
            "x-dead-letter-routing-key",
            deadLetters));
    for (Rule.Binding binding : declaration.bindings()) {
      channel.bind(entry.queue(), binding.exchange(), binding.routingKey());
    }
  }

  /** Handles the deliveries that have arrived, and returns whether there were any. */
  private boolean takeBatch(AmqpChannel channel, Inbox inbox)
      throws AmqpException, InterruptedException {
    List<Pending> batch = new ArrayList<>();
    int weight = 0;
    for (AmqpEvent event = inbox.events.poll(); event != null; event = inbox.events.poll()) {
      if (event instanceof AmqpEvent.Closed(AmqpException cause)) {
        throw cause;
      }
      if (event instanceof Delivered delivery) {
        weight += weight(delivery);
        convert(channel, delivery, batch);
      }
    }
    if (!batch.isEmpty()) {
      try (Reservation memory = rule.memory().open()) {
        memory.resize(weight);
        publish(channel, batch);
      }
    }
    inbox.room.release(weight);
    return weight > 0;
  }

  private void convert(AmqpChannel channel, Delivered delivery, List<Pending> batch)
      throws AmqpException {
    AmqpMessage message = delivery.message();
    if (rule.mark().isIn(message.headers().get(AmqpMessage.VIA))) {
      batch.add(new Pending(delivery.tag(), null));
    } else if (delivery.size() > message.body().length) {
      reject(
          channel,
          delivery.tag(),
          "its body has " + delivery.size() + " bytes, and the limit is " + bodyMax());
    } else {
      try {
        batch.add(new Pending(delivery.tag(), maker.event(message)));
      } catch (RuntimeException unfit) {
        reject(channel, delivery.tag(), String.valueOf(unfit.getMessage()));
      }
    }
  }

  private void publish(AmqpChannel channel, List<Pending> batch)
      throws AmqpException, InterruptedException {
    Backoff.@Nullable Retries retries = null;
    List<Pending> rest = batch;
    batchStart = System.nanoTime();
    while (!rest.isEmpty() && !isOutOfTime()) {
      inFlight = rest.size();
      rest = rest.subList(publishOnce(channel, rest), rest.size());
      if (!rest.isEmpty()) {
        retries = retries == null ? BACKOFF.start(new Random()) : retries;
        park(retries.next().toNanos());
      }
    }
    inFlight = 0;
    refusal = null;
  }

  /** Publishes and acknowledges as many as the router takes, and returns their number. */
  private int publishOnce(AmqpChannel channel, List<Pending> batch)
      throws AmqpException, InterruptedException {
    List<IngressEvent> events = new ArrayList<>();
    for (Pending pending : batch) {
      if (pending.event() != null) {
        events.add(pending.event());
      }
    }
    var errors = rule.publish(entry.queue().hashCode(), events).iterator();
    int settled = 0;
    long lastPublished = 0;
    for (Pending pending : batch) {
      IngressEvent event = pending.event();
      Uri error = event == null ? null : errors.next();
      if (event == null || error == null) {
        lastPublished = pending.tag();
        rule.counts().received.add(event == null ? 0 : 1);
      } else if (error.equals(WampUris.INVALID_URI) || error.equals(WampUris.INTERNAL_ERROR)) {
        reject(channel, pending.tag(), "the router refuses " + event.topic() + " with " + error);
      } else {
        refusal = "the router refuses " + event.topic() + " with " + error + "; see the alarms";
        break;
      }
      settled++;
    }
    if (lastPublished > 0) {
      channel.acknowledge(lastPublished);
    }
    return settled;
  }

  private void reject(AmqpChannel channel, long tag, String reason) throws AmqpException {
    channel.reject(tag);
    rule.lost(
        RabbitLosses.REJECTED,
        1,
        "a message of queue " + entry.queue() + " was rejected: " + reason);
  }
}
