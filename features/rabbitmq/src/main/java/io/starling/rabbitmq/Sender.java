package io.starling.rabbitmq;

import io.starling.kit.outbox.Outbox;
import io.starling.kit.outbox.Outbox.Entry;
import io.starling.kit.outbox.Pacing;
import io.starling.kit.report.Contact;
import io.starling.kit.report.Evidence;
import io.starling.kit.rule.OutgoingEvents;
import io.starling.kit.rule.OutgoingEvents.Item;
import io.starling.kit.rule.RuleContext;
import io.starling.kit.rule.RuleCounts;
import io.starling.router.history.api.Place;
import io.starling.wamp.retry.Backoff;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends the {@link Outbox} of one entry to an exchange, in order, until RabbitMQ has confirmed
 * each.
 *
 * <p>Many messages are in flight at once. After a failure the window shrinks to one message, and
 * grows by one with each confirm. A message for which RabbitMQ closes the channel is therefore soon
 * alone in flight, which identifies it.
 *
 * <p>If one of an exchange's queues refuses a message, the others keep it, and every retry gives
 * them a duplicate. After a refusal, the window therefore stays at one message for a while, and the
 * pauses between retries grow longer than after other failures.
 */
final class Sender extends Link {

  private static final Pacing PACING = new Pacing(1, 1, Duration.ofSeconds(30));

  /** How many confirms must follow a refusal before the window grows again. */
  private static final int CONFIRMS_AFTER_NACK = 1000;

  private static final Backoff NACK_BACKOFF =
      Backoff.doubling(Duration.ofSeconds(1), Duration.ofMinutes(5));

  private record Sent(Entry<Item> item, AmqpMessage message, boolean isReturned) {}

  private final Rule.Out entry;
  private final MessageMaker maker;
  private final OutgoingEvents events;
  private final Outbox<Item, Place> outbox;

  /** RabbitMQ accepts the connection even if it then refuses or returns every message. */
  private final Contact deliveries = Contact.onDemand(System::nanoTime);

  private final NavigableMap<Long, Sent> unconfirmed = new TreeMap<>();
  private long lastTag;
  private volatile @Nullable String blockedByBroker;

  /** Creates a sender, which begins to read events at once. */
  Sender(RuleContext rule, Broker broker, Rule.Out entry, Map<String, String> checkpoint) {
    this(rule, broker, entry, wake -> OutgoingEvents.open(rule, entry, checkpoint, PACING, wake));
  }

  private Sender(
      RuleContext rule, Broker broker, Rule.Out entry, Function<Runnable, OutgoingEvents> opener) {
    super(rule, broker, "topic " + entry.topic());
    this.entry = entry;
    this.maker = new MessageMaker(rule, entry);
    this.events = opener.apply(this::wake);
    this.outbox = events.outbox();
  }

  OutgoingEvents events() {
    return events;
  }

  /** Returns a sender that continues from the position of a durable entry that has ended. */
  Sender successor() {
    return new Sender(rule, broker, entry, events::successor);
  }

  @Override
  void stop() {
    events.stop();
    super.stop();
  }

  @Override
  void finish() {
    events.close();
  }

  @Override
  int inFlight() {
    return outbox.inFlight();
  }

  @Override
  Evidence evidence() {
    Evidence evidence = new Evidence().connecting(!events.isReading());
    String blockage = blockage();
    return blockage == null
        ? evidence.partner(deliveries)
        : evidence.obstacle(RuleCounts.shorten(blockage));
  }

  private @Nullable String blockage() {
    Outbox.Blocker<Item> first = outbox.blocker();
    String alarm = blockedByBroker;
    if (alarm != null) {
      return "RabbitMQ is blocking publishers: " + broker.withoutSecrets(alarm);
    }
    if (first != null) {
      return first.problem();
    }
    return outbox.isSilent()
        ? "RabbitMQ has confirmed nothing for 30 seconds"
        : events.readProblem();
  }

  @Override
  void serve() throws AmqpException, InterruptedException {
    Queue<AmqpEvent> answers = new ConcurrentLinkedQueue<>();
    lastTag = 0;
    try (AmqpChannel channel =
        broker.open(connectionName(), Long.MAX_VALUE, it -> add(answers, it))) {
      if (entry.exchangeType() != null) {
        channel.declareExchange(entry.exchange(), entry.exchangeType());
      }
      channel.beginPublishing(entry.exchange());
      connected();
      sendAll(channel, answers);
    } catch (AmqpException e) {
      takeAnswers(answers);
      if (!e.isInvalidRequest() || unconfirmed.size() != 1) {
        if (!unconfirmed.isEmpty()) {
          deliveries.requestFailed(reasonOf(e));
        }
        throw e;
      }
      failed(unconfirmed.pollFirstEntry().getValue().item(), broker.withoutSecrets(e.reason()));
    } finally {
      outbox.rewind();
      unconfirmed.clear();
      blockedByBroker = null;
    }
  }

