package io.starling.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.starling.transport.tls.NativeCrypto;
import io.starling.transport.tls.TlsContext;
import io.starling.transport.tls.TlsSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.security.Signature;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import javax.crypto.Cipher;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Where the cryptography of a handshake runs. Each test starts after the ClientHello. */
class TlsHandshakesTest {

  private final Queue<Runnable> queued = new ArrayDeque<>();
  private final EmbeddedChannel server = new EmbeddedChannel();
  private final EmbeddedChannel client = new EmbeddedChannel();
  private SslHandler handler;

  @BeforeEach
  void sendHello(@TempDir Path directory) throws IOException {
    handler =
        new TlsContext(TlsSettings.development(directory), Duration.ofMinutes(1), List.of())
            .addTo(server, queued::add);
    client
        .pipeline()
        .addLast(
            SslContextBuilder.forClient()
                .sslProvider(SslProvider.JDK)
                .trustManager(InsecureTrustManagerFactory.INSTANCE)
                .build()
                .newHandler(client.alloc()));
    pass(client, server);
  }

  @AfterEach
  void release() {
    client.finishAndReleaseAll();
    server.finishAndReleaseAll();
  }

  @Test
  void theEventLoopLeavesTheKeyExchangeToOtherThreads() {
    assertThat(server.outboundMessages()).isEmpty();

    queued.remove().run();
    server.runPendingTasks();
    pass(server, client);
    pass(client, server);

    assertThat(handler.handshakeFuture().isSuccess()).isTrue();
    assertThat(server.pipeline().toMap().values()).containsExactly(handler);
  }

  @Test
  void aClientThatKeepsSendingIsNotBufferedUntilItsTurn() {
    server.pipeline().fireChannelRead(Unpooled.wrappedBuffer(new byte[20_000]));
    server.runPendingTasks();

    assertThat(queued).hasSize(1);
    assertThatThrownBy(server::checkException).hasMessageContaining("not an SSL/TLS record");
  }

  @Test
  void aClientThatHasLeftCostsNoKeyExchange() {
    server.pipeline().fireChannelInactive();
    server.runPendingTasks();

    queued.remove().run();

    assertThat(server.hasPendingTasks()).isFalse();
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, architectures = "amd64")
  void signaturesAreNativeButCiphersAreNot() throws Exception {
    for (String algorithm : List.of("SHA256withECDSA", "SHA256withRSA", "RSASSA-PSS")) {
      assertThat(Signature.getInstance(algorithm).getProvider()).isInstanceOf(NativeCrypto.class);
    }
    assertThat(Cipher.getInstance("AES/GCM/NoPadding").getProvider().getName()).isEqualTo("SunJCE");
  }

  private static void pass(EmbeddedChannel from, EmbeddedChannel to) {
    for (Object sent = from.readOutbound(); sent != null; sent = from.readOutbound()) {
      to.writeInbound(sent);
    }
  }
}
