package io.starling.mqtt;

import static io.starling.mqtt.Wire.ALIAS;
import static io.starling.mqtt.Wire.ALIAS_MAXIMUM;
import static io.starling.mqtt.Wire.CLEAN;
import static io.starling.mqtt.Wire.CONTENT_TYPE;
import static io.starling.mqtt.Wire.CORRELATION;
import static io.starling.mqtt.Wire.DUP;
import static io.starling.mqtt.Wire.EXPIRY;
import static io.starling.mqtt.Wire.NO_LOCAL;
import static io.starling.mqtt.Wire.PACKET_SIZE;
import static io.starling.mqtt.Wire.PASSWORD;
import static io.starling.mqtt.Wire.PAYLOAD_FORMAT;
import static io.starling.mqtt.Wire.RECEIVE_MAXIMUM;
import static io.starling.mqtt.Wire.RESPONSE_TOPIC;
import static io.starling.mqtt.Wire.RETAIN;
import static io.starling.mqtt.Wire.SESSION_EXPIRY;
import static io.starling.mqtt.Wire.SUBSCRIPTION_ID;
import static io.starling.mqtt.Wire.USER;
import static io.starling.mqtt.Wire.USER_PROPERTY;
import static io.starling.mqtt.Wire.WILL;
import static io.starling.mqtt.Wire.WILL_RETAIN;
import static io.starling.mqtt.Wire.bytes;
import static io.starling.mqtt.Wire.hex;
import static io.starling.mqtt.Wire.packet;
import static io.starling.mqtt.Wire.sized;
import static io.starling.mqtt.Wire.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.testing.FullTier;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

@FullTier
class MalformedPacketTest {

  private static final String MALFORMED = "DISCONNECT 0x81";
  private static final String PROTOCOL_ERROR = "DISCONNECT 0x82";

  /** An overlong form, a surrogate, a truncated sequence, and U+0000. */
  private static final List<byte[]> BAD_STRINGS =
      List.of(hex("0002 c080"), hex("0003 eda080"), hex("0001 c3"), hex("0001 00"));

  @AutoClose private final TestBroker broker = new TestBroker();

  private void refuses(int level, String answer, Function<TestClient, byte[]> packet) {
    TestClient client = broker.client(level);
    client.send(packet.apply(client)).expectClosed(answer);
  }

  private void refusesConnect(int level, int code, Function<TestClient, byte[]> packet) {
    TestClient client = broker.open(level);
    client.send(packet.apply(client)).expectClosed("CONNACK 0x" + Integer.toHexString(code));
  }

  @BothVersions
  @Must(
      v3 = "1.5.3-1 1.5.3-2 3.1.3-4 3.1.3-10 3.1.3-11 3.3.2-1 3.8.3-1 3.10.3-1 4.7.3-2 4.8.0-1",
      v5 =
          "1.5.4-1 1.5.4-2 3.1.3-4 3.1.3-11 3.1.3-12 3.3.2-1 3.8.3-1 3.10.3-1 4.7.3-2 4.13.1-1"
              + " 4.13.2-1 3.14.2-1 3.14.4-2")
  void stringsMustBeValidUtf8WithoutNull(int level) {
    for (byte[] bad : BAD_STRINGS) {
      refusesConnect(level, 0x81, c -> c.connectPacket(CLEAN, c.properties(), bad));
      refusesConnect(level, 0x81, c -> c.connectPacket(USER, c.properties(), "id", bad));
      refusesConnect(
          level, 0x81, c -> c.connectPacket(WILL, c.properties(), "id", c.properties(), bad, ""));
      refuses(level, MALFORMED, c -> packet(0x30, bad, c.properties()));
      refuses(level, MALFORMED, c -> packet(0x82, (short) 1, c.properties(), bad, 0));
      refuses(level, MALFORMED, c -> packet(0xA2, (short) 1, c.properties(), bad));
    }
  }

