package io.starling.contract.heap;

import static io.starling.contract.node.Testbed.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.ClientConfig;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.contract.node.Bystander;
import io.starling.contract.node.NodeProcess;
import io.starling.contract.node.Testbed;
import io.starling.contract.wire.HttpMessage;
import io.starling.contract.wire.Wire;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Holds many connections in each {@link RestingState}, and compares the node's memory with its
 * charges. The whole heap is resident from the start, so the growth of the process is memory
 * outside the heap. Each load gets a new node, because allocators keep what an earlier load has
 * freed.
 *
 * <p>The full tier runs a sample. {@code dev/run connection-memory} runs all loads.
 */
@FullTier
@EnabledOnOs(OS.LINUX)
@Timeout(300)
class ConnectionMemoryIT {

  private static final String SAMPLE = "http plain (browser session|session with an inflater)";

  /** BoringSSL refuses a ClientHello of more than one record. */
  private static final String REFUSED = ".* openssl unfinished TLS ClientHello";

  private static final String CONFIGURATION =
      """
      node: {data-dir: data}
      transport: {loops: 2}
      limits: {hello-timeout: 10m, tls-handshake-timeout: 10m, connections-per-address: 0, http-transports-per-address: 0}
      listeners:
        http: {bind: "127.0.0.1:0"}
        admin-http: {bind: "127.0.0.1:0"}
        raw-tcp: {bind: "127.0.0.1:0"}
        tested: {%s}
      realms:
        - {uri: bystander, security_enabled: false}
        - {uri: slow, security_enabled: false, limits: {byte_rate_per_session: 1KiB, on_rate_limit: delay}}
      """;

  private static final int CONNECTIONS = Integer.getInteger("connections", 1000);

  /** A load stops at half of the pool, so that the node closes nothing. */
  private static final long CHARGED_MAX = 32 << 20;

  /** A request's head has to arrive within ten seconds, and no setting changes that. */
  private static final Duration LOAD_TIME_MAX = Duration.ofSeconds(5);

  /** Covers compiled code, and the chunks in which allocators get their memory. */
  private static final long CONSTANT = 6 << 20;

  /** One state on one listener. The engine is {@code plain} without TLS. */
  private record Case(String listener, String engine, RestingState state) {
    @Override
    public String toString() {
      return listener + " " + engine + " " + state.name();
    }
  }

  private record Usage(long heap, long outside, long charged, long connections) {
    Usage minus(Usage level) {
      return new Usage(
          heap - level.heap,
          outside - level.outside,
          charged - level.charged,
          connections - level.connections);
    }
  }

  private final List<RestingClient> clients = new ArrayList<>();
  @TempDir private Path directory;
  private NodeProcess node;
  private WampClient administrator;

  static Stream<Case> selected() {
    return cases(System.getProperty("loads", SAMPLE));
  }

  private static Stream<Case> cases(String pattern) {
    List<Case> all = new ArrayList<>();
    for (RestingState state : RestingState.all()) {
      for (String listener : state.listeners()) {
        if (!state.needsTls()) {
          all.add(new Case(listener, "plain", state));
        }
        if (!listener.equals("raw-unix")) {
          all.add(new Case(listener, "jdk", state));
          all.add(new Case(listener, "openssl", state));
        }
      }
    }
    return all.stream()
        .filter(it -> it.toString().matches(pattern) && !it.toString().matches(REFUSED));
  }

  @ParameterizedTest
  @MethodSource("selected")
  void residentMemoryFollowsTheCharges(Case load) throws IOException {
    start(load);
    fill(load, CONNECTIONS / 20, CHARGED_MAX / 20);
    Usage level = usage();

    int count = fill(load, CONNECTIONS, CHARGED_MAX);

    Usage growth = usage().minus(level);
    System.out.printf(
        "%s: %d connections, each %,d in the heap, %,d outside, %,d charged%n",
        load, count, growth.heap / count, growth.outside / count, growth.charged / count);
    assertThat(growth.connections).as("open connections").isGreaterThanOrEqualTo(count - 1);
    assertThat(growth.heap + growth.outside).isLessThan(growth.charged * 3 / 2 + CONSTANT);
    if (load.state.isIdleSession()) {
      await("idle sessions cannot be evicted").until(() -> pool("connections") == 0);
    }
    disconnect();
    await().until(() -> pool("connections") + pool("inflaters") == 0);
  }

