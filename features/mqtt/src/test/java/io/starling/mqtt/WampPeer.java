package io.starling.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.router.RouterLoop;
import io.starling.router.port.CloseCause;
import io.starling.router.port.Link;
import io.starling.router.port.Origin;
import io.starling.router.port.SendResult;
import io.starling.router.port.SharedFrames;
import io.starling.router.session.Connection;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Serializer;
import io.starling.wamp.serializer.Serializers;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A WAMP client of a {@link TestBroker}, which gets each message as it looks in JSON. */
final class WampPeer implements Link {

  private final Serializer json = new Serializers().of(SerializerFormat.JSON);
  private final List<String> messages = new ArrayList<>();
  private final TestBroker broker;
  private final Connection connection;

  WampPeer(TestBroker broker, RouterLoop router, Origin origin) {
    this.broker = broker;
    this.connection = router.connect(this, origin, broker.now());
    send("[1,'realm1',{'roles':{'publisher':{},'subscriber':{},'caller':{},'callee':{}}}]")
        .received();
  }

  /** Sends a message, with single quotes for double ones. */
  WampPeer send(String text) {
    broker.receive(connection, json.read(Unpooled.copiedBuffer(text.replace('\'', '"'), UTF_8)));
    return this;
  }

  @Override
  public SendResult send(Message message, @Nullable SharedFrames frames) {
    ByteBuf out = Unpooled.buffer();
    json.write(message, out);
    messages.add(out.toString(UTF_8).replace('"', '\''));
    return SendResult.SENT;
  }

  /** Takes the messages that have arrived, with single quotes for double ones. */
  List<String> received() {
    List<String> all = List.copyOf(messages);
    messages.clear();
    return all;
  }

  @Override
  public long queuedBytes() {
    return 0;
  }

  @Override
  public void pauseReading() {}

  @Override
  public void resumeReading() {}

  @Override
  public void close(CloseCause cause) {
    messages.add("closed: " + cause);
  }
}
