package io.starling.kit.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.starling.router.port.Tracer;
import io.starling.security.model.Cidr;
import io.starling.settings.Secret;
import io.starling.testing.FullTier;
import io.starling.transport.tls.SelfSigned;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An HTTPS service and a proxy on loopback, to which every name resolves. */
@Timeout(60)
@FullTier
class OutboundPolicyTest {

  private static final InetAddress LOCAL = InetAddress.getLoopbackAddress();
  private static final List<Cidr> LOOPBACK = List.of(Cidr.parse("127.0.0.0/8"));

  private static HttpsServer service;
  private static String authority;
  private static EventLoopGroup loops;

  private final List<String> tunnels = new CopyOnWriteArrayList<>();
  private final AtomicInteger lookups = new AtomicInteger();
  private volatile String proxyStatus = "200 Connection established";
  private ServerSocket proxy;

  @BeforeAll
  static void startService() throws Exception {
    SelfSigned made = SelfSigned.make("CN=shop", Duration.ofDays(1), List.of("shop.test"));
    authority =
        "-----BEGIN CERTIFICATE-----\n"
            + Base64.getMimeEncoder().encodeToString(made.certificate().getEncoded())
            + "\n-----END CERTIFICATE-----\n";
    JdkSslContext tls =
        (JdkSslContext)
            SslContextBuilder.forServer(made.key(), made.certificate())
                .sslProvider(SslProvider.JDK)
                .build();
    service = HttpsServer.create(new InetSocketAddress(LOCAL, 0), 0);
    service.setHttpsConfigurator(new HttpsConfigurator(tls.context()));
    service.createContext("/", exchange -> exchange.sendResponseHeaders(204, -1));
    service.start();
    loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  }

  @AfterAll
  static void stopService() {
    loops.shutdownGracefully(0, 5, TimeUnit.SECONDS);
    service.stop(0);
  }

  @BeforeEach
  void startProxy() throws IOException {
    proxy = new ServerSocket(0, 50, LOCAL);
    Thread.startVirtualThread(
        () -> {
          try {
            while (true) {
              tunnel(proxy.accept());
            }
          } catch (IOException closed) {
            // The test has ended.
          }
        });
  }

  private void tunnel(Socket client) throws IOException {
    StringBuilder head = new StringBuilder();
    InputStream in = client.getInputStream();
    while (head.indexOf("\r\n\r\n") < 0) {
      head.append((char) in.read());
    }
    tunnels.add(head.toString());
    String status = proxyStatus;
    for (byte b : ("HTTP/1.1 " + status + "\r\n\r\n").getBytes(US_ASCII)) {
      client.getOutputStream().write(b);
    }
    if (!status.startsWith("200")) {
      client.close(); // A refusal without Content-Length ends with the connection.
      return;
    }
    Socket server = new Socket(LOCAL, port());
    copy(client, server);
    copy(server, client);
  }

