package io.starling.distribution.config;

import com.sun.net.httpserver.HttpServer;
import io.starling.documents.json.Json;
import io.starling.node.Node;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.node.config.EffectiveConfiguration;
import io.starling.node.testing.PemPair;
import io.starling.transport.tls.SelfSigned;
import io.starling.wamp.auth.Hashes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bouncycastle.cert.X509CRLHolder;
import org.bouncycastle.cert.jcajce.JcaX509v2CRLBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;

/** A node whose configuration has every section and names every kind of file, and can be edited. */
final class FullyConfiguredNode implements AutoCloseable {

  static final Duration YEAR = Duration.ofDays(365);

  /** {@code <NAME>} stands for a file, whose extension decides its content. */
  private static final String TEMPLATE =
      """
      {"node": {"data-dir": <data>}, "transport": {"loops": 1}, "log": {"level": "error"},
       "listeners": {
         "http": {"bind": "127.0.0.1:0", "trusted-proxies": ["127.0.0.9/32"]},
         "admin-http": {"bind": "127.0.0.1:0"}, "cluster": {"bind": "127.0.0.1:0"},
         "raw-unix": {"bind": <socket>, "enabled": false},
         "mqtt": {"bind": "127.0.0.1:0", "realm": "shop", "enabled": false},
         "raw-tcp": {"bind": "127.0.0.1:0", "tls": {"certificate": <listener.crt>,
           "key": <listener.key>, "key-password": {"file": <key.txt>}, "client-auth": "optional",
           "trust": <clients.crt>, "revocation-list": <clients.crl>}}},
       "realms": [{"uri": "shop", "security_enabled": false}],
       "security": {"realms-file": <realms.json>, "oauth2": {"trust": <issuers.crt>}},
       "secrets": {"filed": {"file": <named.txt>}, "variable": {"env": "FIRST"}},
       "store": {"keys": {"file": <store.txt>}, "backups": <backups>,
         "backup-schedule": {"every": "1d"}},
       "cluster": {"name": "test", "zone": "a", "secret": {"file": <cluster.txt>},
         "tls": {"certificate": <cluster.crt>, "key": <cluster.key>, "ca": <nodes.crt>}},
       "metrics": {"procedures": [{"uri": "shop.order"}]},
       "outbound": {"trust": <outbound.crt>, "proxy": {"file": <proxy.txt>}},
       "agents": {"servers": {"one": {"url": "http://PARTNER/mcp", "realm": "shop",
         "token": {"file": <agent.txt>}, "headers": {"X-Key": {"file": <header.txt>}},
         "ca": <agent.crt>}}},
       "bridges": {"files": [<bridges.json>]},
       "gateway": {"specifications": [<apis.json>], "files": [{"path": "/files", "directory": <.>}]},
       "http-bridge": {"endpoints": [
         {"type": "publisher", "path": "/publish", "realm": "shop", "role": "anonymous",
          "key": "one", "secret": {"file": <bridge.txt>}},
         {"type": "webhook", "path": "/hook", "realm": "shop", "role": "anonymous", "topic": "a"}]},
       "kafka": {"rules": [<kafka.json>], "clients": {
         "one": {"brokers": ["PARTNER"], "login": {"username": "ann", "password": {"file": <kafka.txt>}},
           "tls": {"ca": <brokers.crt>, "certificate": <kafka.crt>, "key": <kafka.key>}},
         "two": {"brokers": ["PARTNER"], "login": {"mechanism": "oauthbearer", "username": "ann",
           "password": "hush", "token-url": "http://PARTNER/token"}}}},
       "mqtt-bridge": {"rules": [<mqtt.json>], "connections": {"one": {"urls": ["mqtts://PARTNER"],
         "login": {"username": "ann", "password": {"file": <mqtt.txt>}},
         "tls": {"ca": <remote.crt>, "certificate": <mqtt.crt>, "key": <mqtt.key>}}}},
       "postgres": {"connections": {"one": {"url": {"file": <postgres.url>},
         "password": {"file": <postgres.txt>},
         "tls": {"ca": <database.crt>, "certificate": <postgres.crt>, "key": <postgres.key>}}}},
       "rabbitmq": {"rules": [<rabbit.json>], "connections": {"one": {"urls": ["amqps://PARTNER"],
         "login": {"username": "ann", "password": {"file": <rabbit.txt>}},
         "tls": {"ca": <amqp.crt>, "certificate": <rabbit.crt>, "key": <rabbit.key>}}}},
       "telemetry": {"headers": {"X-Key": {"file": <telemetry.txt>}}}}
      """;

  /** Stands for all servers, and answers each request with 404. */
  private final HttpServer partner =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

  private final Path directory;
  private final String original;
  private final Node node;

