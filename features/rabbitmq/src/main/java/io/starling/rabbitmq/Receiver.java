package io.starling.rabbitmq;

import io.starling.kit.report.Evidence;
import io.starling.kit.rule.RuleContext;
import io.starling.kit.rule.RuleCounts;
import io.starling.kit.rule.RuleLosses;
import io.starling.rabbitmq.AmqpEvent.Delivered;
import io.starling.router.port.IngressEvent;
import io.starling.router.port.RefusalKind;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.retry.Backoff;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the messages of one queue as events, in order and in batches. A message is acknowledged
 * after its event is routed and, if its topic is durable, on disk. Slow subscribers therefore hold
 * the queue back.
 *
 * <p>A message that has to wait stays unacknowledged. It is never requeued, because a quorum queue
 * drops a message after 20 redeliveries. Every new connection redelivers it too, so a new
 * connection consumes nothing until the router has room for the message that it refused.
 *
 * <p>A message that cannot become an event could wait for days, so it becomes a dead letter. If
 * that fails, the entry consumes nothing until RabbitMQ accepts dead letters, or the cause is gone.
 */
final class Receiver extends Link {
  private static final Logger LOG = LoggerFactory.getLogger(Receiver.class);

  private static final long ROOM_CHECK_NANOS = Duration.ofMillis(200).toNanos();

  /** A delivery that is not settled yet. */
  private sealed interface Pending {
    Delivered delivery();

    /** It is published. The router says afterwards whether it was a duplicate. */
    record Converted(Delivered delivery, IngressEvent event, AtomicBoolean isDuplicate)
        implements Pending {}

    /** It carries one of the realm's own events back. */
    record Echo(Delivered delivery) implements Pending {}

    /** It cannot become an event. */
    record Unfit(Delivered delivery, String reason) implements Pending {}

    /** It has been copied to the dead-letter queue. */
    record Moved(Delivered delivery, String reason) implements Pending {}

    /** A stream has delivered it to an earlier connection. */
    record Processed(Delivered delivery) implements Pending {}
  }

  private final Rule.In entry;
  private final EventMaker maker;
  private final QueueProgress progress;
  private final ReadAhead readAhead;
  private final DeadLetterQueue deadLetters;

  /** Null unless the current connection reads a stream. */
  private @Nullable StreamReading stream;

  /** Whether the current connection copies unfit messages, because RabbitMQ may not keep them. */
  private boolean makesCopies;

  private volatile @Nullable Inbox latestInbox;
  private volatile @Nullable String refusal;
  private volatile int inFlight;
  private volatile long batchStart;

  Receiver(
      RuleContext rule, Broker broker, Rule.In entry, QueueProgress progress, ReadAhead readAhead) {
    super(rule, broker, "queue " + entry.queue());
    this.progress = progress;
    this.readAhead = readAhead;
    this.entry = entry;
    this.maker = new EventMaker(rule, entry);
    this.deadLetters = new DeadLetterQueue(broker, connectionName(), entry.queue());
  }

  @Override
  int inFlight() {
    return inFlight;
  }

  @Override
  Evidence evidence() {
    String reason = refusal;
    Evidence evidence = new Evidence().obstacle(reason == null ? null : RuleCounts.shorten(reason));
    if (inFlight > 0) {
      Duration age = Duration.ofNanos(System.nanoTime() - batchStart);
      evidence.waiting(age, "a slow disk or subscriber has blocked the queue's messages");
    }
    Inbox inbox = latestInbox;
    Duration wait = inbox == null ? null : inbox.budgetWait();
    if (wait != null) {
      evidence.waiting(
          wait, "the realm's share of limits.memory-budget has had no room for the next message");
    }
    return evidence;
  }

  @Override
  void serve() throws AmqpException, InterruptedException {
    try {
      if (entry.onFailure() == Rule.OnUnfit.MOVE && awaitsCopy()) {
        deadLetters.verify();
      }
      progress.setInvalidTopic(null);
      progress.setUnfitFor(null);
      connectAndConsume();
    } finally {
      deadLetters.disconnect();
    }
  }

