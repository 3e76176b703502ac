package io.starling.mqtt;

import static io.starling.mqtt.Wire.CONTENT_TYPE;
import static io.starling.mqtt.Wire.CORRELATION;
import static io.starling.mqtt.Wire.EXPIRY;
import static io.starling.mqtt.Wire.RESPONSE_TOPIC;
import static io.starling.mqtt.Wire.RETAIN;
import static io.starling.mqtt.Wire.USER_PROPERTY;
import static io.starling.mqtt.Wire.hex;
import static io.starling.mqtt.Wire.packet;
import static io.starling.mqtt.Wire.sized;
import static io.starling.mqtt.Wire.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.mqtt.Wire.Reply;
import io.starling.mqtt.session.MqttSettings;
import io.starling.mqtt.topic.Topic;
import io.starling.router.port.Counter;
import io.starling.router.port.Limits;
import io.starling.router.port.Quota;
import io.starling.router.port.Quotas;
import io.starling.wamp.uri.Uri;
import io.starling.wamp.uri.UriRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** MQTT clients together with WAMP clients. */
class WampTest {

  @AutoClose private final TestBroker broker = new TestBroker();

  private final WampPeer wamp = broker.wamp();
  private final TestClient device = broker.client(5);

  private String lastOfWamp() {
    return wamp.received().getLast();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          { "a": 1e3 } | ,[{ 'a': 1e3 }]]
          [1,2]        | ,[[1,2]]]
          21.50        | ,[21.50]]
          "quoted"     | ,['quoted']]
          ON           | ,['ON']]
          1,2          | ,['1,2']]
          {broken      | ,['{broken']]
          1e999        | ,['1e999']]
          [-1.5E+400]  | ,['[-1.5E+400]']]
          [1e308,1e-999] | ,[[1e308,1e-999]]]
          ``           | }}]
          """)
  void payloadBecomesOneArgument(String payload, String end) {
    wamp.send("[32,1,{},'plant.7.temp']");

    device.publish("plant/7/temp", payload);

    assertThat(lastOfWamp()).endsWith(end);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ,['ON']             | ON
          ,['\\u0000QUJD']    | ABC
          ,[{'a':1}]          | {"a":1}
          ,[1,'b']            | [1,"b"]
          ,[],{'a':1}         | {"a":1}
          ,[1],{'a':1}        | {"args":[1],"kwargs":{"a":1}}
          ``                  | ``
          """)
  void argumentsBecomeThePayload(String arguments, String payload) {
    device.subscribe("a/+", 2);

    wamp.send("[16,1,{},'a.b'" + arguments + "]");

    assertThat(device.received()).containsExactly("a/b q1: " + payload);
  }

  /** A retained message is stored in its converted form, as on disks and on other nodes. */
  @Test
  void conversionIsReversible() {
    SplittableRandom random = new SplittableRandom(1);
    List<byte[]> samples = new ArrayList<>();
    Stream.of(
            "21.50",
            " { \"a\": 1e3 }\n",
            "\"quoted\"",
            " \"\\u0041\" ",
            "\"\\u0000AQ\"",
            "\"open",
            " ",
            "1]",
            "1,",
            "null",
            "é",
            "\0a")
        .forEach(text -> samples.add(utf8(text)));
    Stream.of(
            "ff",
            "6161",
            "4101",
            "a161",
            "9f01ff",
            "7f6161ff",
            "1801",
            "c11a514b67b0",
            "d90161",
            "dc000101",
            "eda080")
        .forEach(digits -> samples.add(hex(digits)));
    for (int i = 0; i < 300; i++) {
      samples.add(new byte[1 + random.nextInt(4)]);
      random.nextBytes(samples.getLast());
    }
    for (String type : List.of("text/plain", "application/cbor", "application/vnd.msgpack")) {
      for (byte[] payload : samples) {
        device.send(device.publishPacket("t", RETAIN, 0, payload, CONTENT_TYPE, type));
        assertThat(device.request("t", 0).replies().getLast().rest()).as(type).isEqualTo(payload);
      }
    }
  }

  @Test
  void binaryDocumentsAreDecodedByTheirContentType() {
    wamp.send("[32,1,{},'t']");

    device.send(device.publishPacket("t", 0, 0, hex("a1616101"), CONTENT_TYPE, "application/cbor"));
    assertThat(lastOfWamp()).contains("'content_type':'application/cbor'").endsWith("[{'a':1}]]");

    device.send(
        device.publishPacket("t", 0, 0, hex("81a16101"), CONTENT_TYPE, "application/msgpack"));
    assertThat(lastOfWamp()).endsWith("[{'a':1}]]");
  }

  @Test
  void illegalPropertiesOfAWampPublisherAreIgnored() {
    device.subscribe("t", 2);

    wamp.send(
        "[16,1,{'x_mqtt':{'qos':2,'response_topic':'#','content_type':'a\\u0000','message_expiry':-1,'user_properties':[1,['n','v']]}},'t']");

    Reply message = device.reply();
    assertThat(message.qos()).isEqualTo(2);
    assertThat(message.properties()).isEqualTo(Map.of(USER_PROPERTY, List.of("n=v")));
  }

  @Test
  void urisWithoutATopicAndRouterEventsAreNotDelivered() {
    device.subscribe("#", 0).subscribe("wamp/#", 0);

    wamp.send("[16,1,{},'a/b']").send("[16,2,{},'a.+']").send("[16,3,{},'%41']");
    broker.wamp();

    assertThat(device.received()).isEmpty();
    assertThat(broker.count(Counter.EVENTS_DROPPED_UNREPRESENTABLE)).isEqualTo(3);
  }

  @Test
  void everyTopicHasOneUriThatMapsBack() {
    SplittableRandom random = new SplittableRandom(1);
    List<String> parts =
        List.of(
            "/", "/", ".", "%", "%2E", " ", "\u00A0", "\n", "a", "A", "wamp", "com", "bondy", "😀");
    for (int i = 0; i < 5000; i++) {
      String name =
          random
              .ints(1 + random.nextInt(6), 0, parts.size())
              .mapToObj(parts::get)
              .collect(Collectors.joining());
      Uri uri = Topic.of(name).uri();

      assertThat(uri.isValid(UriRule.LOOSE)).as(name).isTrue();
      assertThat(Stream.of("wamp", "bondy", "com.bondy")).noneMatch(uri::isInNamespace);
      assertThat(Topic.of(uri)).hasToString(name);
    }
  }

  @Test
  void requestCallsARegisteredProcedure() {
    wamp.send("[64,1,{},'calc.add']");
    device
        .subscribe("re", 1)
        .publish(2, 5, "calc/add", "[1,2]", RESPONSE_TOPIC, "re", CORRELATION, "c1");
    assertThat(device.received()).containsExactly("PUBACK 5");
    assertThat(lastOfWamp()).startsWith("[68,1,").endsWith("[[1,2]]]");

    wamp.send("[70,1,{},[3]]");

    Reply response = device.reply();
    assertThat(response).hasToString("re q1: 3");
    assertThat(response.property(CORRELATION)).containsExactly("c1");
  }

  @Test
  void errorsAndTimeoutsComeBackWithTheirUri() {
    wamp.send("[64,1,{},'p']");
    device
        .subscribe("re", 0)
        .publish("p", "", RESPONSE_TOPIC, "re")
        .publish("p", "", RESPONSE_TOPIC, "re", EXPIRY, 2L);

    wamp.send("[8,68,1,{},'app.broken',['why']]");
    assertThat(device.reply().text())
        .isEqualTo("{\"error\":\"app.broken\",\"args\":[\"why\"],\"kwargs\":{}}");

    broker.advance(Duration.ofSeconds(3));
    assertThat(device.reply().property(USER_PROPERTY)).containsExactly("error=wamp.error.timeout");
  }

  @Test
  void requestWithoutAProcedureIsAnOrdinaryMessage() {
    device.subscribe("#", 0).publish("p", "ask", RESPONSE_TOPIC, "re");

    assertThat(device.received()).containsExactly("p q0: ask");
  }

  @Test
  void callerMustBeAllowedToPublishOnTheResponseTopic() {
    wamp.send("[64,1,{},'p']").received();

    device
        .publish(2, 1, "p", "", RESPONSE_TOPIC, "denied")
        .publish(2, 2, "p", "", RESPONSE_TOPIC, "$SYS/x");

    assertThat(device.received()).containsExactly("PUBACK 1 0x87", "PUBACK 2 0x87");
    assertThat(wamp.received()).isEmpty();
  }

  @Test
  void openRequestsAreChargedToTheRoutingMemory() {
    Limits limits = Limits.DEFAULT.with(Quotas.of(Map.of(Quota.ROUTING_SIZE, 4L << 20)));
    try (TestBroker small = new TestBroker(limits, MqttSettings.DEFAULT)) {
      WampPeer callee = small.wamp().send("[64,1,{},'p']");
      TestClient caller = small.client(5);
      Object[] properties = {RESPONSE_TOPIC, "re", CORRELATION, "c".repeat(60_000)};
      for (int id = 1; id <= 50; id++) {
        caller.publish(2, id, "p", "", properties);
      }
      assertThat(caller.received()).startsWith("PUBACK 1").endsWith("PUBACK 50 0x97");

      callee.send("[70,1,{}]");

      assertThat(caller.publish(2, 51, "p", "", properties).received())
          .containsExactly("PUBACK 51");
    }
  }

  @Test
  void deviceServesAProcedure() {
    device.subscribe("$rpc/lamp/+/set", 1);
    wamp.send("[48,7,{},'lamp.3.set',['ON']]").send("[48,8,{},'lamp.4.set']");
    List<Reply> requests = device.replies();
    assertThat(requests)
        .extracting(Reply::toString)
        .containsExactly("$rpc/lamp/3/set q1: ON", "$rpc/lamp/4/set q1: ");

    device.publish((String) requests.get(0).property(RESPONSE_TOPIC).getFirst(), "{\"on\":true}");
    device.publish(
        (String) requests.get(1).property(RESPONSE_TOPIC).getFirst(),
        "no bulb",
        USER_PROPERTY,
        "error",
        "lamp.broken");
    device.send(packet(0xA2, (short) 2, sized(), "$rpc/lamp/+/set"));

    assertThat(wamp.received())
        .containsExactly("[50,7,{},[{'on':true}]]", "[8,48,8,{},'lamp.broken',['no bulb']]");
    assertThat(wamp.send("[48,9,{},'lamp.3.set']").received().getFirst())
        .contains("no_such_procedure");
  }

  @Test
  void responseFromAnEarlierConnectionAnswersNoOtherCall() {
    device.subscribe("$rpc/door", 0);
    wamp.send("[48,1,{},'door']");
    String stale = (String) device.reply().property(RESPONSE_TOPIC).getFirst();
    device.drop();
    TestClient back = broker.client(5).subscribe("$rpc/door", 0).publish(2, 1, stale, "first");
    wamp.send("[48,2,{},'door']").received();

    back.publish(2, 2, stale, "first");

    assertThat(back.received()).containsExactly("PUBACK 1", "$rpc/door q0: ", "PUBACK 2");
    assertThat(wamp.received()).isEmpty();
  }

  @Test
  void registrationCanBeRefused() {
    wamp.send("[64,1,{},'taken']");

    device.send(
        packet(0x82, (short) 1, sized(), "$rpc/denied", 0, "$rpc/taken", 0, "$rpc/+/a/#", 0));

    assertThat(device.received()).containsExactly("SUBACK 1 87838f");
    assertThat(broker.client(4).request("$rpc/p", 0).received()).containsExactly("SUBACK 1 80");
  }
}
