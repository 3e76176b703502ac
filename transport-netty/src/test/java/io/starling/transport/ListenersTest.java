package io.starling.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.router.port.Limits;
import io.starling.settings.ByteSize;
import io.starling.testing.FullTier;
import io.starling.transport.limits.MessageLimits;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.SerializerFormat;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Opening listeners: I/O backends, Unix sockets, and addresses that are in use. */
@FullTier
class ListenersTest extends ListenerFixture {

  @ParameterizedTest
  @EnumSource(IoBackend.class)
  void everyBackendServes(IoBackend backend, @TempDir Path directory) throws IOException {
    org.junit.jupiter.api.Assumptions.assumeTrue(
        backend != IoBackend.IO_URING || io.netty.channel.uring.IoUring.isAvailable(),
        "io_uring is not available");
    restart(
        Limits.DEFAULT,
        TransportSettings.DEFAULT
            .with(new SocketSettings(0, backend, SocketSettings.Allocator.ADAPTIVE))
            .with(new MessageLimits(new ByteSize(1 << 16), 64)));
    SocketAddress raw = node.open(Listener.rawTcp("raw", ANY));
    SocketAddress unix = node.open(Listener.rawUnix("unix", directory.resolve("socket")));
    try (TestClient one = TestClient.raw(raw, SerializerFormat.JSON).join();
        TestClient two = TestClient.raw(unix, SerializerFormat.JSON).join()) {
      two.subscribe("com.example.topic");
      one.publish("com.example.topic", "x".repeat(50_000));
      assertThat(two.args(two.receive(Event.class))).isEqualTo(List.of("x".repeat(50_000)));
      one.out.write(new byte[] {0, 1, 0, 1});
      one.out.flush();
      assertThat(one.isAtEnd()).isTrue();
    }
  }

  /** With Netty 4.2.21, a few of these stops corrupted the native heap and aborted the JVM. */
  @Test
  void ioUringCanBeStoppedRepeatedly(@TempDir Path directory) throws IOException {
    for (int i = 0; i < 50; i++) {
      everyBackendServes(IoBackend.IO_URING, directory);
    }
  }

  @Test
  void staleSocketIsReplacedAndOneInUseIsNot(@TempDir Path directory) throws IOException {
    Path path = directory.resolve("socket");
    ServerSocketChannel other = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    other.bind(UnixDomainSocketAddress.of(path));
    assertThatThrownBy(() -> node.transport.open(Listener.rawUnix("unix", path)))
        .hasMessageContaining("in use");
    other.close();
    assertThat(path).exists();
    SocketAddress address = node.open(Listener.rawUnix("unix", path));
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
        .isEqualTo("rw-rw----");
    TestClient.raw(address, SerializerFormat.JSON).join().close();
    node.transport.stopAccepting();
    await().until(() -> !Files.exists(path));
    Files.writeString(path, "a file");
    assertThatThrownBy(() -> node.transport.open(Listener.rawUnix("unix", path)))
        .hasMessageContaining("not a socket");
    assertThat(path).hasContent("a file");
  }

  @Test
  void socketHasThePermissionsThatAreWanted(@TempDir Path directory) throws IOException {
    Path path = directory.resolve("socket");
    node.open(
        Listener.rawUnix("unix", path)
            .withSocketMode(PosixFilePermissions.fromString("rwxrwxrwx")));
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
        .isEqualTo("rwxrwxrwx");
  }

  @Test
  void addressInUseIsSaid() {
    InetSocketAddress taken = (InetSocketAddress) node.open(Listener.rawTcp("one", ANY));
    assertThatThrownBy(() -> node.transport.open(Listener.rawTcp("two", taken)))
        .isInstanceOf(IOException.class)
        .hasMessage("cannot listen on 127.0.0.1:" + taken.getPort() + ": Address already in use");
    assertThat(node.transport.addresses()).containsOnlyKeys("one");
  }
}
