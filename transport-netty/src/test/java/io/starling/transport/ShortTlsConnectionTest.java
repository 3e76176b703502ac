package io.starling.transport;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.starling.router.port.Limits;
import io.starling.testing.FullTier;
import io.starling.transport.tls.TlsSettings;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.SerializerFormat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A TLS 1.3 client can send its messages and close before the node has checked its certificate. */
@FullTier
class ShortTlsConnectionTest extends ListenerFixture {

  private final TestIdentity root = TestIdentity.root("root");
  @TempDir private Path folder;

  ShortTlsConnectionTest() throws Exception {}

  private InetSocketAddress listen() throws IOException {
    Path trust =
        Files.writeString(folder.resolve("trust.pem"), TestIdentity.pem(root.certificate()));
    TlsSettings tls =
        TlsSettings.development(folder).withClients(TlsSettings.ClientCertificates.REQUIRED, trust);
    return (InetSocketAddress) node.open(Listener.rawTcp("devices", ANY).withTls(tls));
  }

  /** Sends the end of the handshake, the login and a reading in one write, and closes. */
  private static void report(InetSocketAddress address, TestIdentity device, long reading)
      throws IOException {
    SslHandler tls =
        SslContextBuilder.forClient()
            .sslProvider(SslProvider.JDK)
            .keyManager(device.keys().getPrivate(), device.certificate())
            .trustManager(InsecureTrustManagerFactory.INSTANCE)
            .build()
            .newHandler(ByteBufAllocator.DEFAULT);
    EmbeddedChannel engine = new EmbeddedChannel(tls);
    try (TestClient socket = TestClient.plain(address, false, SerializerFormat.JSON)) {
      socket.out.write(outputOf(engine));
      while (!tls.handshakeFuture().isDone()) {
        byte[] read = new byte[4096];
        engine.writeInbound(Unpooled.wrappedBuffer(read, 0, socket.in.read(read)));
      }
      engine.writeOutbound(
          Unpooled.wrappedBuffer(
              new byte[] {0x7F, (byte) 0xF1, 0, 0},
              socket.frame("[1,\"realm1\",{\"roles\":{\"publisher\":{}}}]".getBytes(US_ASCII)),
              socket.frame("[16,1,{},\"meter\",[%d]]".formatted(reading).getBytes(US_ASCII))));
      socket.out.write(outputOf(engine));
    } finally {
      engine.finishAndReleaseAll();
    }
  }

  private static byte[] outputOf(EmbeddedChannel engine) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (ByteBuf part = engine.readOutbound(); part != null; part = engine.readOutbound()) {
      all.writeBytes(ByteBufUtil.getBytes(part));
      part.release();
    }
    return all.toByteArray();
  }

  @ParameterizedTest
  @EnumSource(names = {"AUTO", "NIO"})
  void everyReadingOfATrustedDeviceArrives(IoBackend io) throws Exception {
    restart(
        Limits.DEFAULT,
        TransportSettings.DEFAULT.with(new SocketSettings(0, io, SocketSettings.Allocator.POOLED)));
    InetSocketAddress address = listen();
    TestIdentity device = root.issue("device");
    try (TestClient subscriber = TestClient.webSocket(http(), SerializerFormat.JSON).join()) {
      subscriber.subscribe("meter");
      report(address, TestIdentity.root("root").issue("impostor"), -1);

      for (long reading = 0; reading < 20; reading++) {
        report(address, device, reading);
        assertThat(subscriber.args(subscriber.receive(Event.class))).containsExactly(reading);
      }
      await().until(() -> node.transport.connections() == 1);
    }
  }
}
