package io.starling.node.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class ReloadSocketTest {
  @TempDir private Path directory;

  @Test
  void whoConnectsIsToldHowTheReloadHasEnded() throws IOException {
    Path path = directory.resolve("reload");
    Queue<Map<String, Object>> told =
        new ArrayDeque<>(
            List.of(Map.of("restart", List.of("limits.nesting")), Map.of("error", "no")));

    try (ReloadSocket _ = ReloadSocket.open(path, told::remove)) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
          .as("others cannot connect")
          .isEqualTo("rw-------");
      assertThat(ReloadSocket.ask(path)).isEqualTo(Map.of("restart", List.of("limits.nesting")));
      assertThat(ReloadSocket.ask(path)).isEqualTo(Map.of("error", "no"));
      assertThatThrownBy(() -> ReloadSocket.ask(path))
          .as("what nobody expected is in the log, and the next one is served")
          .hasMessageContaining("check its log");
      told.add(Map.of());
      assertThat(ReloadSocket.ask(path)).isEmpty();
    }

    assertThat(path).doesNotExist();
  }

  @Test
  void whatAKilledNodeHasLeftIsNoHindranceAndWhatIsNoSocketStays() throws IOException {
    Path left = directory.resolve("left");
    try (ServerSocketChannel killed = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      killed.bind(UnixDomainSocketAddress.of(left));
    }
    ReloadSocket.open(left, Map::of).close();

    Path file = Files.writeString(directory.resolve("file"), "mine");
    assertThatThrownBy(() -> ReloadSocket.open(file, Map::of))
        .isInstanceOf(NodeException.class)
        .hasMessageContaining("not a socket");
    assertThat(file).hasContent("mine");
  }
}
