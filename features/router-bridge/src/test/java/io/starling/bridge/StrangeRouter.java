package io.starling.bridge;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.testing.SocketAcceptor;
import io.starling.wamp.message.Goodbye;
import io.starling.wamp.message.Hello;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.message.Welcome;
import io.starling.wamp.serializer.Serializer;
import io.starling.wamp.serializer.Serializers;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** A router of somebody else's: it knows no custom options, and answers as a test wants. */
public final class StrangeRouter implements AutoCloseable {

  /** What it does with a message. */
  @FunctionalInterface
  public interface Manners {
    void take(Message message, Consumer<Message> answer);
  }

  private static final int MESSAGE = 0;
  private static final int LENGTH = 0xFFFFFF;
  private static final Map<String, Object> ROLES =
      Map.of("broker", Map.of(), "dealer", Map.of("features", Map.of("call_canceling", true)));

  private final SocketAcceptor acceptor;
  private final Map<String, Object> welcome =
      new HashMap<>(Map.of("authid", "plant", "roles", ROLES));
  private final Manners manners;

  public StrangeRouter(Manners manners) throws IOException {
    this(Map.of(), manners);
  }

  /**
   * Makes one.
   *
   * @param told further details of its WELCOME
   */
  StrangeRouter(Map<String, Object> told, Manners manners) throws IOException {
    welcome.putAll(told);
    this.manners = manners;
    acceptor =
        SocketAcceptor.onLoopback(0, client -> Thread.startVirtualThread(() -> serve(client)));
  }

  public String url() {
    return "rs://127.0.0.1:" + acceptor.port();
  }

  private void serve(Socket client) {
    try (client) {
      DataInputStream in = new DataInputStream(client.getInputStream());
      DataOutputStream out = new DataOutputStream(client.getOutputStream());
      Serializer serializer = new Serializers().of(SerializerFormat.MSGPACK);
      out.writeInt(in.readInt()); // Agrees to whatever is offered.
      while (true) {
        int head = in.readInt();
        byte[] frame = in.readNBytes(head & LENGTH);
        if (head >>> 24 == MESSAGE) {
          answer(
              serializer.read(Unpooled.wrappedBuffer(frame)),
              message -> send(message, serializer, out));
        }
      }
    } catch (IOException gone) {
      // The client has left.
    }
  }

  private void answer(Message message, Consumer<Message> answer) {
    switch (message) {
      case Hello _ -> answer.accept(new Welcome(7, welcome));
      case Goodbye _ -> answer.accept(new Goodbye(Map.of(), WampUris.GOODBYE_AND_OUT));
      default -> manners.take(message, answer);
    }
  }

  private static void send(Message message, Serializer serializer, DataOutputStream out) {
    ByteBuf frame = Unpooled.buffer();
    serializer.write(message, frame);
    try {
      out.writeInt(frame.readableBytes());
      frame.readBytes(out, frame.readableBytes());
    } catch (IOException gone) {
      // The next read tells.
    }
  }

  @Override
  public void close() throws IOException {
    acceptor.close();
  }
}