  FullyConfiguredNode(Path directory) throws Exception {
    this.directory = directory;
    partner.start();
    Pattern files = Pattern.compile("<(.*?)>");
    for (MatchResult each : files.matcher(TEMPLATE).results().toList()) {
      rotate(directory.resolve(each.group(1)));
    }
    original =
        files
            .matcher(TEMPLATE.replace("PARTNER", partner()))
            .replaceAll(it -> Json.write(directory.resolve(it.group(1)).toString()));
    restore();
    node = Node.start(load(), "test");
    node.reloadFrom(this::load);
  }

  Node node() {
    return node;
  }

  String partner() {
    return "127.0.0.1:" + partner.getAddress().getPort();
  }

  Path file() {
    return directory.resolve("starling.yaml");
  }

  EffectiveConfiguration load() {
    return Configurations.load(
        ConfigurationSources.none()
            .withFile(file())
            .withEnvironment(Map.of("FIRST", "first value", "other", "second value")));
  }

  /** Gives a file other valid content, together with the files that must match it. */
  void rotate(Path file) throws Exception {
    String[] name = file.getFileName().toString().split("\\.", -1);
    // Fits into a URL, and is also the Base64 of a 32-byte key.
    String random = Hashes.sha256Hex(UUID.randomUUID().toString()).substring(0, 43);
    switch (name[name.length - 1]) {
      case "txt" ->
          Files.writeString(
              file, name[0].equals("proxy") ? "ann:" + random + "@" + partner() : random);
      case "url" -> Files.writeString(file, "postgresql://" + random + "@" + partner());
      case "json" -> Files.writeString(file, documents(name[0], "r" + random.substring(0, 8)));
      case "crt", "key", "crl" -> {
        SelfSigned made = PemPair.in(directory, name[0]).renew(YEAR);
        X509CRLHolder list =
            new JcaX509v2CRLBuilder(made.certificate(), Date.from(Instant.now()))
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(made.key()));
        Files.writeString(
            directory.resolve(name[0] + ".crl"), PemPair.pem("X509 CRL", list.getEncoded()));
      }
      default -> {} // A folder or a socket.
    }
  }

  private String documents(String kind, String name) {
    String document =
        switch (kind) {
          case "realms" -> "[{uri: NAME}]";
          case "bridges" ->
              "{name: NAME, enabled: false, urls: ['ws://PARTNER'], realms: [{uri: shop, topics:"
                  + " [{uri: a}]}]}";
          case "apis" ->
              "{id: NAME, realm_uri: shop, versions: {one: {base_path: /api, paths: {}}}}";
          case "kafka" -> "{id: NAME, producers: [{realm: shop, topics: [a], client_id: one}]}";
          case "mqtt" ->
              "{name: NAME, realm: shop, connection: one, paused: true, in: [{remote: a, topic:"
                  + " a}]}";
          default ->
              "{name: NAME, realm: shop, connection: one, paused: true, in: [{queue: a, topic:"
                  + " a}]}";
        };
    return document.replace("NAME", name).replace("PARTNER", partner());
  }

  /** Writes the original configuration. */
  void restore() throws IOException {
    Files.writeString(file(), original);
  }

  /** Returns the keys that a declared key stands for here, with dots before names and indexes. */
  List<String> instancesOf(String declared) {
    String[] parts = declared.split("\\.<name>|\\[]", -1);
    Stream<?> names =
        switch (parts.length == 1 ? null : find(parts[0])) {
          case Map<?, ?> map -> map.keySet().stream();
          case List<?> list -> IntStream.range(0, list.size()).boxed();
          case null, default -> Stream.empty();
        };
    return parts.length == 1
        ? List.of(declared)
        : names.map(name -> parts[0] + "." + name + parts[1]).toList();
  }

  /** Returns a key's original value; null if it is not written. */
  @Nullable Object find(String key) {
    Object value = Json.read(original);
    for (String name : key.split("\\.", -1)) {
      value = value instanceof Map<?, ?> map ? map.get(name) : null;
    }
    return value;
  }

  /** Writes the original configuration with other values for some keys. */
  void write(Map<String, ?> changes) throws IOException {
    Object all = Json.read(original);
    for (Map.Entry<String, ?> change : changes.entrySet()) {
      all = with(all, List.of(change.getKey().split("\\.")), change.getValue());
    }
    Files.writeString(file(), Json.write(all));
  }

  private static Object with(@Nullable Object section, List<String> path, Object value) {
    if (path.isEmpty()) {
      return value;
    }
    List<String> rest = path.subList(1, path.size());
    if (section instanceof List<?> list) {
      List<Object> items = new ArrayList<>(list);
      int index = Integer.parseInt(path.getFirst());
      items.set(index, with(items.get(index), rest, value));
      return items;
    }
    Map<Object, Object> members =
        new LinkedHashMap<>(section instanceof Map<?, ?> map ? map : Map.of());
    members.put(path.getFirst(), with(members.get(path.getFirst()), rest, value));
    return members;
  }

  @Override
  public void close() {
    node.drain();
    partner.stop(0);
  }
}
