package io.starling.contract;

import static org.awaitility.Awaitility.await;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.HotSpotDiagnosticMXBean.ThreadDumpFormat;
import io.starling.client.WampClient;
import io.starling.documents.DocumentText;
import io.starling.kit.Feature;
import io.starling.kit.FeatureProvider;
import io.starling.node.config.FeatureSettings;
import io.starling.settings.Schema;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A cluster of two nodes with two tenants, and what a node without configuration did before. */
final class Site implements AutoCloseable {

  /** The realm that example documents use. */
  static final String REALM = "realm1";

  static final String OTHER_REALM = "realm2";

  static final List<FeatureProvider<?>> PROVIDERS =
      Schema.defaults(FeatureSettings.class).providers();

  private static final String PASSWORD = "open sesame";

  /** {@code admin} administers the realm. {@code user} can use all its URIs. */
  private static final String TENANT =
      """
      uri: %s
      authmethods: [wampcra]
      users: [{username: admin, password: %s}, {username: user, password: %s}]
      sources: [{usernames: all, authmethod: wampcra, cidr: 127.0.0.0/8}]
      grants:
        - {permissions: [wamp.call], uri: starling., match: prefix, roles: [admin]}
        - permissions: [wamp.call, wamp.register, wamp.publish, wamp.subscribe]
          uri: ""
          match: prefix
          roles: [admin, user]
      event_history: [{uri: com., match: prefix, durable: true, size: 1MiB}]
      """;

  /** What features need before they accept documents. The parameter is the partner's address. */
  private static final String CONFIGURED =
      """
      cluster: {name: test, secret: "0123456789abcdef", link: {silence: 30s}}
      kafka: {clients: {default: {brokers: ["%s"]}}}
      """;

  final Path directory;
  final Map<FeatureProvider<?>, Feature> unconfigured = new HashMap<>();
  final String threadsWhenUnconfigured;
  final Member a;
  final Member b;

  /** Has a port, and refuses connections. It stands for the partners of all features. */
  private final SocketChannel partner;

  Site(Path directory) throws IOException {
    this(directory, "");
  }

  /** Starts nodes with more sections in their configuration. */
  Site(Path directory, String sections) throws IOException {
    this.directory = directory;
    this.partner =
        SocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    try (Member bare = Member.start(directory, "bare", "")) {
      PROVIDERS.forEach(provider -> unconfigured.put(provider, bare.feature(provider)));
      this.threadsWhenUnconfigured = dumpThreads(directory.resolve("threads.txt"));
    }
    String yaml = CONFIGURED.formatted(partner()) + sections;
    String listener = "listeners.cluster.bind=127.0.0.1:0";
    this.a = Member.start(directory, "a", yaml, listener);
    this.b =
        Member.start(
            directory,
            "b",
            yaml,
            listener,
            "cluster.join=" + a.node().listeners().get("cluster").getFirst());
    createRealm(REALM);
    createRealm(OTHER_REALM);
    await()
        .until(
            () ->
                a.context().cluster().nodes().size() == 2
                    && b.context().cluster().nodes().size() == 2);
  }

  private static String dumpThreads(Path file) throws IOException {
    ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
        .dumpThreads(file.toString(), ThreadDumpFormat.TEXT_PLAIN);
    return Files.readString(file);
  }

  /** Returns the host and port of a partner that is always down. */
  String partner() {
    return "127.0.0.1:" + partner.socket().getLocalPort();
  }

  void createRealm(String uri) {
    a.call("realm.create", DocumentText.read(TENANT.formatted(uri, PASSWORD, PASSWORD))).orFail();
    await().until(() -> !b.call("realm.get", uri).isError());
  }

  WampClient join(String realm, String user) {
    return Member.join(a.node(), realm, user, PASSWORD);
  }

  @Override
  public void close() throws IOException {
    b.close();
    a.close();
    partner.close();
  }
}