  /** Returns whether a message whose copy has failed would be unfit again. */
  private boolean awaitsCopy() {
    Uri invalid = progress.invalidTopic();
    return invalid == null
        ? progress.hasUnfitMessage(entry.mapping())
        : rule.router().enforcesContract(rule.realm(), invalid);
  }

  private void connectAndConsume() throws AmqpException, InterruptedException {
    Inbox inbox = new Inbox(readAhead, rule.memory(), maker.keepsValues(), this::wake);
    latestInbox = inbox;
    try (AmqpChannel channel = broker.open(connectionName(), bodyMax(), inbox::add)) {
      try {
        boolean hasDeadLetters = declare(channel);
        makesCopies = !hasDeadLetters && entry.onFailure() == Rule.OnUnfit.MOVE;
        boolean isStream = !hasDeadLetters && channel.isStream(entry.queue());
        if (awaitRoom()) {
          consume(channel, inbox, isStream);
        }
      } finally {
        inbox.close(); // Closing the channel needs its reading thread.
        refusal = null;
        inFlight = 0;
      }
    }
  }

  /** Waits until the refused topic takes events again. Returns false if the entry stops first. */
  private boolean awaitRoom() throws InterruptedException {
    Uri topic = progress.refusedTopic();
    while (topic != null && !isStopping() && !rule.router().hasRoomFor(rule.realm(), topic)) {
      refusal = refusalOf(topic, WampUris.UNAVAILABLE) + "; see 'starling alarm list'";
      connected();
      park(ROOM_CHECK_NANOS);
    }
    refusal = null;
    return !isStopping();
  }

  private void consume(AmqpChannel channel, Inbox inbox, boolean isStream)
      throws AmqpException, InterruptedException {
    StreamPosition start = isStream ? progress.position() : null;
    channel.consume(entry.queue(), entry.prefetch(), start);
    stream = start == null ? null : new StreamReading(start, System.nanoTime(), this::truncated);
    connected();
    while (!isStopping()) {
      if (!takeBatch(channel, inbox)) {
        // A stream whose next message waits for memory is not silent.
        long patience =
            stream == null || !inbox.isEmpty()
                ? Long.MAX_VALUE
                : stream.nanosLeft(System.nanoTime());
        if (patience <= 0) {
          throw rewound("the stream does not contain the saved offset");
        }
        park(patience);
      }
    }
  }

  /** Moves to the stream's beginning, and returns the failure that makes the entry reconnect. */
  private AmqpException rewound(String reason) {
    progress.moveTo(StreamReading.FIRST);
    return new AmqpException(reason + ", so the rule reads the stream from the beginning", false);
  }

  private void truncated(long messages) {
    rule.lost(
        RabbitLosses.TRUNCATED,
        messages,
        "stream " + entry.queue() + " discarded messages before they were read");
  }

  private long bodyMax() {
    return Math.min(rule.messaging().messageSize(), rule.memory().itemLimit());
  }

  /**
   * Declares the queue with a dead-letter queue, so that RabbitMQ keeps what we reject. An existing
   * queue with other arguments only gets the bindings.
   *
   * @return whether the queue is as the rule declares it
   */
  private boolean declare(AmqpChannel channel) throws AmqpException {
    Rule.Declaration declaration = entry.declaration();
    if (declaration == null) {
      return false;
    }
    boolean isAsDeclared =
        channel.declareQueue(
            entry.queue(),
            Map.of(
                "x-queue-type",
                declaration.queueType(),
                "x-dead-letter-exchange",
                "",
                "x-dead-letter-routing-key",
                deadLetters.name()));
    if (isAsDeclared) {
      channel.declareQueue(deadLetters.name(), Map.of("x-queue-type", declaration.queueType()));
    } else {
      LOG.atWarn()
          .addKeyValue("rule", rule.subject().name())
          .addKeyValue("queue", entry.queue())
          .log(
              "the queue already exists with different arguments, so its type and dead-letter"
                  + " settings are left unchanged");
    }
    for (Rule.Binding binding : declaration.bindings()) {
      channel.bind(entry.queue(), binding.exchange(), binding.routingKey());
    }
    return isAsDeclared;
  }