  @Test
  @Must(v5 = "1.5.7-1 3.3.2-13 3.3.2-19")
  void stringPropertiesMustBeValidUtf8() {
    for (byte[] bad : BAD_STRINGS) {
      refuses(5, MALFORMED, _ -> packet(0x30, "t", sized(USER_PROPERTY, bad, "v")));
      refuses(5, MALFORMED, _ -> packet(0x30, "t", sized(USER_PROPERTY, "n", bad)));
      refuses(5, MALFORMED, _ -> packet(0x30, "t", sized(RESPONSE_TOPIC, bad)));
      refuses(5, MALFORMED, _ -> packet(0x30, "t", sized(CONTENT_TYPE, bad)));
    }
  }

  @Test
  @Must(v5 = "1.5.5-1 2.2.2-1")
  void lengthsMustBePresentAndMinimal() {
    refuses(5, MALFORMED, _ -> hex("c0 8000"));
    refuses(5, MALFORMED, _ -> hex("30 ffffffff7f"));
    refuses(5, MALFORMED, _ -> packet(0x30, "t", hex("8000")));
    refuses(5, MALFORMED, _ -> packet(0x30, "t"));
    refuses(5, MALFORMED, _ -> packet(0x30, "t", 1, EXPIRY, 5L));
    refuses(5, MALFORMED, _ -> packet(0x30, "t", 9, EXPIRY, 5L));
  }

  @BothVersions
  @Must(
      v3 = "2.2.2-1 2.2.2-2 3.6.1-1 3.8.1-1 3.10.1-1 3.14.1-1",
      v5 = "2.1.3-1 3.6.1-1 3.8.1-1 3.10.1-1 3.14.1-1 3.15.1-1")
  void reservedFlagsAreChecked(int level) {
    for (int first : new int[] {0x41, 0x52, 0x60, 0x63, 0x78, 0x80, 0x8A, 0xA0, 0xC1, 0xE1, 0xF1}) {
      refuses(level, MALFORMED, _ -> packet(first, (short) 1));
    }
  }

  @BothVersions
  @Must(v5 = "4.12.0-7")
  void serverPacketsAndAuthAreRefused(int level) {
    for (int first : new int[] {0x00, 0x20, 0x90, 0xB0, 0xD0, 0xF0}) {
      refuses(level, PROTOCOL_ERROR, _ -> packet(first));
    }
  }

  @BothVersions
  @Must(v3 = "2.3.1-1", v5 = "2.2.1-3")
  void packetIdentifierMustNotBeZero(int level) {
    refuses(level, PROTOCOL_ERROR, c -> c.publishPacket("t", 2, 0, bytes()));
    refuses(level, PROTOCOL_ERROR, c -> packet(0x82, (short) 0, c.properties(), "t", 0));
    refuses(level, PROTOCOL_ERROR, c -> packet(0xA2, (short) 0, c.properties(), "t"));
  }

  @BothVersions
  @Must(
      v3 =
          "3.1.2-3 3.1.2-9 3.1.2-11 3.1.2-13 3.1.2-14 3.1.2-15 3.1.2-18 3.1.2-19 3.1.2-20 3.1.2-21"
              + " 3.1.3-1 3.1.3-3 3.1.4-1 3.2.2-6",
      v5 =
          "3.1.2-3 3.1.2-9 3.1.2-11 3.1.2-12 3.1.2-13 3.1.2-16 3.1.2-17 3.1.2-18 3.1.2-19 3.1.3-1"
              + " 3.1.3-3 3.1.4-1")
  void connectFlagsMustMatchThePayload(int level) {
    for (int flags : new int[] {0x01, 0x08, WILL_RETAIN, WILL, USER}) {
      refusesConnect(level, 0x81, c -> c.connectPacket(flags, c.properties(), "id"));
    }
    refusesConnect(level, 0x81, c -> c.connectPacket(CLEAN, c.properties()));
    refusesConnect(level, 0x81, c -> c.connectPacket(CLEAN, c.properties(), "id", "user"));
    refusesConnect(level, 0x81, c -> c.connectPacket(USER, c.properties(), "id", "user", "secret"));
    refusesConnect(
        level, 0x81, c -> c.connectPacket(USER | PASSWORD, c.properties(), "id", "user"));
    refusesConnect(
        level,
        0x81,
        c -> c.connectPacket(WILL | 0x18, c.properties(), "id", c.properties(), "t", ""));
  }

