package io.starling.rabbitmq;

import io.starling.kit.rule.RuleCounts;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Copies messages to {@code QUEUE.dead}, for a queue that may have no dead-letter exchange.
 * RabbitMQ would drop such a message if we rejected it, and also if it stayed unacknowledged for
 * too many deliveries.
 *
 * <p>The copies use their own connection, because the consuming connection stops reading while its
 * buffer is full, and would not see a confirm.
 *
 * <p>Threads: confined to the entry's thread.
 */
final class DeadLetterQueue {

  private static final long CONFIRM_SECONDS = 60;
  private static final String REASON = "x-starling-reason";

  /** No queue has an empty name, so this message only tests the permission to publish. */
  private static final AmqpMessage PROBE = new AmqpMessage("", "", Map.of(), Map.of(), new byte[0]);

  private final Broker broker;
  private final String connectionName;
  private final String name;
  private BlockingQueue<AmqpEvent> answers = new LinkedBlockingQueue<>();
  private @Nullable AmqpChannel channel;

  /** The copy that RabbitMQ has not accepted; null if there is none. */
  private @Nullable AmqpMessage unconfirmed;

  DeadLetterQueue(Broker broker, String connectionName, String queue) {
    this.broker = broker;
    this.connectionName = connectionName + ", dead letters";
    this.name = queue + ".dead";
  }

  String name() {
    return name;
  }

  /** Returns when RabbitMQ has stored a copy of the message. */
  void add(AmqpMessage message, String reason) throws AmqpException, InterruptedException {
    unconfirmed = copy(message, reason);
    verify();
  }

  /** Throws unless RabbitMQ accepts dead letters. It repeats the copy that has failed, if any. */
  void verify() throws AmqpException, InterruptedException {
    try {
      send(unconfirmed == null ? PROBE : unconfirmed);
      unconfirmed = null;
    } catch (AmqpException e) {
      disconnect();
      throw new AmqpException(
          "a message cannot be published. Correct the cause, or set on_failure: reject to leave it"
              + " to the queue's dead-letter exchange. It cannot be moved to the queue "
              + name
              + ": "
              + e.reason()
              + (unconfirmed == null ? "" : ". The cause is: " + unconfirmed.headers().get(REASON)),
          false);
    }
  }

  void disconnect() {
    if (channel != null) {
      channel.close();
      channel = null;
    }
  }

  private AmqpMessage copy(AmqpMessage message, String reason) {
    Map<String, Object> properties = new HashMap<>(message.properties());
    properties.remove("expiration");
    properties.remove("user_id"); // RabbitMQ accepts only our own login here.
    properties.put("delivery_mode", 2L);
    Map<String, @Nullable Object> headers = new LinkedHashMap<>(message.headers());
    headers.remove("CC"); // It would route the copy to further queues.
    headers.put(REASON, RuleCounts.shorten(reason));
    headers.put("x-starling-exchange", message.exchange());
    headers.put("x-starling-routing-key", message.routingKey());
    return new AmqpMessage("", name, properties, headers, message.body());
  }

  private void send(AmqpMessage message) throws AmqpException, InterruptedException {
    AmqpChannel open = connect();
    open.publish(message);
    open.flush();
    while (true) {
      switch (answers.poll(CONFIRM_SECONDS, TimeUnit.SECONDS)) {
        case AmqpEvent.Confirmed it when it.isAccepted() -> {
          return;
        }
        case AmqpEvent.Confirmed _ ->
            throw new AmqpException("the queue refused the message", false);
        case AmqpEvent.Returned _ when !message.routingKey().isEmpty() ->
            throw new AmqpException("the queue was deleted", false);
        case AmqpEvent.Closed(AmqpException cause) -> throw cause;
        case null -> throw new AmqpException("RabbitMQ did not confirm the message", false);
        case AmqpEvent.Returned _,
            AmqpEvent.Blocked _,
            AmqpEvent.Announced _,
            AmqpEvent.Delivered _ -> {}
      }
    }
  }

  private AmqpChannel connect() throws AmqpException {
    AmqpChannel open = channel;
    if (open == null) {
      answers = new LinkedBlockingQueue<>();
      open = broker.open(connectionName, 0, answers::add);
      channel = open;
      open.declareQueue(name, Map.of("x-queue-type", "quorum"));
      open.beginPublishing("");
    }
    return open;
  }
}