  /** Handles the deliveries that have arrived, and returns whether there were any. */
  private boolean takeBatch(AmqpChannel channel, Inbox inbox)
      throws AmqpException, InterruptedException {
    List<Pending> batch = new ArrayList<>();
    List<AmqpEvent> arrived = inbox.take();
    for (AmqpEvent event : arrived) {
      if (event instanceof AmqpEvent.Closed(AmqpException cause)) {
        throw cause;
      }
      if (event instanceof Delivered delivery) {
        Pending pending = convert(delivery);
        // An offset moves in order, and an acknowledgement covers all earlier deliveries.
        if (pending instanceof Pending.Unfit && stream == null && !needsCopy(pending)) {
          settle(channel, pending);
        } else {
          batch.add(pending);
        }
      }
    }
    if (!batch.isEmpty()) {
      publish(channel, batch);
    }
    inbox.releaseTaken();
    return !arrived.isEmpty();
  }

  private Pending convert(Delivered delivery) throws AmqpException {
    AmqpMessage message = delivery.message();
    Long offset = offsetOf(delivery);
    if (stream != null && offset != null && !stream.isNew(offset)) {
      if (stream.isOfAnotherStream(positionAfter(offset, delivery))) {
        throw rewound("the stream has a different message at the saved offset");
      }
      return new Pending.Processed(delivery);
    }
    if (isOversized(delivery)) {
      return new Pending.Unfit(
          delivery, "its body has " + delivery.size() + " bytes, and the limit is " + bodyMax());
    }
    if (message.isEcho(rule.mark())) {
      return new Pending.Echo(delivery);
    }
    try {
      AtomicBoolean isDuplicate = new AtomicBoolean();
      IngressEvent event = maker.event(message, () -> isDuplicate.set(true));
      return new Pending.Converted(
          delivery, makesCopies ? event.waitingIfInvalid() : event, isDuplicate);
    } catch (RuntimeException unfit) {
      return new Pending.Unfit(delivery, String.valueOf(unfit.getMessage()));
    }
  }

  private static boolean isOversized(Delivered delivery) {
    return delivery.size() > delivery.message().body().length;
  }

  /** A stream keeps its messages, and the body of an oversized message was not read. */
  private boolean needsCopy(Pending pending) {
    return pending instanceof Pending.Unfit
        && makesCopies
        && stream == null
        && !isOversized(pending.delivery());
  }

  /** The body of an oversized message was not kept, so that message has no checksum. */
  private static StreamPosition.After positionAfter(long offset, Delivered delivery) {
    AmqpMessage message = delivery.message();
    String id = String.valueOf(message.properties().get(AmqpMessage.MESSAGE_ID));
    return isOversized(delivery)
        ? new StreamPosition.After(offset)
        : new StreamPosition.After(offset, AmqpMessage.checksum("", id, message.body()));
  }

  /** Returns null unless the queue is a stream. Any producer can set the header. */
  private @Nullable Long offsetOf(Delivered delivery) {
    return stream != null
            && delivery.message().headers().get(AmqpMessage.STREAM_OFFSET) instanceof Long offset
        ? offset
        : null;
  }

