package io.starling.distribution.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.node.config.BindAddress;
import io.starling.node.config.Configuration;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.node.config.EffectiveConfiguration;
import io.starling.node.config.LimitSettings;
import io.starling.node.config.ListenerSettings;
import io.starling.node.config.LogSettings;
import io.starling.node.config.RealmEntry;
import io.starling.router.port.Quota;
import io.starling.settings.ConfigProblem;
import io.starling.settings.Origin;
import io.starling.wamp.serializer.Conformance;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigurationsTest {

  @Test
  void withoutAFileANodeIsInDevelopmentMode() {
    EffectiveConfiguration effective = Configurations.load(ConfigurationSources.none());

    assertThat(effective.developmentMode()).isTrue();
    assertThat(effective.warnings()).isEmpty();
    assertThat(effective.configuration().realms())
        .extracting(RealmEntry::uri)
        .containsExactly("realm1");
    Map<String, ListenerSettings> listeners = effective.configuration().listeners();
    assertThat(listeners).containsOnlyKeys("http", "admin-http", "raw-tcp", "raw-unix");
    assertThat(listeners.get("http"))
        .returns(ListenerSettings.Type.HTTP, ListenerSettings::type)
        .returns(true, ListenerSettings::enabled)
        .returns(List.of(BindAddress.parse("127.0.0.1:18080")), ListenerSettings::bind);
    assertThat(listeners.get("admin-http").bind()).hasToString("[127.0.0.1:18081]");
    assertThat(listeners.get("raw-tcp").bind()).hasToString("[127.0.0.1:18082]");
    assertThat(listeners.get("raw-unix").enabled()).isFalse();
  }

  @Test
  void withAFileThereIsNoRealmUnlessItHasOne() {
    EffectiveConfiguration effective = Configurations.parse("c", "");

    assertThat(effective.developmentMode()).isFalse();
    assertThat(effective.configuration().realms()).isEmpty();
    assertThat(effective.warnings())
        .extracting(ConfigProblem::toString)
        .containsExactly("realms: no realm is defined, so no client can join unless one is stored");
  }

  @Test
  void aRealmThatNobodyCanJoinIsWarnedOf() {
    EffectiveConfiguration effective =
        Configurations.parse(
            "c",
            """
            realms:
              - {uri: closed}
              - {uri: open, security_enabled: false}
              - {uri: ready, sources: [{usernames: all, authmethod: anonymous}]}
            """);

    assertThat(effective.warnings())
        .extracting(ConfigProblem::toString)
        .containsExactly(
            "c:2:5: realms[0]: closed has no sources, so no client can join; add"
                + " sources, or set security_enabled: false to allow everything");
  }

  @Test
  void realmsOfTheirOwnFileAreJoinedToTheOthers(@TempDir Path folder) throws Exception {
    Path realms =
        Files.writeString(
            folder.resolve("security_config.json"),
            """
            [
              {"uri": "b", "users": [{"username": "bob", "password": "open sesame"}]},
              {"uri": "a", "users": [{"username": "bob", "groups": ["devs"]}],
               "is_prototype": false}
            ]
            """);
    Path file =
        Files.writeString(
            folder.resolve("c.yaml"),
            """
            security: {realms-file: "%s"}
            realms: [{uri: a, groups: [{name: devs}], users: [{username: ann}]}]
            """
                .formatted(realms));

    Configuration joined =
        Configurations.load(ConfigurationSources.none().withFile(file)).configuration();

    assertThat(joined.realms()).extracting(RealmEntry::uri).containsExactly("a", "b");
    assertThat(joined.realms().getFirst().keys().users())
        .extracting(user -> user.get("username"))
        .containsExactly("ann", "bob");
  }

  @Test
  void aProblemInTheFileOfRealmsIsToldWithItsPlaceThere(@TempDir Path folder) throws Exception {
    Path realms =
        Files.writeString(
            folder.resolve("security_config.json"),
            """
            [{"uri": "a",
              "description": "twice",
              "users": [{"username": "bob", "groups": ["devs"]}]}]
            """);
    Path file =
        Files.writeString(
            folder.resolve("c.yaml"),
            """
            security: {realms-file: "%s"}
            realms: [{uri: a}]
            """
                .formatted(realms));

    assertThatThrownBy(() -> Configurations.load(ConfigurationSources.none().withFile(file)))
        .hasMessage(realms + ":3:44: realms[0].users[0].groups[0]: no group 'devs'");

    Files.writeString(file, Files.readString(file).replace("{uri: a}", "{uri: a, description: x}"));

    assertThatThrownBy(() -> Configurations.load(ConfigurationSources.none().withFile(file)))
        .hasMessageContaining(
            realms + ":2:3: realms[0].description: is set twice; it first appears at ");
  }

  @Test
  void passwordsAreNotShown() {
    String shown =
        Configurations.parse(
                "c", "realms: [{uri: a, users: [{username: ann, password: open sesame}]}]")
            .render();

    assertThat(shown).contains("{username: ann, password: \"(hidden)\"}").doesNotContain("sesame");
  }

  @Test
  void secretsInUrlsAreNotShown() {
    String shown =
        Configurations.parse(
                "c",
                """
                agents: {servers: {a: {url: "https://host/mcp?api_key=sesame", realm: realm1}}}
                realms:
                - uri: realm1
                  oauth2_issuers:
                  - {issuer: x, jwks_uri: "https://ann:sesame@host/keys", audiences: [x]}
                """)
            .render();

    assertThat(shown)
        .contains("https://host/mcp?api_key=(hidden)", "https://ann:(hidden)@host/keys")
        .doesNotContain("sesame");
  }

  @Test
  void remarksInRealmsAreWarnings() {
    EffectiveConfiguration loaded =
        Configurations.parse(
            "c",
            """
            realms:
            - uri: a
              security_enabled: false
              x-owner: ops
              users: [{username: ann, comment: "on leave"}]
              grants:
              - {permissions: wamp.call, roles: all, uri: com.shop.*}
            """);

    assertThat(loaded.warnings())
        .extracting(ConfigProblem::toString)
        .containsExactlyInAnyOrder(
            "c:4:3: realms[0].x-owner: unknown key, treated as a comment",
            "c:5:36: realms[0].users[0].comment: unknown key, treated as a comment",
            "c:7:47: realms[0].grants[0].uri: 'com.shop.*' matches only"
                + " a literal '*'; write 'com.shop.' with match: prefix");
  }

  @Test
  void anAmbiguousDenialDoesNotStopTheStart() {
    EffectiveConfiguration loaded =
        Configurations.parse(
            "c",
            """
            realms:
            - uri: a
              grants: [{permissions: wamp.call, roles: all, uri: com..keys., effect: deny}]
            """);

    assertThat(loaded.warnings()).anyMatch(it -> it.message().contains("is ambiguous"));
  }

  @Test
  void exampleFileSaysNothingButTheDefaults() {
    Path example = Path.of("src/main/dist/conf/starling.yaml");

    assertThat(Configurations.load(ConfigurationSources.none().withFile(example)).configuration())
        .isEqualTo(Configurations.parse("empty", "").configuration());
  }

  @Test
  void eachSourceOverridesThoseBeforeIt(@TempDir Path folder) throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("c.yaml"),
            """
            limits:
              nesting: 10
              uri-length: 100
              ping-missed: 3
              connections: 5
            """);

    EffectiveConfiguration effective =
        Configurations.load(
            ConfigurationSources.none()
                .withFile(file)
                .withEnvironment(
                    Map.of(
                        "STARLING__LIMITS__URI_LENGTH", "200",
                        "STARLING__LIMITS__PING_MISSED", "4",
                        "LIMITS__PING_MISSED", "9"))
                .withSettings(
                    List.of(
                        "limits.ping-missed=5",
                        "limits.ping-missed=6",
                        "limits.connections=null")));

    LimitSettings limits = effective.configuration().limits();
    assertThat(limits.messages().nesting()).isEqualTo(10);
    assertThat(limits.routing().uriLength()).isEqualTo(200);
    assertThat(limits.silence().pingMissed()).isEqualTo(6);
    assertThat(limits.connections().total()).isZero();
    assertThat(limits.routing().quotas().of(Quota.PENDING_CALLS)).isEqualTo(100_000);
    assertThat(effective.origin("limits.nesting"))
        .isEqualTo(new Origin.InFile(file.toString(), 2, 12));
    assertThat(effective.origin("limits.uri-length"))
        .isEqualTo(new Origin.Environment("STARLING__LIMITS__URI_LENGTH"));
    assertThat(effective.origin("limits.ping-missed"))
        .isEqualTo(new Origin.CommandLine("limits.ping-missed"));
    assertThat(effective.origin("limits.pending-calls")).isEqualTo(new Origin.Default());
  }

  @Test
  void listenersAreLaidOverThoseThatExistByName() {
    Map<String, ListenerSettings> listeners =
        Configurations.parse(
                "c",
                """
                listeners:
                  http: {bind: ["127.0.0.1:0", "[::1]:0"]}
                  raw-tcp: {enabled: false}
                  raw-unix: {bind: ./s.sock, socket-mode: 600}
                  https: {tls: {development-certificate: true}}
                  inner: {type: raw-tcp, bind: "10.0.0.1:5000", realms: [a.b]}
                """)
            .configuration()
            .listeners();

    assertThat(listeners.get("http").bind()).hasToString("[127.0.0.1:0, [::1]:0]");
    assertThat(listeners.get("http").type()).isEqualTo(ListenerSettings.Type.HTTP);
    assertThat(listeners.get("raw-tcp").enabled()).isFalse();
    assertThat(listeners.get("raw-unix").enabled()).isTrue();
    assertThat(listeners.get("raw-unix").socketMode()).hasToString("0600");
    assertThat(listeners.get("https").bind()).hasToString("[127.0.0.1:18083]");
    assertThat(listeners.get("https").type()).isEqualTo(ListenerSettings.Type.HTTP);
    assertThat(listeners.get("inner").realms()).containsExactly("a.b");
    assertThat(listeners).hasSize(6);
  }

  @Test
  void environmentReachesNamesWithDashesAndTakesValuesWordForWord() {
    EffectiveConfiguration effective =
        Configurations.load(
            ConfigurationSources.none()
                .withEnvironment(
                    Map.of(
                        "STARLING__LISTENERS__ADMIN_HTTP__BIND", "127.0.0.1:0",
                        "STARLING__LISTENERS__HTTP__ORIGINS", "*",
                        "STARLING__LISTENERS__RAW_TLS__TLS__CERTIFICATE", "a #b: c",
                        "STARLING__LISTENERS__RAW_TLS__TLS__KEY", "k",
                        "STARLING__LISTENERS__RAW_TLS__TLS__KEY_PASSWORD", "*x # {y}: ",
                        "STARLING__REALMS", "[{uri: a}, {uri: b, conformance: strict}]"))
                .withSettings(List.of("log.levels.\"io.netty\"=warn", "log.levels.x='debug'")));

    Map<String, ListenerSettings> listeners = effective.configuration().listeners();
    assertThat(listeners.get("admin-http").bind()).hasToString("[127.0.0.1:0]");
    assertThat(listeners.get("http").origins()).containsExactly("*");
    assertThat(listeners.get("raw-tls").tls())
        .satisfies(
            tls -> {
              assertThat(tls.certificate()).isEqualTo(Path.of("a #b: c"));
              assertThat(tls.keyPassword().reveal()).isEqualTo("*x # {y}: ");
            });
    assertThat(effective.configuration().realms())
        .extracting(RealmEntry::uri)
        .containsExactly("a", "b");
    assertThat(effective.configuration().log().levels())
        .isEqualTo(Map.of("io.netty", LogSettings.Level.WARN, "x", LogSettings.Level.DEBUG));
  }

  @Test
  void emptyVariableStandsForTheDefault() {
    EffectiveConfiguration effective =
        Configurations.load(
            ConfigurationSources.none()
                .withEnvironment(Map.of("STARLING__NODE__NAME", ""))
                .withSettings(List.of("realms=", "listeners.http.bind=null")));

    assertThat(effective.configuration().node().name()).isEqualTo("starling");
    assertThat(effective.configuration().realms()).hasSize(1);
    assertThat(effective.configuration().listeners().get("http").bind())
        .hasToString("[127.0.0.1:18080]");
    assertThat(effective.origin("node.name")).isEqualTo(new Origin.Default());
    assertThat(effective.origin("realms[7].uri")).isEqualTo(new Origin.Default());
  }

  @Test
  void conformancePresetsWhatIsNotSetAlone() {
    List<RealmEntry> realms =
        Configurations.parse(
                "c",
                """
                realms:
                  - uri: a
                  - {uri: b, conformance: strict, call_timeout_maximum: 90s}
                  - {uri: c, conformance: strict, request_ids: lenient}
                """)
            .configuration()
            .realms();

    assertThat(realms)
        .extracting(realm -> realm.routing().requestIds())
        .containsExactly(Conformance.LENIENT, Conformance.STRICT, Conformance.LENIENT);
    assertThat(realms)
        .extracting(realm -> realm.routing().roleCheck())
        .containsExactly(Conformance.LENIENT, Conformance.STRICT, Conformance.STRICT);
    assertThat(realms)
        .extracting(realm -> realm.routing().callTimeoutMaximum())
        .containsExactly(Duration.ZERO, Duration.ofSeconds(90), Duration.ZERO);
  }

  @Test
  void aGuessedProxyHeaderIsWarnedOf() {
    EffectiveConfiguration effective =
        Configurations.load(
            ConfigurationSources.none()
                .withSettings(
                    List.of(
                        "listeners.http.trusted-proxies=[10.0.0.0/8]",
                        "listeners.http.forwarded-header=x-forwarded-for",
                        "listeners.http.proxy-protocol=optional")));

    assertThat(effective.warnings())
        .extracting(ConfigProblem::toString)
        .singleElement()
        .asString()
        .startsWith(
            "--set listeners.http.proxy-protocol: listeners.http.proxy-protocol: with the value"
                + " 'optional'");
  }

  @Test
  void pagesOfAllHostsBelowADomainCanBeNamed() {
    List<String> origins =
        Configurations.load(
                ConfigurationSources.none()
                    .withSettings(List.of("listeners.http.origins=[\"https://*.example.com\"]")))
            .configuration()
            .listeners()
            .get("http")
            .origins();

    assertThat(origins).containsExactly("https://*.example.com");
  }

  @Test
  void pagesThatAdministerHaveToBeNamed() {
    EffectiveConfiguration effective =
        Configurations.load(
            ConfigurationSources.none()
                .withSettings(List.of("listeners.admin-http.origins=[\"*\"]")));

    assertThat(effective.configuration().listeners().get("admin-http").origins()).isEmpty();
    assertThat(effective.warnings())
        .singleElement()
        .asString()
        .contains("listeners.admin-http.origins: lists no origin");
  }

  @Test
  void developmentModeWarnsOfListenersThatOthersCanReach() {
    EffectiveConfiguration effective =
        Configurations.load(
            ConfigurationSources.none()
                .withSettings(
                    List.of(
                        "listeners.http.bind=0.0.0.0:18080",
                        "listeners.raw-tcp.bind=localhost:0",
                        "listeners.raw-unix.bind=./s.sock")));

    assertThat(effective.warnings())
        .extracting(ConfigProblem::toString)
        .containsExactly(
            "--set listeners.http.bind: listeners.http.bind: other machines can connect, and in"
                + " development mode anyone may do anything; to require logins, start the node with"
                + " a configuration file");
  }

  @Test
  void everythingThatIsShownCanBeLoadedAgain() {
    EffectiveConfiguration effective =
        Configurations.parse(
            "c",
            """
            node: {name: "1e3", data-dir: 'a "quoted" \\ folder'}
            listeners:
              http: {bind: ["[::1]:1", "h:2"], origins: [https://a.example:8443, "*"]}
              raw-unix: {bind: ./x.sock}
              https:
                trusted-proxies: [10.0.0.0/8, fd00::/8]
                proxy-protocol: optional
                tls: {certificate: c, key: k, client-auth: optional, trust: t, versions: TLSv1.3}
            realms:
              - {uri: a, description: "with: colon # and hash", relay_custom_attributes: [x_a]}
              - {uri: null.true, conformance: strict, role_check: lenient, description: null}
              - {uri: "true", description: "null", trust_levels_by_authid: {al: 5, "x.y": 0}}
              - uri: b
                event_history: [{uri: "", match: prefix, time: 2h}, {uri: .x, match: wildcard, events: 1}]
            limits: {idle-timeout: 36h, ping-interval: off, mailbox: 1500KiB}
            log: {levels: {io.netty: off, "x y": trace}}
            """);

    Configuration again = Configurations.parse("again", effective.render()).configuration();

    assertThat(again).isEqualTo(effective.configuration());
    assertThat(Configurations.parse("again", effective.render().replaceAll(" # c:.*", "")))
        .returns(effective.configuration(), EffectiveConfiguration::configuration);
  }

  /** Written, an asterisk lets in pages that would else need a login. */
  @Test
  void whatIsShownLetsInNoMorePagesWhenItIsLoaded() {
    String shown = Configurations.parse("c", "log: {level: warn}").render();

    EffectiveConfiguration again = Configurations.parse("again", shown);

    assertThat(shown).contains("# origins: [\"*\"]\n");
    assertThat(again.origin("listeners.http.origins")).isInstanceOf(Origin.Default.class);
    assertThat(again.warnings())
        .extracting(ConfigProblem::key)
        .noneMatch(key -> key.endsWith("origins"));
  }

  @Test
  void whatIsShownTellsWhereValuesComeFrom() {
    EffectiveConfiguration effective =
        Configurations.load(
            ConfigurationSources.none()
                .withEnvironment(Map.of("STARLING__NODE__NAME", "n1"))
                .withSettings(
                    List.of(
                        "listeners={https: {tls: {certificate: c, key: k, key-password: hush}}}",
                        "log.levels.\"io.netty\"=warn")));

    assertThat(effective.render())
        .startsWith(
            """
            version: 1
            node:
              name: n1 # environment STARLING__NODE__NAME
              data-dir: data
              bootstrap-nodes: 1
              hand-over-on-stop: off
              exit-on-disk-stall: 30s
            listeners:
              http:
                type: http
                enabled: true
                bind: [127.0.0.1:18080]
            """)
        .contains("\n    # origins: [\"*\"]\n", "\n    # origins: []\n")
        .contains(
            """
                tls:
                  certificate: c # --set listeners
                  key: k # --set listeners
                  key-password: "(hidden)" # --set listeners
            """)
        .contains("\nrealms:\n  - uri: realm1\n")
        .contains("\n    io.netty: warn # --set log.levels.\"io.netty\"\n")
        .doesNotContain("hush");
  }
}