  /** Either flood would need more than the whole heap. */
  @ParameterizedTest
  @CsvSource({
    "http plain unread HTTP/2 responses, 1000",
    "http jdk unfinished TLS ClientHello, 7000"
  })
  void aFloodWithoutALoginCostsOtherClientsNothing(String name, int count) throws IOException {
    Case load = cases(name).findFirst().orElseThrow();
    start(load);
    try (Bystander bystander = new Bystander(node, "echo", Duration.ofMillis(100))) {
      for (int i = 0; i < count; i++) {
        try {
          load.state.approach().enter(connect(load));
        } catch (IOException _) {
          node.assertAlive(); // It can close a connection of the flood at any time.
        }
      }
      node.awaitQuiet();

      cases("http plain browser session")
          .findFirst()
          .orElseThrow()
          .state
          .approach()
          .enter(connect(load));
      bystander.assertServed();
    }
    assertThat(node.log())
        .contains("the memory for connections is full")
        .doesNotContain("memory is low", " ERROR ");
  }

  private void start(Case load) throws IOException {
    StringJoiner keys = new StringJoiner(", ").add("type: " + load.listener);
    keys.add(
        load.listener.equals("raw-unix")
            ? "bind: " + directory.resolve("socket")
            : "bind: '127.0.0.1:0'");
    switch (load.listener) {
      case "mqtt" -> keys.add("realm: bystander");
      case "http" ->
          keys.add(
              "mqtt: {realm: bystander}, long-poll: {receive-timeout: 10m, idle-timeout: 15s}");
      default -> {}
    }
    if (!load.engine.equals("plain")) {
      keys.add("tls: {development-certificate: true, engine: " + load.engine + "}");
    }
    if (load.state.name().contains("PROXY")) {
      keys.add("proxy-protocol: required, trusted-proxies: [127.0.0.0/8]");
    }
    node =
        new NodeProcess(
            directory,
            CONFIGURATION.formatted(keys),
            2,
            "-Xms192m",
            "-XX:+AlwaysPreTouch",
            "-XX:-UseG1GC",
            "-XX:+UseSerialGC");
    administrator =
        get(
            WampClient.connect(
                ClientConfig.builder(node.url("rs", "raw-tcp", "").toString(), Testbed.MASTER)
                    .authentication(
                        Authentication.wampCra(
                            "bootstrap", node.read("data/bootstrap-token").strip()))
                    .build()));
  }

  private RestingClient connect(Case load) throws IOException {
    SocketAddress address =
        load.listener.equals("raw-unix")
            ? UnixDomainSocketAddress.of(directory.resolve("socket"))
            : node.address("tested");
    clients.add(new RestingClient(address, !load.engine.equals("plain")));
    return clients.getLast();
  }

  /**
   * Opens connections in growing batches until one of the bounds is near, and returns their number.
   */
  private int fill(Case load, int countMax, long chargedMax) throws IOException {
    long deadline = System.nanoTime() + LOAD_TIME_MAX.toNanos();
    int count = 0;
    do {
      for (int end = Math.min(countMax, count + count / 4 + 1); count < end; count++) {
        load.state.approach().enter(connect(load));
      }
      if (count < 5) { // Large loads take the node longer than the client.
        node.awaitQuiet();
      }
    } while (count < countMax && charged() < chargedMax && System.nanoTime() - deadline < 0);
    return count;
  }

  private Usage usage() throws IOException {
    node.awaitQuiet();
    return new Usage(
        node.liveHeap(), node.residentBytes(), charged(), (Long) status().get("connections"));
  }

  /** Returns the sum of all pools, the unfinished messages, and the queued output. */
  private long charged() throws IOException {
    long bytes = pools().values().stream().mapToLong(Long.class::cast).sum();
    try (Wire wire = Wire.connect(node.address("admin-http"))) {
      HttpMessage.request("GET", "/metrics", Map.of(), new byte[0]).write(wire);
      return bytes
          + HttpMessage.read(wire)
              .text()
              .lines()
              .filter(line -> line.matches("starling_(unfinished|outbound)_bytes\\b.*"))
              .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
              .sum();
    }
  }

  private long pool(String name) {
    return (Long) pools().get(name);
  }

  private Map<?, ?> pools() {
    return (Map<?, ?>) status().get("memory_pools");
  }

  private Map<?, ?> status() {
    return (Map<?, ?>) get(administrator.call("starling.node.status")).args().getFirst();
  }

  private void disconnect() throws IOException {
    for (RestingClient client : clients) {
      client.close();
    }
  }

  @AfterEach
  void stop() throws IOException {
    try (NodeProcess _ = node;
        WampClient _ = administrator) {
      disconnect();
    }
  }
}
