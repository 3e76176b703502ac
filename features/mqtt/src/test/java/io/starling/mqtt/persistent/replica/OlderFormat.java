package io.starling.mqtt.persistent.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;

/** The wire format before its first revision. */
public final class OlderFormat {

  private OlderFormat() {}

  /** Returns what an older node writes or reads of a message. Fails if it cannot read it. */
  public static byte[] of(byte[] bytes) {
    PeerMessage message = Envelope.of(bytes).message();
    assertThat(message).isNotInstanceOfAny(ClaimMessage.class, PlacementMessage.class);
    if (message instanceof PeerMessage.Changes changes) {
      assertThat(BatchCodec.fromNetwork(changes.batch()).omitsContents()).isFalse();
    }
    return message instanceof PeerMessage.Request ? Arrays.copyOf(bytes, bytes.length - 2) : bytes;
  }
}
