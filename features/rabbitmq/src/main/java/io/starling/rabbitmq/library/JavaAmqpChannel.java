package io.starling.rabbitmq.library;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.ShutdownSignalException;
import io.starling.rabbitmq.AmqpChannel;
import io.starling.rabbitmq.AmqpEvent;
import io.starling.rabbitmq.AmqpException;
import io.starling.rabbitmq.AmqpMessage;
import io.starling.rabbitmq.StreamPosition;
import java.io.EOFException;
import java.io.IOException;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A channel of RabbitMQ's Java client. */
final class JavaAmqpChannel implements AmqpChannel {

  private static final int CLOSE_MILLIS = 500;

  @FunctionalInterface
  private interface Request {
    void send() throws IOException;
  }

  @FunctionalInterface
  private interface Trial {
    void send(Channel channel) throws IOException;
  }

  private final Connection connection;
  private final Channel channel;
  private final Frames frames;
  private final Consumer<AmqpEvent> events;

  JavaAmqpChannel(Connection connection, Frames frames, Consumer<AmqpEvent> events)
      throws AmqpException {
    this.connection = connection;
    this.frames = frames;
    this.events = events;
    try {
      this.channel = connection.createChannel();
    } catch (IOException | ShutdownSignalException e) {
      connection.abort(CLOSE_MILLIS);
      throw failure(e);
    }
    channel.addShutdownListener(cause -> events.accept(new AmqpEvent.Closed(failure(cause))));
  }

  @Override
  public void declareExchange(String name, String type) throws AmqpException {
    send(() -> channel.exchangeDeclare(name, type, true));
  }

  @Override
  public boolean declareQueue(String name, Map<String, Object> arguments) throws AmqpException {
    return accepts(trial -> trial.queueDeclare(name, true, false, false, arguments));
  }

  /** AMQP cannot ask for a queue's type, but only a stream accepts a consumer with an offset. */
  @Override
  public boolean isStream(String queue) throws AmqpException {
    Map<String, Object> atEnd = Map.of(AmqpMessage.STREAM_OFFSET, "next");
    return accepts(
        trial -> {
          trial.basicQos(1);
          trial.basicConsume(queue, false, atEnd, new DefaultConsumer(trial));
        });
  }

  /**
   * Tries a request on a channel of its own, because RabbitMQ closes it if the request is invalid.
   */
  private boolean accepts(Trial request) throws AmqpException {
    try {
      Channel trial = connection.createChannel();
      request.send(trial);
      trial.abort();
      return true;
    } catch (IOException | ShutdownSignalException e) {
      AmqpException failure = failure(e);
      if (failure.isInvalidRequest()) {
        return false;
      }
      throw failure;
    }
  }

  @Override
  public void bind(String queue, String exchange, String routingKey) throws AmqpException {
    send(() -> channel.queueBind(queue, exchange, routingKey));
  }

  @Override
  public void beginPublishing(String exchange) throws AmqpException {
    connection.addBlockedListener(
        reason -> events.accept(new AmqpEvent.Blocked(reason)),
        () -> events.accept(new AmqpEvent.Blocked(null)));
    channel.addConfirmListener(
        (tag, multiple) -> events.accept(new AmqpEvent.Confirmed(tag, multiple, true)),
        (tag, multiple) -> events.accept(new AmqpEvent.Confirmed(tag, multiple, false)));
    channel.addReturnListener(
        it ->
            events.accept(
                new AmqpEvent.Returned(
                    AmqpValues.message(
                        it.getExchange(), it.getRoutingKey(), it.getProperties(), it.getBody()))));
    send(channel::confirmSelect);
    if (!exchange.isEmpty()) {
      send(() -> channel.exchangeDeclarePassive(exchange));
    }
  }

  @Override
  public void publish(AmqpMessage it) throws AmqpException {
    frames.startBuffering();
    send(
        () ->
            channel.basicPublish(
                it.exchange(), it.routingKey(), true, AmqpValues.properties(it), it.body()));
  }

  @Override
  public void flush() throws AmqpException {
    send(frames::stopBuffering);
  }

  @Override
  public void consume(String queue, int prefetch, @Nullable StreamPosition start)
      throws AmqpException {
    AmqpException cancelled = new AmqpException("the queue was deleted or is unavailable", false);
    send(() -> channel.basicQos(prefetch));
    frames.announceTo(events);
    send(
        () ->
            channel.basicConsume(
                queue,
                false,
                arguments(start),
                (_, it) ->
                    events.accept(
                        new AmqpEvent.Delivered(
                            it.getEnvelope().getDeliveryTag(),
                            AmqpValues.message(
                                it.getEnvelope().getExchange(),
                                it.getEnvelope().getRoutingKey(),
                                it.getProperties(),
                                it.getBody()),
                            frames.latestSize())),
                (String _) -> events.accept(new AmqpEvent.Closed(cancelled))));
  }

  private static Map<String, Object> arguments(@Nullable StreamPosition start) {
    return switch (start) {
      case null -> Map.of();
      case StreamPosition.After(long offset, var _) -> Map.of(AmqpMessage.STREAM_OFFSET, offset);
      case StreamPosition.Since(Instant time) -> Map.of(AmqpMessage.STREAM_OFFSET, Date.from(time));
    };
  }

  @Override
  public void acknowledge(long tag) throws AmqpException {
    send(() -> channel.basicAck(tag, true));
  }

  @Override
  public void reject(long tag) throws AmqpException {
    send(() -> channel.basicReject(tag, false));
  }

  @Override
  public void close() {
    try {
      frames.stopBuffering();
    } catch (IOException _) {
      // Unconfirmed messages are sent again on the next connection.
    }
    connection.abort(CLOSE_MILLIS);
  }

  private static void send(Request request) throws AmqpException {
    try {
      request.send();
    } catch (IllegalArgumentException unencodable) {
      throw new AmqpException(String.valueOf(unencodable.getMessage()), true);
    } catch (IOException | ShutdownSignalException e) {
      throw failure(e);
    }
  }

  /** Finds the broker's own words in a chain of causes. */
  static AmqpException failure(Throwable failure) {
    if (failure instanceof ShutdownSignalException signal) {
      if (signal.getReason() instanceof AMQP.Channel.Close close) {
        boolean isInvalid = close.getReplyCode() == AMQP.PRECONDITION_FAILED;
        return new AmqpException(close.getReplyText(), isInvalid);
      }
      if (signal.getReason() instanceof AMQP.Connection.Close close) {
        return new AmqpException(close.getReplyText(), false);
      }
    }
    if (failure.getCause() != null) {
      return failure(failure.getCause());
    }
    String fallback = failure instanceof EOFException ? "the connection was closed" : "no answer";
    return new AmqpException(failure.getMessage() == null ? fallback : failure.getMessage(), false);
  }
}
