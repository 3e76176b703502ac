package io.starling.client.transport;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameEncoder;
import io.netty.handler.timeout.IdleStateEvent;
import io.starling.wamp.message.Goodbye;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.serializer.Serializers;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** WebSockets, octet by octet (RFC 6455). */
class WebSocketChannelTest {

  private static final String GOODBYE = "[6,{},\"wamp.close.close_realm\"]";

  private final RecordingListener listener = new RecordingListener();
  private EmbeddedChannel channel = new EmbeddedChannel();
  private boolean offersCompression;

  @AfterEach
  void finish() {
    channel.finishAndReleaseAll();
  }

  private void connect(SerializerFormat... formats) {
    connect(OptionalInt.empty(), formats);
  }

  private void connect(OptionalInt relayBytesMax, SerializerFormat... formats) {
    channel = new EmbeddedChannel();
    WebSocketChannel.addTo(
        channel.pipeline(),
        new ConnectorSettings(
            Endpoint.of(URI.create("ws://router:8080/ws")),
            null,
            null,
            List.of(formats),
            1 << 10,
            1 << 20,
            Duration.ofSeconds(1),
            Duration.ZERO,
            Duration.ZERO,
            offersCompression,
            relayBytesMax),
        listener);
    channel.pipeline().fireChannelActive();
  }

  private ByteBuf sent() {
    return written(channel);
  }

  private static ByteBuf written(EmbeddedChannel channel) {
    ByteBuf all = Unpooled.buffer();
    for (ByteBuf out = channel.readOutbound(); out != null; out = channel.readOutbound()) {
      all.writeBytes(out);
      out.release();
    }
    return all;
  }