  @Test
  @Must(v3 = "3.1.2-22")
  void passwordNeedsAUserNameBeforeMqtt5() {
    refusesConnect(4, 0x81, c -> c.connectPacket(PASSWORD, bytes(), "id", "secret"));
    broker.open(5).connect(PASSWORD, sized(), "id", "secret");
  }

  @BothVersions
  @Must(v3 = "3.3.1-2 3.3.1-4", v5 = "3.3.1-2 3.3.1-4")
  void publishFlagsAreChecked(int level) {
    refuses(level, MALFORMED, c -> c.publishPacket("t", DUP, 0, bytes()));
    refuses(level, MALFORMED, c -> c.publishPacket("t", 6, 1, bytes()));
  }

  @BothVersions
  @Must(v3 = "3.3.2-2 4.7.1-1 4.7.3-1", v5 = "3.3.2-2 4.7.0-1 4.7.3-1")
  void topicNamesHaveNoWildcardsAndAreNotEmpty(int level) {
    refuses(level, "DISCONNECT 0x90", c -> c.publishPacket("a/+", 0, 0, bytes()));
    refuses(level, "DISCONNECT 0x90", c -> c.publishPacket("a#", 0, 0, bytes()));
    refuses(level, PROTOCOL_ERROR, c -> c.publishPacket("", 0, 0, bytes()));
    for (String topic : List.of("", "a/#")) {
      refusesConnect(
          level, 0x90, c -> c.connectPacket(WILL, c.properties(), "id", c.properties(), topic, ""));
    }
  }

  @BothVersions
  @Must(v3 = "3.8.3-3 3.10.3-2 4.7.1-2 4.7.1-3", v5 = "3.8.3-2 3.10.3-2 4.7.1-1 4.7.1-2")
  void filtersMustBePresentAndLegal(int level) {
    refuses(level, PROTOCOL_ERROR, c -> packet(0x82, (short) 1, c.properties()));
    refuses(level, PROTOCOL_ERROR, c -> packet(0xA2, (short) 1, c.properties()));
    for (String filter : List.of("", "a#", "#/a", "a/#/", "a+", "+a/b")) {
      refuses(level, MALFORMED, c -> packet(0x82, (short) 1, c.properties(), filter, 0));
      refuses(level, MALFORMED, c -> packet(0xA2, (short) 1, c.properties(), filter));
    }
  }

  @BothVersions
  @Must(v3 = "3.8.3-4", v5 = "3.8.3-4 3.8.3-5")
  void subscriptionOptionsAreChecked(int level) {
    refuses(level, MALFORMED, c -> packet(0x82, (short) 1, c.properties(), "t", 0x40));
    refuses(level, PROTOCOL_ERROR, c -> packet(0x82, (short) 1, c.properties(), "t", 3));
    refuses(level, PROTOCOL_ERROR, c -> packet(0x82, (short) 1, c.properties(), "t", 0x30));
    refuses(
        level,
        PROTOCOL_ERROR,
        c -> packet(0x82, (short) 1, c.properties(), "$share/g/t", NO_LOCAL));
  }

  @Test
  @Must(v5 = "3.3.2-8 3.3.2-9 3.2.2-17 3.3.2-14 3.3.4-6")
  void propertiesAreChecked() {
    refuses(5, "DISCONNECT 0x94", _ -> packet(0x30, "t", sized(ALIAS, (short) 0)));
    refuses(5, "DISCONNECT 0x94", _ -> packet(0x30, "t", sized(ALIAS, (short) 65)));
    refuses(5, PROTOCOL_ERROR, _ -> packet(0x30, "t", sized(RESPONSE_TOPIC, "a/#")));
    refuses(5, MALFORMED, _ -> packet(0x30, "t", sized(SUBSCRIPTION_ID, 1)));
    refuses(5, MALFORMED, _ -> packet(0x30, "t", sized(0x7F, 1)));
    refuses(5, PROTOCOL_ERROR, _ -> packet(0x30, "t", sized(EXPIRY, 1L, EXPIRY, 1L)));
    refuses(5, PROTOCOL_ERROR, _ -> packet(0x30, "t", sized(PAYLOAD_FORMAT, 2)));
    refuses(5, PROTOCOL_ERROR, _ -> packet(0x82, (short) 1, sized(SUBSCRIPTION_ID, 0), "t", 0));
    refuses(5, PROTOCOL_ERROR, _ -> packet(0xE0, 0, sized(SESSION_EXPIRY, 1L)));
    refusesConnect(5, 0x82, c -> c.connectPacket(CLEAN, sized(RECEIVE_MAXIMUM, (short) 0), "id"));
    refusesConnect(5, 0x82, c -> c.connectPacket(CLEAN, sized(PACKET_SIZE, 0L), "id"));
  }