  private void publish(AmqpChannel channel, List<Pending> batch)
      throws AmqpException, InterruptedException {
    Backoff.@Nullable Retries retries = null;
    List<Pending> rest = batch;
    batchStart = System.nanoTime();
    while (!rest.isEmpty() && !isOutOfTime()) {
      inFlight = rest.size();
      // The messages after a copy wait for it, or its failure would repeat them.
      int beforeCopy = (int) rest.stream().takeWhile(it -> !needsCopy(it)).count();
      List<Pending> part = rest.subList(0, Math.min(beforeCopy + 1, rest.size()));
      rest = rest.subList(publishOnce(channel, part), rest.size());
      batchStart = progress.refusedTopic() == null ? System.nanoTime() : batchStart;
      if (progress.refusedTopic() != null) {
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
      if (pending instanceof Pending.Converted converted) {
        events.add(converted.event());
      }
    }
    var errors = rule.publish(entry.queue().hashCode(), events).iterator();
    progress.setRefusedTopic(null);
    int settled = 0;
    long lastToAcknowledge = 0;
    for (Pending pending : batch) {
      Pending outcome = pending;
      if (pending instanceof Pending.Converted converted) {
        Uri topic = converted.event().topic();
        Uri error = errors.next();
        if (WampUris.INVALID_ARGUMENT.equals(error)) {
          String reason = "it violates the contract of " + topic;
          Pending.Unfit invalid = new Pending.Unfit(pending.delivery(), reason);
          if (makesCopies) { // The router has not tried the rest of the batch.
            acknowledge(channel, lastToAcknowledge);
            moveToDeadLetters(channel, invalid, topic);
            return settled + 1;
          }
          outcome = invalid;
        } else if (error != null && !RefusalKind.of(error).isTransient()) {
          outcome = new Pending.Unfit(pending.delivery(), refusalOf(topic, error));
        } else if (error != null) {
          refusal = refusalOf(topic, error) + "; see 'starling alarm list'";
          progress.setRefusedTopic(topic);
          break;
        }
      }
      if (outcome instanceof Pending.Unfit unfit && needsCopy(unfit)) {
        acknowledge(channel, lastToAcknowledge);
        lastToAcknowledge = 0;
        moveToDeadLetters(channel, unfit, null);
      } else if (settle(channel, outcome)) {
        lastToAcknowledge = pending.delivery().tag();
      }
      settled++;
    }
    acknowledge(channel, lastToAcknowledge);
    return settled;
  }

  private static void acknowledge(AmqpChannel channel, long upToTag) throws AmqpException {
    if (upToTag > 0) {
      channel.acknowledge(upToTag);
    }
  }

  /** {@code violated} is the topic whose contract the message violates, if that is the cause. */
  private void moveToDeadLetters(AmqpChannel channel, Pending.Unfit unfit, @Nullable Uri violated)
      throws AmqpException, InterruptedException {
    progress.setInvalidTopic(violated);
    progress.setUnfitFor(entry.mapping());
    deadLetters.add(unfit.delivery().message(), unfit.reason());
    progress.setInvalidTopic(null);
    progress.setUnfitFor(null);
    settle(channel, new Pending.Moved(unfit.delivery(), unfit.reason()));
    channel.acknowledge(unfit.delivery().tag());
  }

  private static String refusalOf(Uri topic, Uri error) {
    return "the router refuses publications to " + topic + " with " + error;
  }

  /** Counts a delivery that needs no further attempt, and returns whether to acknowledge it. */
  private boolean settle(AmqpChannel channel, Pending outcome) throws AmqpException {
    Long offset = offsetOf(outcome.delivery());
    boolean isRejected = outcome instanceof Pending.Unfit && stream == null; // Streams cannot.
    if (isRejected) {
      channel.reject(outcome.delivery().tag());
    }
    switch (outcome) {
      case Pending.Processed _ -> {
        return true;
      }
      case Pending.Echo _ -> rule.counts().skip(RuleLosses.ECHO, 1);
      case Pending.Converted it when it.isDuplicate().get() ->
          rule.counts().skip(RabbitLosses.DUPLICATE, 1);
      case Pending.Converted _ -> rule.counts().countReceived();
      case Pending.Unfit(var _, String reason) ->
          rule.lost(
              RabbitLosses.REJECTED,
              1,
              "a message of queue " + entry.queue() + " was rejected: " + reason);
      case Pending.Moved(var _, String reason) ->
          rule.lost(
              RabbitLosses.REJECTED,
              1,
              "a message was moved to the queue " + deadLetters.name() + ": " + reason);
    }
    if (offset != null) {
      progress.moveTo(positionAfter(offset, outcome.delivery()));
    }
    return !isRejected;
  }
}
