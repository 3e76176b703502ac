package io.starling.transport;

import static io.starling.transport.UnfinishedHandshakes.PAUSE_NANOS_MAX;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

class UnfinishedHandshakesTest {

  private final UnfinishedHandshakes handshakes = new UnfinishedHandshakes(() -> 1);

  private EmbeddedChannel accept() {
    EmbeddedChannel channel = new EmbeddedChannel();
    handshakes.add(channel);
    return channel;
  }

  @Test
  void aStormThatMakesProgressIsPacedHoweverLongItLasts() {
    for (long now = 0; now < 3 * PAUSE_NANOS_MAX; now += PAUSE_NANOS_MAX) {
      EmbeddedChannel client = accept();
      assertThat(handshakes.mustPause(now)).isTrue();
      handshakes.remove(client);
      assertThat(handshakes.mustPause(now)).isFalse();
    }
  }

  @Test
  void stalledHandshakesDelayOthersOnlyBriefly() {
    accept();

    assertThat(handshakes.mustPause(0)).isTrue();
    assertThat(handshakes.mustPause(PAUSE_NANOS_MAX)).isFalse();
  }

  @Test
  void aClosedConnectionMakesRoom() {
    accept().finish();

    assertThat(handshakes.mustPause(0)).isFalse();
  }
}
