package io.starling.transport.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.epoll.EpollSocketChannel;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class VanishedPeersTest {
  private final VanishedPeers vanished = new VanishedPeers(Duration.ofSeconds(30), 2);

  @Test
  void whoAcknowledgesNothingHasGone() {
    assertThat(vanished.include(1, 20_000, 90_000)).isTrue();
    assertThat(vanished.include(1, 20_000, 89_999)).as("may come back").isFalse();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aClosedSocketIsNotAsked() {
    EpollSocketChannel socket = new EpollSocketChannel();
    socket.unsafe().closeForcibly();

    assertThat(vanished.include(socket)).isFalse();
    assertThat(vanished.hasTaken(socket, Duration.ofMinutes(1))).isFalse();
  }

  @Test
  void whoDoesNotReadIsThere() {
    assertThat(vanished.include(0, 600_000, 110_000))
        .as("has no room, and says so when it is asked, at most every two minutes")
        .isFalse();
    assertThat(vanished.include(1, 110_020, 110_000))
        .as("drops what it has no room for, and acknowledges what it has")
        .isFalse();
  }

  @Test
  void whoHasJustBeenSentSomethingMayStillAnswer() {
    assertThat(vanished.include(1, 5, 110_000)).isFalse();
  }
}
