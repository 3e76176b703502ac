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

/** One MQTT 3.1.1 connection of a persistent session, which gets small numbers at QoS 1. */
public final class Device extends ChannelInboundHandlerAdapter {

  private static final int CONNECT = 0x10;
  private static final int CONNACK = 0x20;
  private static final int PUBLISH = 0x30;
  private static final int PUBACK = 0x40;
  private static final int SUBSCRIBE = 0x82;
  private static final int SUBACK = 0x90;

  private final IntConsumer receiver;
  private final ByteBuf input = Unpooled.buffer();
  private final CompletableFuture<Integer> connected = new CompletableFuture<>();
  private final CompletableFuture<Integer> subscribed = new CompletableFuture<>();
  private final Channel channel;

  Device(Host host, String id, IntConsumer receiver) throws Exception {
    this(host.mqttPort(), id, Application.USER, receiver);
  }

  /** Connects to a port on loopback, and logs in without a password. */
  public Device(int port, String id, String user, IntConsumer receiver) throws Exception {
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
    byte[] versionFlagsAndKeepAlive = {4, (byte) 0x80, 0, 0};
    send(
        CONNECT,
        text("MQTT")
            .writeBytes(versionFlagsAndKeepAlive)
            .writeBytes(text(id))
            .writeBytes(text(user)));
    expect(connected, 0);
  }

  public void subscribe(String topic) throws Exception {
    send(SUBSCRIBE, Unpooled.buffer().writeShort(1).writeBytes(text(topic)).writeByte(1));
    expect(subscribed, 1);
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
      int type = input.readByte() & 0xF0;
      ByteBuf body = input.readSlice(input.readByte());
      switch (type) {
        case CONNACK -> connected.complete((int) body.getByte(1));
        case SUBACK -> subscribed.complete((int) body.getByte(2));
        case PUBLISH -> {
          send(PUBACK, Unpooled.buffer().writeShort(body.skipBytes(body.readShort()).readShort()));
          receiver.accept(Integer.parseInt(body.toString(UTF_8)));
        }
        default -> throw new AssertionError("unexpected packet type " + type);
      }
    }
  }
}
