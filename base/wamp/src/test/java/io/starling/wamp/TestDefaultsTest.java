package io.starling.wamp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBufAllocator;
import io.starling.testing.FreePorts;
import io.starling.testing.LeakCheck;
import io.starling.testing.Seeds;
import io.starling.testing.SocketAcceptor;
import io.starling.testing.TierGuard;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Shows that the checks of {@code dev/test-defaults} are installed, and can fail. That module can
 * have no tests, and this one has Netty.
 */
class TestDefaultsTest {

  private ExtensionContext context;

  @RegisterExtension final BeforeEachCallback keepContext = running -> context = running;

  @Test
  void leakedBuffersFailTheClass() {
    for (int i = 0; i < 100; i++) {
      ByteBufAllocator.DEFAULT.buffer().writeInt(i);
      ByteBufAllocator.DEFAULT.buffer().release();
    }

    assertThatThrownBy(() -> new LeakCheck().afterAll(context))
        .hasMessageStartingWith("100 Netty buffers were never released");
  }

  @Test
  void aFixtureRefusesATestWithoutATier() {
    assertThatThrownBy(() -> TierGuard.requireTier("a broker"))
        .hasMessageContaining("a broker needs @FullTier");
  }

  @Test
  void aSweepRefusesATestThatNoLaterTierRepeats() {
    assertThatThrownBy(() -> Seeds.sweep(10, _ -> {})).hasMessageContaining("needs @Sweep");
  }

  @Test
  void aClosedAcceptorRefusesTheNextConnection() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    int port = FreePorts.next();
    for (int round = 0; round < 300; round++) {
      try (SocketAcceptor _ = SocketAcceptor.onLoopback(port, Socket::close);
          Socket first = new Socket(loopback, port)) {
        assertThat(first.getInputStream().read()).isEqualTo(-1);
      }

      assertThatThrownBy(() -> new Socket(loopback, port).close())
          .isInstanceOf(ConnectException.class);
    }
  }
}