  /** Answers the upgrade with this subprotocol. */
  private String upgrade(String subprotocol) throws Exception {
    String request = sent().toString(US_ASCII);
    Matcher key =
        Pattern.compile("sec-websocket-key: (\\S+)", Pattern.CASE_INSENSITIVE).matcher(request);
    assertThat(key.find()).isTrue();
    byte[] digest =
        MessageDigest.getInstance("SHA-1")
            .digest((key.group(1) + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11").getBytes(US_ASCII));
    String response =
        """
        HTTP/1.1 101 Switching Protocols\r
        Upgrade: websocket\r
        Connection: Upgrade\r
        Sec-WebSocket-Accept: %s\r
        Sec-WebSocket-Protocol: %s\r
        \r
        """
            .formatted(Base64.getEncoder().encodeToString(digest), subprotocol);
    channel.writeInbound(Unpooled.copiedBuffer(response, US_ASCII));
    return request;
  }

  private void receive(int head, String payload) {
    ByteBuf frame = Unpooled.buffer().writeByte(head);
    byte[] bytes = payload.getBytes(StandardCharsets.UTF_8);
    if (bytes.length < 126) {
      frame.writeByte(bytes.length);
    } else {
      frame.writeByte(126).writeShort(bytes.length);
    }
    channel.writeInbound(frame.writeBytes(bytes));
  }

  /** The payload of the next frame that was sent, unmasked. */
  private static String payload(ByteBuf sent, int head) {
    assertThat(sent.readUnsignedByte()).isEqualTo((short) head);
    int length = sent.readUnsignedByte() & 0x7F;
    byte[] mask = new byte[4];
    sent.readBytes(mask);
    byte[] bytes = new byte[length];
    sent.readBytes(bytes);
    for (int i = 0; i < length; i++) {
      bytes[i] ^= mask[i % 4];
    }
    return new String(bytes, StandardCharsets.UTF_8);
  }

  @Test
  void theUpgradeOffersTheFormatsInOrder() throws Exception {
    connect(SerializerFormat.CBOR, SerializerFormat.JSON);
    String request = upgrade("wamp.2.json");

    assertThat(request)
        .startsWith("GET /ws HTTP/1.1\r\n")
        .containsIgnoringCase("sec-websocket-protocol: wamp.2.cbor,wamp.2.json\r\n")
        .containsIgnoringCase("host: router:8080\r\n");
    assertThat(listener.heard).containsExactly("opened json");
  }

  @ParameterizedTest
  @ValueSource(strings = {"wamp.2.msgpack", "chat"})
  void aSubprotocolThatWasNotOfferedIsRefused(String subprotocol) throws Exception {
    connect(SerializerFormat.CBOR, SerializerFormat.JSON);
    upgrade(subprotocol);

    assertThat(listener.heard).containsExactly("closed");
    assertThat(listener.cause).hasMessageContaining(subprotocol);
  }

  @Test
  void anInvalidAnswerToTheOfferOfCompressionNamesTheRemedy() throws Exception {
    offersCompression = true;
    connect(SerializerFormat.JSON);

    upgrade("wamp.2.json\r\nSec-WebSocket-Extensions: permessage-deflate");

    assertThat(listener.heard).containsExactly("closed");
    assertThat(listener.cause).hasMessageEndingWith("turn compression off for this router");
  }

  @Test
  void jsonTravelsAsTextInOneOrSeveralFrames() throws Exception {
    connect(SerializerFormat.JSON);
    upgrade("wamp.2.json");

    receive(0x81, GOODBYE);
    receive(0x01, GOODBYE.substring(0, 5));
    receive(0x89, "ping");
    receive(0x80, GOODBYE.substring(5));
    assertThat(listener.messages)
        .hasSize(2)
        .containsOnly(new Goodbye(Map.of(), WampUris.CLOSE_REALM));
    assertThat(payload(sent(), 0x8A)).isEqualTo("ping");

    listener.transport.send(new Goodbye(Map.of(), WampUris.CLOSE_REALM));
    listener.transport.flush();
    assertThat(payload(sent(), 0x81)).isEqualTo(GOODBYE);
  }

  @Test
  void otherFormatsTravelAsBinary() throws Exception {
    connect(SerializerFormat.MSGPACK);
    upgrade("wamp.2.msgpack");

    listener.transport.send(new Goodbye(Map.of(), WampUris.CLOSE_REALM));
    listener.transport.flush();

    assertThat(payload(sent(), 0x82)).contains("wamp.close.close_realm");
  }

  private static Goodbye goodbye(int textLength) {
    return new Goodbye(Map.of("message", "x".repeat(textLength)), WampUris.CLOSE_REALM);
  }

  private static ByteBuf packed(Goodbye message) {
    ByteBuf out = Unpooled.buffer();
    new Serializers().of(SerializerFormat.MSGPACK).write(message, out);
    return out;
  }

  @Test
  void nettyDecodesSentFramesOfAllHeaderSizes() throws Exception {
    connect(SerializerFormat.MSGPACK);
    upgrade("wamp.2.msgpack");
    List<Goodbye> messages =
        IntStream.concat(IntStream.range(70, 110), IntStream.range(65_490, 65_510))
            .mapToObj(WebSocketChannelTest::goodbye)
            .toList();

    for (Goodbye message : messages) {
      listener.transport.send(message);
      listener.transport.send(listener.transport.encode(message));
    }
    listener.transport.flush();

    EmbeddedChannel router = new EmbeddedChannel(new WebSocket13FrameDecoder(true, false, 1 << 20));
    router.writeInbound(sent());
    for (int i = 0; i < 2 * messages.size(); i++) {
      BinaryWebSocketFrame frame = router.readInbound();
      assertThat(frame.content()).isEqualTo(packed(messages.get(i / 2)));
      frame.release();
    }
    assertThat(router.finish()).isFalse();
  }

  @Test
  void aMessageThatCannotBeEncodedLeavesItsNeighborsIntact() throws Exception {
    connect(SerializerFormat.JSON);
    upgrade("wamp.2.json");
    Goodbye good = new Goodbye(Map.of(), WampUris.CLOSE_REALM);
    Goodbye bad = new Goodbye(Map.of("message", new Object()), WampUris.CLOSE_REALM);

    listener.transport.send(good);
    assertThatRuntimeException().isThrownBy(() -> listener.transport.send(bad));
    assertThatRuntimeException().isThrownBy(() -> listener.transport.encode(bad));
    listener.transport.send(good);
    listener.transport.flush();

    ByteBuf sent = sent();
    assertThat(List.of(payload(sent, 0x81), payload(sent, 0x81))).containsOnly(GOODBYE);
    assertThat(sent.isReadable()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 50, 200, 10_000})
  void binaryMessagesKeepTheirOrderHoweverReadsSplitThem(int readBytes) throws Exception {
    connect(SerializerFormat.MSGPACK);
    upgrade("wamp.2.msgpack");
    ByteBuf fragmented = packed(goodbye(2));
    EmbeddedChannel router = new EmbeddedChannel(new WebSocket13FrameEncoder(false));
    router.writeOutbound(
        new BinaryWebSocketFrame(packed(goodbye(1))),
        new BinaryWebSocketFrame(packed(goodbye(300))),
        new BinaryWebSocketFrame(false, 0, fragmented.readRetainedSlice(5)),
        new PingWebSocketFrame(),
        new ContinuationWebSocketFrame(true, 0, fragmented),
        new BinaryWebSocketFrame(packed(goodbye(3))));

    for (ByteBuf stream = written(router); stream.isReadable(); ) {
      channel.writeInbound(stream.readBytes(Math.min(readBytes, stream.readableBytes())));
    }

    assertThat(listener.messages).containsExactly(goodbye(1), goodbye(300), goodbye(2), goodbye(3));
    assertThat(payload(sent(), 0x8A)).isEmpty();
  }

  /** Each start is followed by a message of 40 bytes. */
  @ParameterizedTest
  @CsvSource({
    "masked, 82a800000000",
    "length not in its shortest form, 827e0028",
    "compressed without an agreement, c228",
    "inside a fragmented message, 020100 8900 8228",
    "after the close frame, 8800 8228"
  })
  void anInvalidBinaryFrameIsNotDelivered(String fault, String start) throws Exception {
    connect(SerializerFormat.MSGPACK);
    upgrade("wamp.2.msgpack");
    ByteBuf message = packed(goodbye(5));
    assertThat(message.readableBytes()).isEqualTo(40);

    byte[] head = HexFormat.of().parseHex(start.replace(" ", ""));
    channel.writeInbound(Unpooled.buffer().writeBytes(head).writeBytes(message));

    assertThat(listener.messages).as(fault).isEmpty();
    assertThat(channel.isOpen()).as(fault).isFalse();
  }

  @Test
  void aBinaryFrameOverTheLimitEndsTheConnection() throws Exception {
    connect(SerializerFormat.MSGPACK);
    upgrade("wamp.2.msgpack");
    ByteBuf message = packed(goodbye(1 << 10));

    channel.writeInbound(
        Unpooled.buffer()
            .writeShort(0x827E)
            .writeShort(message.readableBytes())
            .writeBytes(message));

    assertThat(listener.messages).isEmpty();
    assertThat(channel.isOpen()).isFalse();
  }

  @Test
  void aMessageOfTheWrongKindEndsTheConnection() throws Exception {
    connect(SerializerFormat.JSON);
    upgrade("wamp.2.json");

    receive(0x82, GOODBYE);
    assertThat(listener.messages).isEmpty();
    channel.close();

    assertThat(listener.cause).hasMessageContaining("binary");
  }

  @Test
  void aMessageOverTheLimitEndsTheConnection() throws Exception {
    connect(SerializerFormat.JSON);
    upgrade("wamp.2.json");

    receive(0x01, " ".repeat(600));
    receive(0x80, " ".repeat(600));
    channel.close();

    assertThat(listener.messages).isEmpty();
    assertThat(listener.heard).endsWith("closed");
    assertThat(listener.cause).isNotNull();
  }

  @Test
  void theRoutersCloseEndsTheConnection() throws Exception {
    connect(SerializerFormat.JSON);
    upgrade("wamp.2.json");

    receive(0x88, "");

    assertThat(channel.isOpen()).isFalse();
    assertThat(listener.heard).endsWith("closed");
  }

  @Test
  void silenceIsPingedAndSecondSilenceIsTheEnd() throws Exception {
    connect(SerializerFormat.JSON);
    upgrade("wamp.2.json");
    sent();

    channel.pipeline().fireUserEventTriggered(IdleStateEvent.FIRST_READER_IDLE_STATE_EVENT);
    assertThat(sent().getUnsignedByte(0)).isEqualTo((short) 0x89);
    channel.pipeline().fireUserEventTriggered(IdleStateEvent.READER_IDLE_STATE_EVENT);
    channel.close();

    assertThat(listener.cause).hasMessageContaining("silent");
  }

  @Test
  void aRelayPutsPingsBetweenTheFragmentsOfALargeMessage() throws Exception {
    connect(OptionalInt.of(1 << 20), SerializerFormat.JSON);
    upgrade("wamp.2.json");
    sent();
    Transport transport = channel.pipeline().get(WebSocketChannel.class);

    transport.send(new Goodbye(Map.of("message", "x".repeat(70_000)), WampUris.CLOSE_REALM));
    transport.flush();

    List<Integer> heads = new ArrayList<>();
    for (ByteBuf frames = sent(); frames.isReadable(); ) {
      heads.add((int) frames.readUnsignedByte());
      int length = frames.readUnsignedByte() & 0x7F;
      frames.skipBytes((length == 126 ? frames.readUnsignedShort() : length) + 4);
    }
    assertThat(heads).containsExactly(0x01, 0x89, 0x00, 0x89, 0x80);
  }

  @Test
  void anAnswerThatIsNoUpgradeIsTold() {
    connect(SerializerFormat.JSON);
    sent();

    channel.writeInbound(
        Unpooled.copiedBuffer("HTTP/1.1 404 Not Found\r\ncontent-length: 0\r\n\r\n", US_ASCII));

    assertThat(listener.heard).containsExactly("closed");
    assertThat(listener.cause).hasMessageContaining("404");
  }
}
