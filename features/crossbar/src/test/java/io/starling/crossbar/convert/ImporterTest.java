package io.starling.crossbar.convert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.documents.DocumentText;
import io.starling.documents.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ImporterTest {

  private static final String ROLES =
      "[{name: anonymous}, {name: staff, permissions: [{uri: 'shop.*', allow: {call: true}}]}]";

  @TempDir Path folder;

  @Test
  void aTypicalFileConvertsCompletely() {
    Conversion conversion =
        Importer.convert(
            Path.of(".crossbar/config.json"),
            router(
                "transports: [{type: websocket, endpoint: {type: tcp, port: 9000},"
                    + " auth: {anonymous: {type: static, role: staff}}}]"),
            Map.of());

    assertThat(conversion.omissions()).isEmpty();
    assertThat(conversion.notes()).isEmpty();
    assertThat(conversion.yaml())
        .endsWith(
            """
            node: {data-dir: ".crossbar/.starling"}
            listeners:
              http: {enabled: false}
              raw-tcp: {enabled: false}
              websocket-9000:
                type: http
                bind: "0.0.0.0:9000"
                extra-paths: ["*"]
                long-poll: {enabled: false}
                sse: {enabled: false}
            realms:
              - uri: shop
                compatibility: crossbar
                grant_precedence: most_specific
                authmethods: [anonymous]
                groups:
                  - {name: staff}
                sources:
                  - {usernames: anonymous, authmethod: anonymous, listener: websocket-9000, role: staff}
                grants:
                  - {roles: [staff], uri: shop., match: prefix, permissions: [wamp.call]}
            """);
  }

  @Test
  void theRolesThatCouldRegisterAnAuthenticatorOrAuthorizerGetItsExactGrant() {
    Conversion conversion =
        convert(
            """
            version: 2
            workers:
            - type: router
              realms:
              - name: shop
                roles:
                - {name: guest, authorizer: app.authorize}
                - {name: backend, permissions: [{uri: 'app.*', allow: {register: true}}]}
                - {name: partner, permissions: [{uri: 'app.*', allow: {register: true}}]}
                - name: customer
                  permissions:
                  - {uri: 'app.*', allow: {register: true}}
                  - {uri: 'app.auth*', allow: {register: false}}
              - name: logins
                roles: [{name: anonymous, permissions: [{uri: '*', allow: {register: true}}]}]
              transports:
              - type: websocket
                endpoint: {type: tcp, port: 9000}
                auth:
                  ticket: {type: dynamic, authenticator: app.login, authenticator-realm: logins}
            """);

    assertThat(conversion.yaml().lines().filter(it -> it.contains("exact")).map(String::strip))
        .containsExactly(
            "- {roles: [backend], uri: app.authorize, match: exact, permissions: [wamp.register]}",
            "- {roles: [partner], uri: app.authorize, match: exact, permissions: [wamp.register]}",
            "- {roles: [trusted], uri: app.authorize, match: exact, permissions: [wamp.register]}",
            "- {roles: [anonymous], uri: app.login, match: exact, permissions: [wamp.register]}",
            "- {roles: [trusted], uri: app.login, match: exact, permissions: [wamp.register]}");
    assertThat(conversion.notes())
        .singleElement()
        .asString()
        .contains("backend, partner", "app.authorize");
  }

  @Test
  void jsonAndYamlGiveTheSameResult() {
    String yaml = web("ws: {type: websocket}");

    assertThat(convert(Json.write(DocumentText.read(yaml))).yaml()).isEqualTo(convert(yaml).yaml());
  }

  @Test
  void version1HasItsActionsInThePermission() {
    String file =
        "workers: [{type: router, realms: [{name: shop, roles: [{name: anonymous, permissions:"
            + " [{uri: '*', call: true, publish: false}]}]}]}]";

    assertThat(convert(file).yaml()).contains("uri: \"\", match: prefix, permissions: [wamp.call]");
    assertThat(convert("version: 2\n" + file).yaml()).doesNotContain("grants");
    assertThat(convert("version: 2\n" + file).omissions().getFirst())
        .contains("/call is not known");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"true", "No", "0123", "1e3", "a #b", "a: b", "\"'\\", "é😀\u00a0\n", "{x}", "~"})
  void aTicketStaysTheSameText(String ticket) {
    Conversion conversion =
        convert(
            auth("ticket: {principals: {ann: {role: staff, ticket: '${TICKET}'}}}"),
            Map.of("TICKET", ticket));

    assertThat(at(conversion, "realms", 0, "users", 0, "password")).isEqualTo(ticket);
  }

  @Test
  void aTicketFromAVariableThatWasNotDecodedAdmitsNoClient() {
    String file = auth("ticket: {principals: {ann: {role: staff, ticket: '%s'}}}");
    String garbled = "gr\ufffdn";

    Conversion conversion = convert(file.formatted("${TICKET}"), Map.of("TICKET", garbled));

    assertThat(conversion.omissions())
        .singleElement()
        .asString()
        .contains("${TICKET} cannot be decoded");
    assertThat(conversion.yaml()).doesNotContain("sources", "users");
    assertThat(at(convert(file.formatted(garbled)), "realms", 0, "users", 0, "password"))
        .as("the same text in the file itself")
        .isEqualTo(garbled);
  }

  @Test
  void aSaltedSecretGivesOneRecordWhetherItIsDerivedOrNot() {
    String file =
        auth(
            "wampcra: {users: {ann: {role: staff, secret: '%s', salt: salt, iterations: 1, keylen:"
                + " 16}}}");
    String derived = "Eg+2z/z4syxD5yJSVsT4Nw=="; // The well-known PBKDF2 test vector.

    assertThat(convert(file.formatted("password")).yaml())
        .contains(derived)
        .isEqualTo(convert(file.formatted(derived)).yaml());
  }

  @Test
  void aPrincipalNeverGainsTheRoleOrSecretOfAnotherWithItsName() {
    Conversion conversion =
        convert(
            auth(
                "ticket: {principals: {ann: {role: staff, ticket: first}, bob: {role: staff,"
                    + " ticket: first}}}, wampcra: {users: {ann: {role: anonymous, secret: first},"
                    + " bob: {role: staff, secret: second, salt: s}}}"));

    assertThat(conversion.omissions()).hasSize(2).allMatch(it -> it.contains("a second principal"));
    assertThat(conversion.yaml()).doesNotContain("wampcra", "second");
  }

  @Test
  void eachPathKeepsItsLogins() {
    Conversion conversion =
        convert(
            web(
                "ws: {type: websocket}, in: {type: path, paths: {staff: {type: websocket,"
                    + " auth: {anonymous: {role: staff}}}}}"));

    assertThat(conversion.yaml())
        .contains(
            "listener: web-8080, path: /ws}", "listener: web-8080, path: /in/staff, role: staff}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ticket: {principals: {ann: {role: staff, ticket: '${UNSET}'}}} | ${UNSET}, which is not set
          ticket: {principals: {all: {role: staff, ticket: secret}}}     | name is reserved
          ticket: {type: function, create: a.b}                          | of type function
          ticket: {type: dynamic, authenticator: a.b, authenticator-realm: gone} | missing realm
          tls: {principals: {ann: {role: staff, certificate-sha1: 'AB'}}} | fingerprint
          anonymous-proxy: {type: static}                                | anonymous-proxy
          """)
  void aLoginThatIsNotConvertedAdmitsNoClient(String method, String problem) {
    Conversion conversion = convert(auth(method));

    assertThat(conversion.omissions()).singleElement().asString().contains(problem);
    assertThat(conversion.yaml()).doesNotContain("sources", "users");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {name: all, allow-by-default: true}                                                 | reserved
          {name: a, permissions: [{uri: '*', match: prefix, allow: {call: true}}]}             | special meaning
          {name: a, permissions: [{uri: 'a.{authid}', allow: {call: true}}]}                   | special meaning
          {name: a, permissions: [{uri: starling.user., match: prefix, allow: {call: true}}]}  | special meaning
          {name: a, permissions: [{uri: a.b, allow: {call: true}, validate: {call: T}}]}       | validation
          {name: a, permisions: [{uri: a.b, allow: {call: true}}]}                             | is not known
          """)
  void aPermissionThatIsNotConvertedGrantsNothing(String role, String problem) {
    Conversion conversion = convert(router("").replace(ROLES, "[" + role + "]"));

    assertThat(conversion.omissions()).singleElement().asString().contains(problem);
    assertThat(conversion.yaml()).doesNotContain("grants");
  }

  @Test
  void aSecondWorkerDoesNotReachTheRealmOfTheFirst() {
    Conversion conversion =
        convert(
            router("")
                + "- {type: router, realms: [{name: shop, roles: [{name: anonymous}]}],"
                + " transports: [{type: websocket, endpoint: {type: tcp, port: 9000}}]}");

    assertThat(conversion.omissions()).singleElement().asString().contains("a second realm");
    assertThat(conversion.yaml()).doesNotContain("sources");
  }

  @Test
  void aStaticFolderDoesNotRevealTheScriptsThatAServiceHid() throws IOException {
    String file = web("/: {type: static, directory: web}, cgi: {type: cgi, directory: web/cgi}");
    Files.createDirectory(folder.resolve("web"));
    assertThat(at(convert(file), "gateway", "files", 0, "path")).isEqualTo("/");

    Files.createDirectory(folder.resolve("web/cgi"));

    assertThat(convert(file).yaml()).doesNotContain("gateway");
    assertThat(convert(file).omissions()).anyMatch(it -> it.contains("/cgi hides"));
  }

  @Test
  void aCallerKeepsItsRestrictions() {
    Conversion conversion =
        convert(
            web(
                "call: {type: caller, realm: shop, role: staff, options: {key: app, secret: hush,"
                    + " require_ip: [192.168.1.1/255.255.255.0, 10.0.0.1], require_tls: true,"
                    + " post_body_limit: 8192, timestamp_delta_limit: 10}}"));

    assertThat(at(conversion, "http-bridge", "endpoints", 0))
        .isEqualTo(
            DocumentText.read(
                "{type: caller, path: /call, realm: shop, role: staff, listeners: [web-8080],"
                    + " require-ip: [192.168.1.0/24, 10.0.0.1/32], require-tls: true,"
                    + " body-size: 8192, key: app, secret: hush, timestamp-tolerance: 10s}"));
  }

  @Test
  void anOpenCallerWithARoleIsPublicAndReported() {
    Conversion conversion = convert(web("call: {type: caller, realm: shop, role: staff}"));

    assertThat(at(conversion, "http-bridge", "endpoints", 0, "public")).isEqualTo(true);
    assertThat(conversion.notes()).anyMatch(it -> it.contains("permissions of the role staff"));
  }

  @Test
  void originsAreNeverWidened() {
    Conversion conversion =
        convert(
            web(
                "ws: {type: websocket, options: {allow_null_origin: false, allowed_origins:"
                    + " ['https://*.example.com:443', 'http://localhost:*']}}"));

    assertThat(at(conversion, "listeners", "web-8080", "origins"))
        .isEqualTo(List.of("https://*.example.com"));
    assertThat(conversion.omissions()).singleElement().asString().contains("http://localhost:*");
  }

  @Test
  void originsOfOnePathThatAlsoRestrictAnotherAreReported() {
    String paths =
        "ws: {type: websocket}, admin: {type: websocket, options: {allowed_origins:"
            + " ['https://example.com:443']}}";

    assertThat(convert(web(paths)).omissions())
        .singleElement()
        .asString()
        .contains("different origins for the paths of one transport");
  }

  @Test
  void aComponentsCommandOmitsTheTransportOptionsThatOnlyCrossbarReads() {
    String container =
        "- {type: container, components: [{type: class, classname: a.B, realm: shop, transport:"
            + " {id: t, type: rawsocket, url: 'rs://a:1', options: {max_message_size: 9}}}]}\n";

    Conversion conversion = convert(router("") + container);

    assertThat(conversion.omissions())
        .singleElement()
        .asString()
        .contains("[{\"type\":\"rawsocket\",\"url\":\"rs://a:1\"}]");
    assertThat(conversion.notes()).singleElement().asString().contains("max_message_size");
  }

  @Test
  void authoritiesMakeAClientCertificateRequired() {
    Conversion conversion =
        convert(
            router(
                "transports: [{type: rawsocket, endpoint: {type: tcp, port: 9000, interface: '::1',"
                    + " tls: {key: k, certificate: c, ca_certificates: [ca]}}}]"));

    assertThat(conversion.yaml()).contains("bind: \"[::1]:9000\"", "client-auth: required");
  }

  @Test
  void storesAndCookiesAreConverted() {
    Conversion conversion =
        convert(
            web("ws: {type: websocket, cookie: {max_age: 3600}, auth: {cookie: {}, anonymous: {}}}")
                .replace(
                    "name: shop,",
                    "name: shop, store: {type: memory, limit: 7, event-history: [{uri: a.b}],"
                        + " call-queue: [{uri: a., match: prefix, limit: 50}]},"));

    assertThat(conversion.omissions()).isEmpty();
    assertThat(conversion.yaml())
        .contains(
            "{name: call-queue-1, uri: a., match: prefix, wait: \"1h\", max_waiting: 50}",
            "{uri: a.b, match: exact, events: 7}",
            "remember: {realms: [shop], listeners: [web-8080], lifetime: \"3600s\"}");
  }

  @Test
  void aCookieIsNotValidOnAPortThatAdmitsOtherClients() {
    String transport =
        "{type: websocket, endpoint: {type: tcp, port: PORT}, cookie: {}, auth: {cookie: {},"
            + " wampcra: {type: static, users: {USER: {secret: s, role: staff}}}}}";
    String first = "transports: [" + transport.replace("PORT", "1").replace("USER", "ann") + ", ";
    String second = transport.replace("PORT", "2") + "]";

    Conversion same = convert(router(first + second.replace("USER", "ann")));
    Conversion other = convert(router(first + second.replace("USER", "bob")));

    assertThat(same.omissions()).isEmpty();
    assertThat(same.yaml()).contains("authmethod: cookie, listener: websocket-2");
    assertThat(other.omissions()).singleElement().asString().contains("cookie logins");
    assertThat(other.yaml())
        .contains("listeners: [websocket-1]")
        .doesNotContain("authmethod: cookie, listener: websocket-2");
  }

  @Test
  void aComponentGetsACommandAndAPrivateSocketWithItsRole() {
    Conversion conversion =
        convert(
            router(
                "components: [{type: class, classname: my-app.Backend, realm: shop, role: trusted,"
                    + " extra: {text: \"it's\"}}]"));

    assertThat(conversion.omissions())
        .singleElement()
        .asString()
        .contains("import_module(\"my-app\").Backend", ".components-trusted.sock", "it'\\''s");
    assertThat(at(conversion, "listeners", "components-trusted", "socket-mode")).isEqualTo("0600");
    assertThat(conversion.yaml()).contains("listener: components-trusted, role: trusted}");
  }

  @Test
  void onlyAComponentThatConnectsWithTlsLoadsCertificates() {
    String container =
        "- {type: container, components: [{type: class, classname: a.B, realm: shop, transport:"
            + " {type: websocket, endpoint: {type: tcp, host: a, port: 1TLS}}}]}\n";
    String tls = ", tls: {hostname: a, ca_certificates: [ca.pem]}";

    assertThat(convert(router("") + container.replace("TLS", tls)).omissions())
        .singleElement()
        .asString()
        .containsSubsequence("optionsForClientTLS", "Component(**a)", "ca.pem");
    assertThat(convert(router("") + container.replace("TLS", "")).omissions())
        .singleElement()
        .asString()
        .doesNotContain("ssl");
  }

  @Test
  void everyOmissionIsListedWithItsLine() {
    StringBuilder file = new StringBuilder(router(""));
    file.repeat("- {type: guest, executable: node}\n", 150);

    List<String> omissions = convert(file.toString()).omissions();

    assertThat(omissions).hasSize(150);
    assertThat(omissions.getLast())
        .contains("config.json:" + file.toString().lines().count() + ": ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ws: {type: websocket, auth: null}                              | /ws/auth is invalid: expected an object
          ws: {auth: {}}                                                 | /ws is invalid: type is missing
          c: {type: caller, realm: shop, options: {require_tls: 'no'}}   | expected true or false
          c: {type: caller, realm: shop, options: {require_ip: [host]}}  | not a network
          c: {type: webhook, realm: shop, options: {topic: a, secret: s}} | not an option
          """)
  void anInvalidValueStopsTheImport(String paths, String problem) {
    assertThatThrownBy(() -> convert(web(paths)))
        .isInstanceOf(InvalidFileException.class)
        .hasMessageContaining("config.json:5: ")
        .hasMessageContaining(problem);
  }

  private Conversion convert(String text) {
    return convert(text, Map.of());
  }

  private Conversion convert(String text, Map<String, String> environment) {
    return Importer.convert(folder.resolve("config.json"), text, environment);
  }

  private static String auth(String methods) {
    return web("ws: {type: websocket, auth: {" + methods + "}}");
  }

  private static String web(String paths) {
    return router(
        "transports: [{type: web, endpoint: {type: tcp, port: 8080}, paths: {" + paths + "}}]");
  }

  private static String router(String more) {
    return "version: 2\nworkers:\n- type: router\n  realms: [{name: shop, roles: %s}]\n  %s\n"
        .formatted(ROLES, more);
  }

  private static Object at(Conversion conversion, Object... path) {
    Object value = DocumentText.read(conversion.yaml());
    for (Object step : path) {
      value =
          step instanceof Integer index
              ? ((List<?>) value).get(index)
              : ((Map<?, ?>) value).get(step);
    }
    return value;
  }
}