  @Test
  @Must(v5 = "3.4.2-1 3.5.2-1 3.6.2-1 3.7.2-1")
  void unknownReasonCodesAreRefused() {
    for (int first : new int[] {0x40, 0x50, 0x62, 0x70}) {
      refuses(5, PROTOCOL_ERROR, _ -> packet(first, (short) 1, 0x05));
    }
  }

  @BothVersions
  @Must(v5 = "3.2.2-15")
  void oversizedPacketIsRefusedByItsHeader(int level) {
    refuses(level, "DISCONNECT 0x95", _ -> hex("30 ffff7f"));
  }

  @Test
  @Must(v3 = "6.0.0-1 6.0.0-2", v5 = "6.0.0-1 6.0.0-2")
  void webSocketCarriesPacketsInBinaryMessagesOfAnySize() {
    TestClient client = broker.openWebSocket(4);
    byte[] packets = bytes(client.connectPacket(CLEAN, bytes(), "id"), packet(0xC0));
    client.send(bytes(0x82, 0x80 | 3, 0L, Arrays.copyOf(packets, 3)));
    byte[] rest = Arrays.copyOfRange(packets, 3, packets.length);
    client.send(bytes(0x82, 0x80 | rest.length, 0L, rest));

    assertThat(HexFormat.of().formatHex(client.output())).matches("82..20020000(8202)?d000");

    assertThat(client.send(bytes(0x81, 0x80 | 2, 0L, packet(0xC0))).output())
        .isEqualTo(hex("8802 03eb"));
    assertThat(client.isOpen()).isFalse();
  }

  /** The broker checks at the end that no connection failed with an exception, or leaked memory. */
  @BothVersions
  void mutatedPacketsInAnyPiecesNeverFailAConnection(int level) {
    SplittableRandom random = new SplittableRandom(Long.getLong("seed", 1));
    for (int round = Integer.getInteger("rounds", 400); round > 0; round--) {
      TestClient client = broker.open(level);
      byte[] all = conversation(client);
      for (int changes = random.nextInt(3); changes >= 0; changes--) {
        all[random.nextInt(all.length)] ^= (byte) (1 << random.nextInt(8));
      }
      for (int start = 0; start < all.length; ) {
        int end = Math.min(all.length, start + 1 + random.nextInt(60));
        client.send(Arrays.copyOfRange(all, start, end));
        start = end;
      }
      client.drop();
      broker.forgetClosed();
    }
    assertThat(broker.sessions()).isZero();
  }

  private static byte[] conversation(TestClient c) {
    return bytes(
        c.connectPacket(
            WILL | USER | PASSWORD,
            c.properties(ALIAS_MAXIMUM, (short) 2),
            "id",
            c.properties(EXPIRY, 9L),
            "w",
            "x",
            "ann",
            "secret"),
        packet(0x82, (short) 1, c.properties(SUBSCRIPTION_ID, 7), "a/+/#", 2, "$rpc/p", 1, "#", 1),
        c.publishPacket(
            "a/b", 4 | RETAIN, 1, utf8("\"q\""), ALIAS, (short) 1, USER_PROPERTY, "n", "v"),
        c.publishPacket("p", 2, 2, utf8("[1]"), RESPONSE_TOPIC, "a/r", CORRELATION, "c"),
        c.publishPacket("$reply/1", 0, 0, hex("8101"), CONTENT_TYPE, "application/cbor"),
        packet(0x62, (short) 1),
        packet(0x50, (short) 1),
        packet(0xA2, (short) 2, c.properties(), "a/+/#", "$rpc/p"),
        packet(0xC0),
        packet(0xE0));
  }
}