  /** Runs on the connection's thread. The sender's thread can be stuck in a write. */
  private void add(Queue<AmqpEvent> answers, AmqpEvent event) {
    if (event instanceof AmqpEvent.Blocked blocked) {
      blockedByBroker = blocked.reason();
    } else {
      answers.add(event);
      wake();
    }
  }

  private void sendAll(AmqpChannel channel, Queue<AmqpEvent> answers)
      throws AmqpException, InterruptedException {
    while (!isOutOfTime()) {
      AmqpException closed = takeAnswers(answers);
      if (closed != null) {
        throw closed;
      }
      if (isStopping()
          && unconfirmed.isEmpty()
          && (!outbox.hasQueued() || outbox.blocker() != null)) {
        return;
      }
      Duration pause = outbox.pause();
      Entry<Item> next = outbox.next();
      if (next != null) {
        send(channel, next);
      } else if (answers.isEmpty()) {
        channel.flush();
        park(pause.isPositive() ? pause.toNanos() : Long.MAX_VALUE);
      }
    }
  }

  private void send(AmqpChannel channel, Entry<Item> item)
      throws AmqpException, InterruptedException {
    AmqpMessage message;
    try {
      message = maker.message(item.message().event(), item.message().unixMillis());
    } catch (RuntimeException unfit) {
      failed(item, String.valueOf(unfit.getMessage()));
      return;
    }
    outbox.send(item);
    unconfirmed.put(++lastTag, new Sent(item, message, false));
    channel.publish(message);
  }

  // ---------------------------------------------------------------------------------- answers

  /** Handles what RabbitMQ has sent, and returns why it has closed the channel, or null. */
  private @Nullable AmqpException takeAnswers(Queue<AmqpEvent> answers)
      throws InterruptedException {
    for (AmqpEvent event = answers.poll(); event != null; event = answers.poll()) {
      switch (event) {
        case AmqpEvent.Confirmed confirm -> confirmed(confirm);
        case AmqpEvent.Returned(AmqpMessage message) -> returned(message);
        case AmqpEvent.Closed(AmqpException cause) -> {
          return cause;
        }
        case AmqpEvent.Blocked _, AmqpEvent.Announced _, AmqpEvent.Delivered _ -> {}
      }
    }
    return null;
  }

  private void returned(AmqpMessage message) {
    for (Map.Entry<Long, Sent> each : unconfirmed.entrySet()) {
      Sent sent = each.getValue();
      if (!sent.isReturned() && sent.message().isReturnedAs(message)) {
        each.setValue(new Sent(sent.item(), sent.message(), true));
        return;
      }
    }
    throw new IllegalStateException("RabbitMQ has returned a message that is not in flight");
  }

  private void confirmed(AmqpEvent.Confirmed confirm) throws InterruptedException {
    NavigableMap<Long, Sent> answered =
        unconfirmed.subMap(confirm.isMultiple() ? 0 : confirm.tag(), true, confirm.tag(), true);
    while (!answered.isEmpty()) {
      Sent sent = answered.pollFirstEntry().getValue();
      if (!confirm.isAccepted()) {
        refused(sent.item());
      } else if (sent.isReturned()) {
        String reason =
            String.format(
                Locale.ROOT,
                "no queue is bound to exchange '%s' for routing key '%s'",
                entry.exchange(),
                sent.message().routingKey());
        deliveries.requestFailed(RuleCounts.shorten(reason));
        failed(sent.item(), reason);
      } else {
        deliveries.succeeded();
        events.confirmed(sent.item());
      }
    }
  }

  // --------------------------------------------------------------------------------- failures

  private void refused(Entry<Item> item) throws InterruptedException {
    String reason = "RabbitMQ has not accepted the message; a queue may be full or unavailable";
    if (entry.onNack() == Rule.OnNack.FAIL) {
      failed(item, reason);
      return;
    }
    rule.counts().countResent();
    outbox.delayGrowth(CONFIRMS_AFTER_NACK);
    if (entry.exchange().isEmpty()) { // It routes to one queue, so a retry duplicates nothing.
      events.retry(item, reason, BACKOFF);
    } else {
      String duplicates =
          ". Each retry sends a duplicate to the exchange's other queues; see the rule's on_nack"
              + " setting";
      events.retry(item, reason + duplicates, NACK_BACKOFF);
    }
  }

  /** Handles an event that cannot be converted, or that RabbitMQ refuses or cannot route. */
  private void failed(Entry<Item> item, String reason) throws InterruptedException {
    try {
      events.fail(item, reason, BACKOFF, Runnable::run).get();
    } catch (ExecutionException bug) {
      throw new IllegalStateException(bug);
    }
  }
}
