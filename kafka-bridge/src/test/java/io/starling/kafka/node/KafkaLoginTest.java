package io.starling.kafka.node;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.starling.kafka.TestBroker;
import io.starling.kafka.feature.BrokerBridge;
import io.starling.kafka.feature.KafkaSettings;
import io.starling.kafka.link.TestCertificate;
import io.starling.kit.document.DocumentContext;
import io.starling.kit.http.OutboundPolicy;
import io.starling.kit.report.Losses;
import io.starling.kit.secret.NamedSecrets;
import io.starling.node.config.Configurations;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.Tracer;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.MemorySecrets;
import io.starling.store.log.JournalKeys;
import io.starling.testing.LongTier;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ways to log in that {@code kafka.clients} has, at a broker that asks for each of them. */
@LongTier
class KafkaLoginTest {

  private static final String PASSWORD = "a \"quoted\" pass\\word";
  private static final String MODULES = "org.apache.kafka.common.security.";

  @TempDir private static Path directory;
  private static TestBroker broker;
  private static HttpServer tokens;

  @BeforeAll
  static void start() throws Exception {
    TestCertificate.create(directory);
    String quoted = PASSWORD.replace("\\", "\\\\").replace("\"", "\\\"");
    broker =
        new TestBroker(
                Files.createDirectory(directory.resolve("broker")),
                Map.of("TLS", "SASL_SSL", "SCRAM", "SASL_PLAINTEXT", "OAUTH", "SASL_PLAINTEXT"),
                List.of(
                        "ssl.keystore.type=PKCS12",
                        "ssl.keystore.location=" + directory.resolve("keys.p12"),
                        "ssl.keystore.password=secret",
                        "listener.name.tls.sasl.enabled.mechanisms=PLAIN",
                        "listener.name.tls.plain.sasl.jaas.config="
                            + escaped(
                                MODULES
                                    + "plain.PlainLoginModule required user_ann=\""
                                    + quoted
                                    + "\";"),
                        "listener.name.scram.sasl.enabled.mechanisms=SCRAM-SHA-256,SCRAM-SHA-512",
                        "listener.name.scram.scram-sha-256.sasl.jaas.config="
                            + MODULES
                            + "scram.ScramLoginModule required;",
                        "listener.name.scram.scram-sha-512.sasl.jaas.config="
                            + MODULES
                            + "scram.ScramLoginModule required;",
                        "listener.name.oauth.sasl.enabled.mechanisms=OAUTHBEARER",
                        "listener.name.oauth.oauthbearer.sasl.jaas.config="
                            + MODULES
                            + "oauthbearer.OAuthBearerLoginModule required"
                            + " unsecuredLoginStringClaim_sub=\"broker\";")
                    .stream()
                    .reduce("", (all, line) -> all + line + "\n"))
            .start();
    broker.addScramUser("ann", PASSWORD);
    tokens = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    tokens.createContext(
        "/token",
        exchange -> {
          String form = new String(exchange.getRequestBody().readAllBytes(), US_ASCII);
          boolean isRight =
              form.equals("grant_type=client_credentials&scope=kafka")
                  && exchange
                      .getRequestHeaders()
                      .getFirst("Authorization")
                      .equals("Basic " + base64("ann:a+%22quoted%22+pass%5Cword"));
          byte[] answer =
              ("{\"access_token\":\"" + token() + "\",\"expires_in\":600}").getBytes(UTF_8);
          exchange.sendResponseHeaders(isRight ? 200 : 401, isRight ? answer.length : -1);
          if (isRight) {
            exchange.getResponseBody().write(answer);
          }
          exchange.close();
        });
    tokens.start();
  }