  private static void copy(Socket from, Socket to) {
    Thread.startVirtualThread(
        () -> {
          try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
          } catch (IOException closed) {
            // Either side may close first.
          }
        });
  }

  @AfterEach
  void stopProxy() throws IOException {
    proxy.close();
  }

  private static int port() {
    return service.getAddress().getPort();
  }

  private OutboundPolicy proxied(String noProxy, String... allowedHosts) {
    return OutboundPolicy.of(
            new OutboundSettings(List.of(), List.of(allowedHosts), false, null, null, null),
            Map.of(
                "HTTPS_PROXY",
                "http://ann:s%40fe@127.0.0.1:" + proxy.getLocalPort(),
                "NO_PROXY",
                noProxy))
        .trustingPem(authority);
  }

  private Upstreams client(OutboundPolicy policy) {
    Dialer.Resolver resolver =
        _ -> {
          lookups.incrementAndGet();
          return new InetAddress[] {LOCAL};
        };
    return new Upstreams(
        new Dialer(policy, resolver), 100, Tracer.NONE, Upstreams.Outage.NO_RESPONSE);
  }

  private static int get(Upstreams client, String host) {
    Duration timeout = Duration.ofSeconds(30);
    Upstreams.Request request =
        new Upstreams.Request(
            HttpMethod.GET, "/", new DefaultHttpHeaders(), new byte[0], timeout, timeout, 0);
    return client
        .send(loops.next(), Upstream.of("https://" + host + ":" + port()), request)
        .join()
        .status();
  }

  private static void assertUnreachable(Upstreams client, String host, String message) {
    assertThatThrownBy(() -> get(client, host))
        .cause()
        .isInstanceOf(Unreachable.class)
        .hasMessageContaining(message);
  }

  @Test
  void theProxyIsGivenTheAddressThatWasChecked() {
    assertThat(get(client(proxied("").allowing(() -> LOOPBACK)), "shop.test")).isEqualTo(204);

    assertThat(tunnels)
        .singleElement()
        .asString()
        .startsWith("CONNECT 127.0.0.1:" + port() + " ")
        .contains("proxy-authorization: Basic YW5uOnNAZmU=");
  }

  @Test
  void theAllowListHoldsWithAProxy() {
    assertUnreachable(client(proxied("", "op.test")), "shop.test", "not in outbound.allow");
    assertThat(tunnels).isEmpty();
  }

  @Test
  void theProxyResolvesAnAllowedDomain() {
    assertThat(get(client(proxied("", "test")), "shop.test")).isEqualTo(204);
    assertThat(tunnels).singleElement().asString().startsWith("CONNECT shop.test:");
  }

  @Test
  void noProxyBypassesTheProxyAndNotTheAllowList() {
    OutboundPolicy policy = proxied("10.0.0.0/8, .TEST");

    assertUnreachable(client(policy), "shop.test", "not in outbound.allow");
    assertThat(get(client(policy.allowing(() -> LOOPBACK)), "shop.test")).isEqualTo(204);
    assertThat(tunnels).isEmpty();
  }

  @Test
  void certificatesMustBeTrustedAndNameTheHost() {
    assertUnreachable(client(OutboundPolicy.DEFAULT.unrestricted()), "shop.test", "");
    assertUnreachable(client(proxied("").unrestricted()), "other.test", "");
  }

  @Test
  void anOpenBreakerRefusesWithoutConnectingUntilAProbeSucceeds() {
    Upstreams client = client(proxied("").unrestricted());
    proxyStatus = "407 Proxy Authentication Required";
    await()
        .pollInterval(Duration.ofMillis(1))
        .untilAsserted(() -> assertUnreachable(client, "shop.test", "circuit breaker is open"));
    assertThat(client.lost().values())
        .singleElement()
        .asString()
        .contains("the proxy opened no tunnel", "407")
        .doesNotContain("s@fe", "YW5u");
    assertThat(tunnels).hasSizeGreaterThanOrEqualTo(5).hasSize(lookups.get());

    proxyStatus = "200 OK";
    await().ignoreExceptions().until(() -> get(client, "shop.test") == 204);
    assertThat(client.lost()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"socks5", "https"})
  void anUnsupportedProxyInTheEnvironmentFailsOnlyTheRequestsThatNeedIt(String scheme) {
    Map<String, String> environment =
        Map.of("https_proxy", scheme + "://a:hush@b", "no_proxy", "shop.test");
    Upstreams client =
        client(
            OutboundPolicy.of(OutboundSettings.DEFAULT, environment)
                .allowing(() -> LOOPBACK)
                .trustingPem(authority));

    assertThat(get(client, "shop.test")).isEqualTo(204);
    assertThatThrownBy(() -> get(client, "other.test"))
        .hasMessageContaining("HTTPS_PROXY")
        .hasMessageNotContaining("hush");
  }

  @Test
  void anUnsupportedProxyInTheConfigurationIsRefusedWithoutItsPassword() {
    Secret url = Secret.of("socks5://a:hush@b");

    assertThatThrownBy(() -> new OutboundSettings(List.of(), List.of(), false, url, null, null))
        .hasMessageContaining("outbound.proxy")
        .hasMessageNotContaining("hush");
  }
}
