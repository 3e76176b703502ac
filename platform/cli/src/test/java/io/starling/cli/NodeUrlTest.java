package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeUrlTest {
  @TempDir private Path data;

  @ParameterizedTest
  @ValueSource(strings = {"ws://127.0.0.1:5273/ws", "ws://[::1]:5273/ws"})
  void findsALoopbackUrl(String url) throws IOException {
    Files.writeString(NodeUrl.file(data), url + "\n");

    assertThat(NodeUrl.findLocal(data)).contains(url);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "ws://",
        "ws://a b",
        "ws://192.0.2.1/ws",
        "wss://a.invalid/ws",
        "ws://127.0.0.1.invalid/ws",
        "ws://127.0.0.1@a.invalid/ws",
        "ws+unix:///a"
      })
  void ignoresAnythingElse(String url) throws IOException {
    Files.writeString(NodeUrl.file(data), url);

    assertThat(NodeUrl.findLocal(data)).isEmpty();
  }
}
