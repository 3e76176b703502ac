package io.starling.node.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.settings.ConfigException;
import io.starling.settings.ConfigProblem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigurationErrorsTest {

  @Test
  void versionOneIsAcceptedAndIsTheDefault() {
    assertThat(Configurations.parse("c", "version: 1").configuration().version()).isOne();
    assertThat(Configurations.parse("c", "{}").configuration().version()).isOne();
    assertThatThrownBy(() -> Configurations.parse("c", "version: 0"))
        .hasMessageContaining("version: 0 is not allowed");
  }

  @Test
  void aNewerVersionIsTheOnlyErrorOfItsFile() {
    assertThatThrownBy(() -> Configurations.parse("c", "future: {}\nversion: 2"))
        .hasMessage("c:2:10: version: 2 needs a newer Starling; this release reads version 1");
  }

  @Test
  void anImageTagIsNotMistakenForTheVersionKey() {
    ConfigurationSources sources =
        ConfigurationSources.none().withEnvironment(Map.of("STARLING_VERSION", "1.2.3"));

    assertThat(Configurations.load(sources).warnings().toString())
        .doesNotContain("STARLING_VERSION");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {limit: {}}                                | c:1:2: limit: unknown key; did you mean 'limits'?
          {limits: {nestin: 3}}                      | c:1:11: limits.nestin: unknown key; did you mean 'nesting'?
          {listeners: {http: {port: 80}}}            | c:1:21: listeners.http.port: unknown key; write 'bind: HOST:PORT'
          {node: {data_dir: x}}                      | c:1:9: node.data_dir: unknown key; did you mean 'data-dir'?
          {node: {name: a b}}                        | c:1:15: node.name: 'a b' is not allowed; allowed: 1 to 255 letters, digits and . _ @ -
          {limits: {nesting: 0}}                     | c:1:20: limits.nesting: 0 is not allowed; allowed: 8 to 1024
          {limits: {message-size: 1GiB}}             | c:1:25: limits.message-size: 1GiB is not allowed; allowed: 1KiB to 64MiB
          {limits: {message-size: 4MB}}              | c:1:25: limits.message-size: '4MB' is not a size; write it like 4MiB, 512KiB or as a number of bytes
          {limits: {ping-interval: 10ms}}            | c:1:26: limits.ping-interval: 10ms is not allowed; allowed: off (no pings) or 1s to 1h
          {limits: {hello-timeout: off}}             | c:1:26: limits.hello-timeout: off is not allowed; allowed: 100ms to 10m
          {limits: {connections: -1}}                | c:1:24: limits.connections: -1 is not allowed; allowed: 0 (as many as the process may open) or 1 to 10000000
          {limits: {outbound-soft: 20MiB}}           | c:1:10: limits.outbound-hard: 16MiB is too small; it must be at least outbound-soft, which is 20MiB
          {limits: {message-size: 32MiB}}            | c:1:10: limits.outbound-hard: 16MiB is too small; it must be at least message-size, which is 32MiB
          {limits: {slow-receiver: dorp}}            | c:1:26: limits.slow-receiver: 'dorp' is not allowed; did you mean 'drop'?
          {transport: {loops: 2000}}                 | c:1:21: transport.loops: 2000 is not allowed; allowed: 0 (all processors but one) or 1 to 64
          {transport: {io: io_urinq}}                | c:1:18: transport.io: 'io_urinq' is not allowed; did you mean 'io_uring'?
          {log: {levels: {io.netty: loud}}}          | c:1:27: log.levels."io.netty": 'loud' is not allowed; allowed: off, error, warn, info, debug, trace
          {listeners: {http: {bind: 18080}}}         | c:1:27: listeners.http.bind[0]: '18080' is not an address; write host:port like 127.0.0.1:18080 or [::1]:18080, or a path with a slash for a Unix socket
          {listeners: {http: {bind: "1.2.3.4:99999"}}} | c:1:27: listeners.http.bind[0]: '1.2.3.4:99999' has a port outside the range 0 to 65535
          {listeners: {http: {bind: "1.2.3.456:80"}}} | c:1:27: listeners.http.bind[0]: '1.2.3.456:80' has a host that is not an IP address
          {listeners: {http: {bind: ./x.sock}}}      | c:1:27: listeners.http.bind[0]: './x.sock' is not host:port
          {listeners: {http: {bind: []}}}            | c:1:27: listeners.http.bind: missing; write host:port
          {listeners: {raw-unix: {bind: "h:1"}}}     | c:1:31: listeners.raw-unix.bind[0]: 'h:1' is not a path; write it like ./starling.sock
          {listeners: {raw-unix: {bind: [./a, ./b]}}} | c:1:31: listeners.raw-unix.bind: a raw-unix listener needs exactly one path
          {listeners: {raw-unix: {enabled: true}}}   | c:1:24: listeners.raw-unix.bind: missing; write the path of the socket
          {listeners: {raw-unix: {bind: ./x, socket-mode: 999}}} | c:1:49: listeners.raw-unix.socket-mode: '999' is not a file mode; write it in octal like 0660
          {listeners: {raw-tcp: {origins: ["*"]}}}   | c:1:33: listeners.raw-tcp.origins: has no meaning for type raw-tcp; it applies only to http, admin-http
          {listeners: {raw-unix: {tls: {development-certificate: true}}}} | c:1:30: listeners.raw-unix.tls: has no meaning for type raw-unix; it applies only to http, admin-http, raw-tcp, mqtt
          {listeners: {http: {path: ws}}}            | c:1:27: listeners.http.path: 'ws' is not allowed; write it like /ws
          {listeners: {http: {realms: [a, b..c]}}}   | c:1:33: listeners.http.realms[1]: 'b..c' is not a realm URI; write it like com.example.realm
          {listeners: {http: {origins: [example.com]}}} | c:1:31: listeners.http.origins[0]: 'example.com' is not an origin; write it like https://example.com
          {listeners: {http: {origins: ["https://*"]}}} | c:1:31: listeners.http.origins[0]: 'https://*' is not an origin; write it like https://example.com
          {listeners: {http: {serializers: []}}}     | c:1:34: listeners.http.serializers: must list at least one serializer, without duplicates
          {listeners: {http: {trusted-proxies: 10.0.0.1/8}}} | c:1:38: listeners.http.trusted-proxies[0]: '10.0.0.1/8' is not the first address of its CIDR block; did you mean '10.0.0.0/8'?
          {listeners: {http: {trusted-proxies: proxy}}} | c:1:38: listeners.http.trusted-proxies[0]: 'proxy' is not a CIDR block; write it like 10.0.0.0/8 or fd00::/8
          {listeners: {http: {proxy-protocol: required}}} | c:1:20: listeners.http.trusted-proxies: missing; proxy-protocol needs the addresses of the trusted proxies
          {listeners: {http: {tls: {}}}}             | c:1:26: listeners.http.tls.certificate: missing; give certificate and key, or development-certificate: true
          {listeners: {https: {enabled: true}}}      | c:1:21: listeners.https.tls.certificate: missing; give certificate and key, or development-certificate: true
          {listeners: {http: {tls: {certificate: c}}}} | c:1:26: listeners.http.tls.key: missing; set both certificate and key
          {listeners: {http: {tls: {certificate: c, development-certificate: true}}}} | c:1:68: listeners.http.tls.development-certificate: cannot be true if 'certificate' is set; remove one of the two keys
          {listeners: {http: {tls: {development-certificate: true, client-auth: required}}}} | c:1:26: listeners.http.tls.trust: missing; client-auth needs the trusted certificate authorities
          {listeners: {http: {tls: {development-certificate: true, versions: [TLSv1.1]}}}} | c:1:69: listeners.http.tls.versions[0]: 'TLSv1.1' is not allowed; did you mean 'TLSv1.2'?
          {listeners: {my: {bind: "h:1"}}}           | c:1:18: listeners.my.type: missing; Protocol: HTTP with WebSocket, HTTP administration, raw sockets, MQTT, or cluster links.
          {listeners: {my: {type: http}}}            | c:1:18: listeners.my.bind: missing; write host:port
          {listeners: {My: {type: http, bind: "h:1"}}} | c:1:18: listeners.My: is not a valid listener name; allowed: lower-case letters, digits and dashes
          {listeners: {raw-tcp: {bind: "127.0.0.1:18080"}}} | c:1:30: listeners.raw-tcp.bind[0]: 127.0.0.1:18080 is already used by the listener http
          {listeners: {cluster: {bind: "h:1"}}}      | c:1:23: listeners.cluster: accepts only cluster links, but no cluster is configured; set cluster.name and cluster.secret
          {listeners: {peers: {type: cluster, bind: "h:1"}}} | c:1:28: listeners.peers.type: the type cluster is allowed only for the listener named cluster
          {cluster: {name: c}}                       | c:1:11: cluster.secret: missing; a cluster needs either a shared secret or certificates in tls
          {cluster: {secret: 0123456789abcdef}}      | c:1:11: cluster.name: missing; set the same name on all nodes of the cluster
          {cluster: {join: localhost}}               | c:1:11: cluster.name: missing; set the same name on all nodes of the cluster
          {cluster: {name: a b, secret: 0123456789abcdef}} | c:1:18: cluster.name: 'a b' is not allowed; allowed: 1 to 64 letters, digits and . _ -
          {cluster: {name: c, secret: short}}        | c:1:29: cluster.secret: is too short; it needs at least 16 characters. Generate one with: openssl rand -hex 32
          {cluster: {name: c, secret: 0123456789abcdef, join: [a, "b:x"]}} | c:1:57: cluster.join[1]: 'b:x' is not HOST[:PORT]; write it like node-1.example.com or [::1]:18086
          {cluster: {name: c, secret: 0123456789abcdef, advertise: "ws://a"}} | c:1:58: cluster.advertise: 'ws://a' is not HOST[:PORT]; write it like node-1.example.com or [::1]:18086
          {cluster: {name: c, tls: {certificate: c, key: k}}} | c:1:26: cluster.tls.ca: missing; PEM file with the certificate authority that issues all nodes' certificates. Any holder of such a certificate can join, unless `secret` is also set.
          {cluster: {name: c, secret: 0123456789abcdef}, listeners: {cluster: {enabled: false}}} | c:1:18: cluster.name: a cluster needs the listener named cluster, but that listener is switched off or has another type
          {cluster: {name: c, secret: 0123456789abcdef}, listeners: {cluster: {path: /x}}} | c:1:76: listeners.cluster.path: has no meaning for type cluster; it applies only to http
          {realms: [{description: x}]}               | c:1:11: realms[0].uri: missing; The realm's URI, which clients send in HELLO.
          {realms: [{uri: a b}]}                     | c:1:17: realms[0].uri: 'a b' is not a realm URI; write it like com.example.realm
          {realms: [{uri: a}, {uri: a}]}             | c:1:27: realms[1].uri: a is defined twice
          {realms: [{uri: a, relay_custom_attributes: [_id, foo]}]} | c:1:46: realms[0].relay_custom_attributes[0]: '_id' is not a custom option; write it like _name or x_name
          {realms: [{uri: a, disclosure: no}]}       | c:1:32: realms[0].disclosure: 'no' is not allowed; allowed: negotiated, always, never
          {realms: [{uri: a, event_history: [{uri: a..b}]}]} | c:1:42: realms[0].event_history[0].uri: 'a..b' has an empty component, which needs match: wildcard
          {realms: [{uri: a, event_history: [{uri: wamp.session, match: prefix}]}]} | c:1:42: realms[0].event_history[0].uri: 'wamp.session' is reserved for the router; only events that clients publish are stored
          {realms: [{uri: a, event_history: [{uri: b}, {uri: b}]}]} | c:1:52: realms[0].event_history[1].uri: 'b' is listed twice
          {realms: [{uri: a, event_history: [{uri: b, event: 3}]}]} | c:1:45: realms[0].event_history[0].event: unknown key; did you mean 'events'?
          {realms: [{uri: a, users: [{username: u, groups: [x]}]}]} | c:1:51: realms[0].users[0].groups[0]: no group 'x'
          {realms: [{uri: a, users: [{username: u, password: pw, authorized_keys: [true]}]}]} | c:1:74: realms[0].users[0].authorized_keys[0]: expected a string, found true or false; put it in quotes
          {realms: [{uri: a, users: [{username: u, password: 12345678}]}]} | c:1:52: realms[0].users[0].password: expected a string, found a number; put it in quotes
          {realms: [{uri: a, users: [{username: u, password: [abc]}]}]} | c:1:52: realms[0].users[0].password: expected a string, found a list; put it in quotes
          {realms: [{uri: a, users: [{username: u, password: {abc}}]}]} | c:1:52: realms[0].users[0].password: expected a string, found keys with values; put it in quotes
          {realms: [{uri: a, users: [{username: u, enable: false}]}]} | c:1:50: realms[0].users[0].enable: unknown key; did you mean 'enabled'?
          {realms: [{uri: a, sources: [{usernames: all, authmethod: trust, network: 10.0.0.0/8}]}]} | c:1:75: realms[0].sources[0].network: unknown key; did you mean 'cidr'?
          {realms: [{uri: a, grants: [{permissions: wamp.call, roles: all, uri: b, deny: true}]}]} | c:1:80: realms[0].grants[0].deny: unknown key; did you mean 'effect: deny'?
          {realms: [{uri: a, grants: [{permissions: wamp.call, roles: all, uri: b.*, effect: deny}]}]} | c:1:71: realms[0].grants[0].uri: 'b.*' matches only a literal '*'; write 'b.' with match: prefix
          {realms: [{uri: a, grants: [{permissions: call, roles: all, uri: b, effect: deny}]}]} | c:1:43: realms[0].grants[0].permissions: 'call' is not a permission; did you mean 'wamp.call'?
          {realms: [{uri: a, users: [{username: u, password: "${PW}"}]}]} | c:1:52: realms[0].users[0].password: variables are not expanded here, so the secret is the literal text '${PW}'
          {cluster: {name: c, secret: "${CLUSTER_SECRET}"}} | c:1:29: cluster.secret: variables are not expanded here, so the secret is the literal text '${CLUSTER_SECRET}'
          {realms: [{uri: a, users: [{username: u, enabled: }]}]} | c:1:42: realms[0].users[0].enabled: has no value; write true or false, or null for the default
          {realms: [{uri: a, sources: [{usernames: all, authmethod: trust, cidr: }]}]} | c:1:66: realms[0].sources[0].cidr: has no value; write addresses such as 10.0.0.0/8, or null for the default
          {realms: [{uri: a, grants: [{permissions: wamp.call, roles: all, uri: b, effect: }]}]} | c:1:74: realms[0].grants[0].effect: has no value; write allow or deny, or null for the default
          {realms: [{uri: a, limits: {sessions_per_user: }}]} | c:1:29: realms[0].limits.sessions_per_user: has no value; write a limit, or null for the default
          {realms: [{uri: a, oauth2_issuers: [{issuer: "https://b", audiences: c, required_claims: {tenant: null}}]}]} | c:1:91: realms[0].oauth2_issuers[0].required_claims.tenant: has no value; write the value that tokens must have
          {realms: [{uri: a, groups: [{name: true}]}]}  | c:1:36: realms[0].groups[0].name: expected a string, found true or false; put it in quotes
          {realms: [{uri: a, security-enabled: true}]} | c:1:20: realms[0].security-enabled: unknown key; did you mean 'security_enabled'?
          {realms: [{uri: a, disclosur: never}]}     | c:1:20: realms[0].disclosur: unknown key; did you mean 'disclosure'?
          {cluster: {name: c, secret: ""}}           | c:1:29: cluster.secret: is empty; omit it if the nodes use only tls
          {cluster: {name: c, secret: 0123456789abcdef, join: ["wss://u:secret@h/?key=s"]}} | c:1:54: cluster.join[0]: 'wss://u:(hidden)@h/?key=(hidden)' is not HOST[:PORT]; write it like node-1.example.com or [::1]:18086
          {realms: [{uri: a, sources: [{usernames: [bob], authmethod: tls}]}]} | c:1:43: realms[0].sources[0].usernames[0]: no user 'bob'
          {realms: [{uri: a, prototype_uri: b}]}     | c:1:35: realms[0].prototype_uri: no realm 'b'
          {realms: {uri: a}}                         | c:1:10: realms: expected a list, found a mapping
          """)
  void mistakesAreToldWithKeyValuePlaceAndWhatIsAllowed(String yaml, String message) {
    assertThatThrownBy(() -> Configurations.parse("c", yaml))
        .isInstanceOf(ConfigException.class)
        .hasMessage(message);
  }

  @Test
  void allMistakesAreToldInTheOrderOfTheFile() {
    String yaml =
        """
        metrics: {enabled: maybe}
        limits:
          nesting: 0
          mailbox: lots
          ping-missed: 0
        listeners:
          http:
            binds: 127.0.0.1:1
        """;

    assertThatThrownBy(() -> Configurations.parse("starling.yaml", yaml))
        .hasMessage(
            """
            starling.yaml:1:20: metrics.enabled: 'maybe' is not allowed; write true or false
            starling.yaml:3:12: limits.nesting: 0 is not allowed; allowed: 8 to 1024
            starling.yaml:4:12: limits.mailbox: 'lots' is not a size; write it like 4MiB, 512KiB or as a number of bytes
            starling.yaml:5:16: limits.ping-missed: 0 is not allowed; allowed: 1 to 100
            starling.yaml:8:5: listeners.http.binds: unknown key; did you mean 'bind'?\
            """);
  }

  @Test
  void mistakesOfOtherSourcesNameThem() {
    ConfigurationSources sources =
        ConfigurationSources.none()
            .withEnvironment(
                Map.of(
                    "STARLING__LIMITS__NESTING", "x",
                    "STARLING__LIMIT__NESTING", "1",
                    "STARLING____NAME", "1",
                    "STARLING_ADMIN_REALM", "unused"))
            .withSettings(
                List.of(
                    "node.nam=x", "nonsense", "a..b=1", "realms[0].uri=x", "log.levels={a: [}"));

    assertThatThrownBy(() -> Configurations.load(sources))
        .hasMessage(
            """
            environment STARLING____NAME: has an empty part between its double underscores; write it like STARLING__LIMITS__NESTING
            --set nonsense: has no value; write it like key.path=value
            --set a..b: 'a..b' is not a key; write it like limits.nesting
            --set realms[0].uri: realms[0].uri: a single list item cannot be set; set the whole list: key=[a, b]
            environment STARLING__LIMIT__NESTING: limit: unknown key; did you mean 'limits'?
            --set node.nam: node.nam: unknown key; did you mean 'name'?
            environment STARLING__LIMITS__NESTING: limits.nesting: 'x' is not a whole number of at most 2147483647
            --set log.levels: log.levels: cannot be read: a value is missing\
            """);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          `// mine\\nlimits: {nesting: 9}`     | c:2:7: cannot be read: unexpected ':'; check the indentation, or quote the value
          `limits:\\n  nesting:\u00a09\\n  x: 1` | c:3:4: cannot be read: unexpected ':'; check the indentation, or quote the value
          `limits:\\n\u00a0\u00a0nesting: 9` | c:2:1: \u00a0\u00a0nesting: unknown key
          `limits: {nesting: 9}\\n---\\na: b` | c:3:1: a second YAML document begins here, after ---; expected only one
          `log: {level: "info\u00a0"}`       | c:1:14: log.level: 'info\u00a0' is not allowed; did you mean 'info'?; it has U+00A0, a no-break space, which is not a normal keyboard character
          """)
  void whatLooksRightAndIsNotIsExplained(String yaml, String message) {
    assertThatThrownBy(() -> Configurations.parse("c", yaml.replace("\\n", "\n")))
        .isInstanceOf(ConfigException.class)
        .hasMessageStartingWith(message);
  }

  @Test
  void variablesWithOneUnderscoreAreWarnedOf() {
    EffectiveConfiguration loaded =
        Configurations.load(
            ConfigurationSources.none()
                .withEnvironment(
                    Map.of(
                        "STARLING_LIMITS_MESSAGE_SIZE", "1MiB",
                        "STARLING_LISTENERS_ADMIN_HTTP_BIND", "127.0.0.1:1",
                        "STARLING_LIMITS__NESTING", "9",
                        "STARLING_NODE_PORT", "tcp://10.0.0.1:80",
                        "STARLING_URL", "ws://127.0.0.1",
                        "STARLING__NODE__NAME", "a\r")));

    assertThat(loaded.configuration().node().name()).isEqualTo("a");
    assertThat(loaded.warnings().stream().map(ConfigProblem::toString))
        .containsExactlyInAnyOrder(
            "environment STARLING_LIMITS_MESSAGE_SIZE: is ignored; to set limits.message-size,"
                + " write STARLING__LIMITS__MESSAGE_SIZE",
            "environment STARLING_LIMITS__NESTING: is ignored; to set limits.nesting, write"
                + " STARLING__LIMITS__NESTING",
            "environment STARLING_LISTENERS_ADMIN_HTTP_BIND: is ignored; to set"
                + " listeners.admin-http.bind, write STARLING__LISTENERS__ADMIN_HTTP__BIND");
  }

  @Test
  void fileThatCannotBeReadIsNamed(@TempDir Path folder) throws Exception {
    Path missing = folder.resolve("none.yaml");
    Path binary =
        Files.write(folder.resolve("binary.yaml"), "a: x\nb: \u00e4".getBytes(ISO_8859_1));

    assertThatThrownBy(() -> load(missing))
        .isInstanceOf(ConfigException.class)
        .hasMessage(missing + ": cannot be read: no such file");
    assertThatThrownBy(() -> load(binary))
        .isInstanceOf(ConfigException.class)
        .hasMessage(binary + ": cannot be read: it is not UTF-8 text; save it as UTF-8");
    assertThatThrownBy(() -> load(folder))
        .isInstanceOf(ConfigException.class)
        .hasMessage(folder + ": cannot be read: Is a directory");
  }

  @Test
  void unknownKeyOfARealmIsAWarningUnlessTheCheckIsStrict(@TempDir Path folder) throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("c.yaml"), "realms:\n- {uri: a, security_enabled: false, oidc: x}");
    String message =
        file
            + ":2:37: realms[0].oidc: unknown key; known here: uri, conformance, request_ids,"
            + " role_check, uri_strictness, disclosure, relay_custom_attributes,"
            + " call_timeout_maximum, trust_levels_by_authid, trust_levels_by_authrole,"
            + " event_history, deduplicate_by_transaction_hash, circuit_breakers, compatibility,"
            + " description, is_prototype, prototype_uri, is_sso_realm, sso_realm_uri,"
            + " allow_connections, security_enabled, authmethods, oauth2_issuers,"
            + " oauth2_close_on_expiry, ticket_close_on_expiry, dynamic_authenticator,"
            + " dynamic_authorizer, dynamic_authorizers, grant_precedence, binding_denials, limits,"
            + " users, groups, sources, grants, unresolved";

    // The keys of installed features follow.
    assertThat(load(file).warnings()).singleElement().asString().startsWith(message);
    assertThatThrownBy(
            () -> Configurations.load(ConfigurationSources.none().withFile(file).withStrictCheck()))
        .hasMessageStartingWith(message);
  }

  private static EffectiveConfiguration load(Path file) {
    return Configurations.load(ConfigurationSources.none().withFile(file));
  }
}
