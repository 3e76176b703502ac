package io.starling.distribution.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

/** One MQTT 3.1.1 connection of a persistent session, whose messages are small numbers. */
public final class Device extends ChannelInboundHandlerAdapter {

  /** Stands for an empty payload, which clears a retained message. */
  static final int EMPTY = Integer.MIN_VALUE;

  private static final int CONNECT = 0x10;
  private static final int CONNACK = 0x20;
  private static final int PUBLISH = 0x30;
  private static final int PUBACK = 0x40;
  private static final int SUBSCRIBE = 0x82;
  private static final int SUBACK = 0x90;
  private static final int DISCONNECT = 0xE0;
  private static final int SESSION_EXPIRY = 0x11;
  private static final int WILL_DELAY = 0x18;

  /** A retained message at QoS 0 that the broker publishes if the connection is lost. */
  record Will(String topic, int value, int delaySeconds) {}

  private final IntConsumer receiver;
  final CompletableFuture<Void> firstAcknowledgement = new CompletableFuture<>();

  private final ByteBuf input = Unpooled.buffer();
  private final CompletableFuture<Integer> connected = new CompletableFuture<>();
  private final CompletableFuture<Integer> subscribed = new CompletableFuture<>();
  private final Channel channel;
  private int lastPacketId = 1;

  Device(Host host, String id, IntConsumer receiver) throws Exception {
    this(host.mqttPort(), id, Application.USER, receiver);
  }

  /** Connects to a port on loopback, and logs in without a password. */
  public Device(int port, String id, String user, IntConsumer receiver) throws Exception {
    this(port, id, user, null, receiver);
  }

  Device(int port, String id, String user, Will will, IntConsumer receiver) throws Exception {
    this.receiver = receiver;
    this.channel =
        new Bootstrap()
            .group(
                new MultiThreadIoEventLoopGroup(
                    1, Thread.ofVirtual().factory(), NioIoHandler.newFactory()))
            .channel(NioSocketChannel.class)
            .handler(this)
            .connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
            .sync()
            .channel();
    send(CONNECT, (will == null ? login(id) : login(id, will)).writeBytes(text(user)));
    expect(connected, 0);
  }

  private static ByteBuf login(String id) {
    byte[] versionFlagsAndKeepAlive = {4, (byte) 0x80, 0, 0};
    return text("MQTT").writeBytes(versionFlagsAndKeepAlive).writeBytes(text(id));
  }

  /** A will delay needs MQTT 5, so a device with a will can neither subscribe nor publish. */
  private static ByteBuf login(String id, Will will) {
    byte[] versionFlagsAndKeepAlive = {5, (byte) 0xA4, 0, 0};
    return text("MQTT")
        .writeBytes(versionFlagsAndKeepAlive)
        .writeBytes(onlyProperty(SESSION_EXPIRY, Integer.MAX_VALUE))
        .writeBytes(text(id))
        .writeBytes(onlyProperty(WILL_DELAY, will.delaySeconds()))
        .writeBytes(text(will.topic()))
        .writeBytes(text(Integer.toString(will.value())));
  }

  private static ByteBuf onlyProperty(int id, int value) {
    return Unpooled.buffer().writeByte(1 + Integer.BYTES).writeByte(id).writeInt(value);
  }

  public void subscribe(String topic) throws Exception {
    send(SUBSCRIBE, Unpooled.buffer().writeShort(1).writeBytes(text(topic)).writeByte(1));
    expect(subscribed, 1);
  }

  /** Publishes a message, and does not wait for its acknowledgement. */
  void publish(String topic, int qos, boolean retain, int value) {
    ByteBuf body = qos == 0 ? text(topic) : text(topic).writeShort(++lastPacketId);
    body.writeCharSequence(value == EMPTY ? "" : Integer.toString(value), UTF_8);
    send(PUBLISH | qos << 1 | (retain ? 1 : 0), body);
  }

  public void close() {
    channel
        .close()
        .addListener(_ -> channel.eventLoop().shutdownGracefully(0, 0, TimeUnit.SECONDS));
  }

  private static void expect(CompletableFuture<Integer> answer, int code) throws Exception {
    if (answer.get(1, TimeUnit.MINUTES) != code) {
      throw new IOException("the device was refused with the code " + answer.join());
    }
  }

  private static ByteBuf text(String text) {
    return Unpooled.buffer().writeShort(text.length()).writeBytes(text.getBytes(UTF_8));
  }

  /** All packets are so short that their length takes one byte. */
  private void send(int header, ByteBuf body) {
    channel.writeAndFlush(
        Unpooled.buffer().writeByte(header).writeByte(body.readableBytes()).writeBytes(body));
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object bytes) {
    input.writeBytes((ByteBuf) bytes);
    ((ByteBuf) bytes).release();
    while (input.isReadable(2) && input.isReadable(2 + input.getByte(input.readerIndex() + 1))) {
      int header = input.readByte();
      int type = header & 0xF0;
      ByteBuf body = input.readSlice(input.readByte());
      switch (type) {
        case CONNACK -> connected.complete((int) body.getByte(1));
        case SUBACK -> subscribed.complete((int) body.getByte(2));
        case PUBLISH -> {
          body.skipBytes(body.readShort());
          if ((header & 0x06) != 0) {
            send(PUBACK, Unpooled.buffer().writeShort(body.readShort()));
          }
          receiver.accept(body.isReadable() ? Integer.parseInt(body.toString(UTF_8)) : EMPTY);
        }
        case PUBACK -> firstAcknowledgement.complete(null);
        case DISCONNECT -> {}
        default -> throw new AssertionError("unexpected packet type " + type);
      }
    }
  }
}
