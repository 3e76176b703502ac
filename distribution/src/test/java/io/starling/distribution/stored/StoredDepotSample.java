package io.starling.distribution.stored;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.CallRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The part of a stored sample with an offline MQTT session and a dead letter. */
final class StoredDepotSample {

  static final String REALM = "com.example.depot";

  /** An MQTT 3.1.1 CONNECT that resumes the session of the client {@code van}. */
  private static final byte[] RESUME =
      HexFormat.of().parseHex("100f00044d51545404000400000376616e");

  private static final byte[] SESSION_PRESENT = HexFormat.of().parseHex("20020100");
  private static final int PUBLISH_AT_QOS_1 = 0x32;

  private StoredDepotSample() {}

  static void assertQueuedMessagesArrive(TestNode node) throws IOException {
    String address = node.node().listeners().get("mqtt").getFirst();
    int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    try (Socket van = new Socket(InetAddress.getLoopbackAddress(), port)) {
      van.setSoTimeout(60_000);
      van.getOutputStream().write(RESUME);
      DataInputStream in = new DataInputStream(van.getInputStream());
      assertThat(in.readNBytes(SESSION_PRESENT.length)).isEqualTo(SESSION_PRESENT);
      for (String stop : List.of("first stop", "second stop")) {
        assertThat(in.read()).isEqualTo(PUBLISH_AT_QOS_1);
        assertThat(new String(in.readNBytes(in.read()), ISO_8859_1)).contains("depot/route", stop);
      }
    }
  }

  static void assertDeadLetterCanBeReplayed(TestNode node, WampClient root) {
    CompletableFuture<Object> parcel = new CompletableFuture<>();
    node.join(REALM, Authentication.anonymous())
        .register("depot.label", call -> parcel.complete(call.args().getFirst()))
        .join();
    root.call(
            CallRequest.to("starling.consumer.dead_letter.replay")
                .withArgs(REALM, "labels")
                .withKwargs(Map.of("all", true)))
        .join();
    assertThat(parcel.join()).isEqualTo(7L);
  }
}