  private static String escaped(String value) {
    return value.replace("\\", "\\\\");
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  /** Brokers that are told nothing else take tokens without a signature. */
  private static String token() {
    long now = System.currentTimeMillis() / 1000;
    String claims = "{\"sub\":\"ann\",\"iat\":%d,\"exp\":%d}".formatted(now, now + 600);
    return base64("{\"alg\":\"none\"}").replace("=", "")
        + '.'
        + base64(claims).replace("=", "")
        + '.';
  }

  @AfterAll
  static void stop() {
    tokens.stop(0);
    broker.close();
  }

  /** Writes a record with a node's connection, which has to log in for it. */
  private static Map<String, Object> write(String listener, String password, String settings)
      throws IOException {
    Files.writeString(directory.resolve("password"), password);
    KafkaSettings kafka =
        Configurations.parse(
                directory.resolve("starling.yaml").toString(),
                """
                kafka:
                  clients:
                    default:
                      brokers: ["%s"]
                      login: {username: ann, password: {file: %s}, %s
                """
                    .formatted(broker.address(listener), directory.resolve("password"), settings))
            .configuration()
            .features()
            .of(KafkaSettings.class);
    assertThat(kafka.toString()).doesNotContain("quoted");
    assertThat(kafka.connections().toString()).doesNotContain("quoted");
    try (BrokerBridge bridge =
        ServiceLoader.load(BrokerBridge.Provider.class)
            .findFirst()
            .orElseThrow()
            .open(
                new BrokerBridge.Surroundings(
                    "node1",
                    new DocumentContext(
                        new MemorySecrets(new SecurityDirectory()),
                        Uri.of("master"),
                        _ -> true,
                        NamedSecrets.NONE),
                    new Losses(
                        "node1",
                        new MemorySecrets(new SecurityDirectory()),
                        _ -> true,
                        InstantSource.system(),
                        _ -> {}),
                    kafka.connections(),
                    Map.of(),
                    new MemoryBudget(64 << 20, 8 << 20),
                    4 << 20,
                    Files.createTempDirectory(directory, "spool"),
                    JournalKeys.NONE,
                    Tracer.NONE,
                    OutboundPolicy.DEFAULT))) {
      bridge
          .rules()
          .editor()
          .loadFile(
              "{\"id\": \"a\", \"producers\": [{\"realm\": \"realm1\", \"topics\": [\"logins\"]}]}",
              "test");
      return bridge.produce(Uri.of("realm1"), Map.of("topic", "logins", "value", 1L));
    }
  }

  @Test
  void withAPasswordOverTls() throws Exception {
    assertThat(
            write(
                "TLS",
                PASSWORD,
                "mechanism: plain}\n      tls: {ca: " + directory.resolve("ca.pem") + "}"))
        .containsEntry("topic", "logins");
  }

  @Test
  void withTlsThatOnlyThePropertiesAskFor() throws Exception {
    String properties =
        "{security.protocol: SASL_SSL, sasl.mechanism: PLAIN, ssl.truststore.type: PEM, ssl.truststore.location: %s}"
            .formatted(directory.resolve("ca.pem"));

    assertThat(write("TLS", PASSWORD, "mechanism: plain}\n      properties: " + properties))
        .containsKey("offset");
  }

  @Test
  void withAProofOfThePassword() throws Exception {
    assertThat(write("SCRAM", PASSWORD, "}")).containsEntry("topic", "logins");
    assertThat(write("SCRAM", PASSWORD, "mechanism: scram-sha-256}")).containsKey("offset");
  }

  @Test
  void withATokenOfAnAuthorizationServer() throws Exception {
    String settings =
        "mechanism: oauthbearer, scope: kafka, token-url: \"http://127.0.0.1:"
            + tokens.getAddress().getPort()
            + "/token\"}";

    assertThat(write("OAUTH", PASSWORD, settings)).containsEntry("topic", "logins");
    assertThatThrownBy(() -> write("OAUTH", "wrong", settings))
        .hasMessageContaining("retrieving token")
        .hasMessageNotContaining("wrong");
  }

  @Test
  void aWrongPasswordIsToldWithoutIt() {
    assertThatThrownBy(() -> write("SCRAM", "Guess", "}"))
        .hasMessageContaining("uthentication failed")
        .hasMessageNotContaining("Guess");
  }
}
