package io.starling.contract.wire;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.impl.AMQCommand;
import com.rabbitmq.client.impl.AMQContentHeader;
import com.rabbitmq.client.impl.AMQImpl;
import com.rabbitmq.client.impl.Frame;
import com.rabbitmq.client.impl.LongStringHelper;
import com.rabbitmq.client.impl.Method;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The broker's end of one AMQP 0-9-1 connection. It confirms everything, and stores nothing. */
public final class AmqpBroker {

  private static final int FRAME_SIZE = 128 << 10;

  /** What a test does with the client's requests. */
  public interface Handler {

    /** Handles a message. The broker reads nothing until this method returns. */
    void published(String routingKey, byte[] body);

    void consuming(AmqpBroker connection);

    /** The consumer has acknowledged all deliveries up to a tag. The first tag is 1. */
    default void acknowledged(long tag) {}

    /** The consumer has rejected a delivery. */
    default void rejected() {}

    /** Returns the text with which a login is refused, or null to accept it. */
    String refusal(String credentials);

    /** Returns whether the user can publish and consume. */
    default boolean isPermitted() {
      return true;
    }

    /** Returns whether the queue exists. A message for a missing queue is returned. */
    default boolean hasQueue() {
      return true;
    }
  }

  private final Wire wire;
  private int consumerChannel;
  private long published;
  private long delivered;

  public AmqpBroker(Wire wire) {
    this.wire = wire;
  }

  public void serve(Handler handler) throws IOException {
    wire.read(8);
    var mechanisms = LongStringHelper.asLongString("PLAIN");
    var locales = LongStringHelper.asLongString("en_US");
    send(0, new AMQImpl.Connection.Start(0, 9, Map.of(), mechanisms, locales));
    while (true) {
      AMQCommand command = new AMQCommand();
      Frame frame;
      do {
        frame = Frame.readFrom(wire.in(), () -> Integer.MAX_VALUE);
      } while (frame.getType() == AMQP.FRAME_HEARTBEAT || !command.handleFrame(frame));
      Method answer = answer(frame.getChannel(), command, handler);
      if (answer != null) {
        send(frame.getChannel(), answer);
      }
      if (answer instanceof AMQImpl.Connection.OpenOk) {
        scheduleHeartbeat();
      }
      if (answer instanceof AMQImpl.Basic.ConsumeOk) {
        consumerChannel = frame.getChannel();
        handler.consuming(this);
      }
    }
  }

  /**
   * Like RabbitMQ, it sends heartbeats even while it does not read. Otherwise clients reconnect.
   */
  private void scheduleHeartbeat() {
    CompletableFuture.delayedExecutor(3, TimeUnit.SECONDS, Thread::startVirtualThread)
        .execute(
            () -> {
              try {
                send(new Frame(AMQP.FRAME_HEARTBEAT, 0));
                scheduleHeartbeat();
              } catch (IOException _) {
                // The connection is closed.
              }
            });
  }

  private Method answer(int channel, AMQCommand command, Handler handler) throws IOException {
    return switch (command.getMethod()) {
      case AMQImpl.Connection.StartOk login -> {
        String refusal = handler.refusal(login.getResponse().toString());
        yield refusal == null
            ? new AMQImpl.Connection.Tune(0, FRAME_SIZE, 0)
            : new AMQImpl.Connection.Close(AMQP.ACCESS_REFUSED, refusal, 0, 0);
      }
      case AMQImpl.Connection.Open _ -> new AMQImpl.Connection.OpenOk("");
      case AMQImpl.Connection.Close _ -> new AMQImpl.Connection.CloseOk();
      case AMQImpl.Channel.Open _ -> new AMQImpl.Channel.OpenOk(LongStringHelper.asLongString(""));
      case AMQImpl.Channel.Close _ -> new AMQImpl.Channel.CloseOk();
      case AMQImpl.Confirm.Select _ -> new AMQImpl.Confirm.SelectOk();
      case AMQImpl.Basic.Consume _, AMQImpl.Basic.Publish _ when !handler.isPermitted() ->
          new AMQImpl.Channel.Close(AMQP.ACCESS_REFUSED, "ACCESS_REFUSED", 0, 0);
      case AMQImpl.Basic.Consume _, AMQImpl.Queue.Declare _ when !handler.hasQueue() ->
          new AMQImpl.Channel.Close(AMQP.NOT_FOUND, "NOT_FOUND", 0, 0);
      case AMQImpl.Basic.Publish message when !handler.hasQueue() -> {
        String key = message.getRoutingKey();
        send(channel, new AMQImpl.Basic.Return(AMQP.NO_ROUTE, "NO_ROUTE", "", key));
        sendContent(channel, command.getContentHeader(), command.getContentBody());
        yield new AMQImpl.Basic.Ack(++published, false);
      }
      case AMQImpl.Queue.Declare queue -> new AMQImpl.Queue.DeclareOk(queue.getQueue(), 0, 0);
      case AMQImpl.Basic.Qos _ -> new AMQImpl.Basic.QosOk();
      case AMQImpl.Basic.Consume consume
          when consume.getArguments().containsKey("x-stream-offset") ->
          new AMQImpl.Channel.Close(AMQP.PRECONDITION_FAILED, "the queue is no stream", 60, 20);
      case AMQImpl.Basic.Consume _ -> new AMQImpl.Basic.ConsumeOk("consumer");
      case AMQImpl.Basic.Publish message -> {
        handler.published(message.getRoutingKey(), command.getContentBody());
        yield new AMQImpl.Basic.Ack(++published, false);
      }
      case AMQImpl.Basic.Ack ack -> {
        handler.acknowledged(ack.getDeliveryTag());
        yield null;
      }
      case AMQImpl.Basic.Reject _, AMQImpl.Basic.Nack _ -> {
        handler.rejected();
        yield null;
      }
      default -> null;
    };
  }

  /** Sends a message to the client's consumer. */
  public synchronized void deliver(byte[] body) throws IOException {
    send(consumerChannel, new AMQImpl.Basic.Deliver("consumer", ++delivered, false, "", "source"));
    sendContent(consumerChannel, new AMQP.BasicProperties(), body);
  }

  private void sendContent(int channel, AMQContentHeader header, byte[] body) throws IOException {
    send(header.toFrame(channel, body.length));
    for (int from = 0, step = FRAME_SIZE / 2; from < body.length; from += step) {
      Frame part = new Frame(AMQP.FRAME_BODY, channel);
      part.getOutputStream().write(body, from, Math.min(step, body.length - from));
      send(part);
    }
  }

  private void send(int channel, Method method) throws IOException {
    send(method.toFrame(channel));
  }

  private void send(Frame frame) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    frame.writeTo(new DataOutputStream(bytes));
    wire.write(bytes.toByteArray());
  }
}
