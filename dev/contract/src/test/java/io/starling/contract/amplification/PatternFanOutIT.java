package io.starling.contract.amplification;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.contract.node.Tenant;
import io.starling.contract.node.Testbed;
import io.starling.contract.wire.RawSocket;
import io.starling.testing.LongTier;
import io.starling.wamp.message.SerializerFormat;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A large event matches so many patterns that its copies exceed the node's direct memory. */
@LongTier
class PatternFanOutIT {

  private static final int PATTERNS = 300;
  private static final String TOPIC = "com." + "t".repeat(PATTERNS);

  private static Testbed testbed;

  @BeforeAll
  static void start(@TempDir Path directory) {
    testbed = new Testbed(directory, "");
  }

  @AfterAll
  static void stop() {
    testbed.close();
  }

  /** A payload is copied in any case if its format differs, so subscribers use all formats. */
  @ParameterizedTest(name = "{0} in {1} sessions")
  @CsvSource({
    "x_retained_state, 1",
    "x_retained_state, 300",
    "get_retained, 1",
    "get_retained, 300"
  })
  void thePublisherIsNotHarmed(String option, int sessions) throws Exception {
    testbed.run(
        tenant -> {
          List<RawSocket> sockets = new ArrayList<>();
          SerializerFormat[] formats = SerializerFormat.values();
          for (int i = 0; i < sessions; i++) {
            sockets.add(
                RawSocket.join(
                    tenant.node().address("raw-tcp"),
                    formats[i % formats.length],
                    Tenant.REALM,
                    Tenant.READER));
            tenant.onEnd(sockets.getLast().wire()::close);
          }
          for (int i = 0; i < PATTERNS; i++) {
            RawSocket socket = sockets.get(i % sessions);
            socket.send(
                RawSocket.SUBSCRIBE,
                i / sessions + 1,
                Map.of("match", "prefix", option, true),
                TOPIC.substring(0, TOPIC.length() - i));
            Object type;
            do {
              type = socket.receive().getFirst();
            } while (type.equals(RawSocket.EVENT));
            assertThat(type).isEqualTo(RawSocket.SUBSCRIBED);
          }
          RawSocket publisher =
              RawSocket.join(
                  tenant.node().address("raw-tcp"), formats[1], Tenant.REALM, Tenant.SERVICE);
          tenant.onEnd(publisher.wire()::close);

          for (int i = 1; i <= 2; i++) {
            publisher.send(
                RawSocket.PUBLISH,
                i,
                Map.of("retain", true, "acknowledge", true),
                TOPIC,
                List.of("x".repeat(2_000_000)));
            assertThat(publisher.receive().getFirst()).isEqualTo(RawSocket.PUBLISHED);
            tenant.node().awaitQuiet();
          }

          awaitEventOrEnd(sockets.getFirst());
          awaitEventOrEnd(sockets.getLast());
          tenant.status(tenant.node());
          assertThat(tenant.node().log())
              .doesNotContain("OutOfMemoryError", "OutOfDirectMemoryError");
        });
  }

  /** A loop that waits for direct memory looks quiet. */
  private static void awaitEventOrEnd(RawSocket subscriber) throws IOException {
    try {
      subscriber.wire().read(100_000);
    } catch (EOFException | SocketException _) {
      // The node may close a subscriber that does not read.
    }
  }
}
