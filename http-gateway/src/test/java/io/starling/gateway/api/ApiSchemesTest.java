package io.starling.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.testing.SmallNode;
import io.starling.security.model.Cidr;
import io.starling.testing.FullTier;
import io.starling.transport.ProxySettings;
import io.starling.transport.ProxySettings.Way;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An API with {@code schemes}, at listeners that trust the proxy in front of them, or do not. */
@Timeout(60)
@FullTier
class ApiSchemesTest {

  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private static final String SPECIFICATION =
      """
      {"id": "schemes", "realm_uri": "com.market", "versions": {"1": {"base_path": "/", "paths": {
        "/page": {"schemes": ["https"],
                  "get": {"action": {"type": "static", "body": "{{request.scheme}}"},
                          "response": {"on_result": {"body": "{{action.result.body}}"}}}}}}}}
      """;

  private static SmallNode node;

  @BeforeAll
  static void start() {
    node = GatewayNode.start("realms: [{uri: com.market, security_enabled: false}]");
    node.joinAsRoot().call("starling.api.load", SPECIFICATION).join();
    node.open("alone", listener -> listener);
    node.open("behind", listener -> listener.withProxies(trusted(Way.EITHER)));
    node.open("nginx", listener -> listener.withProxies(trusted(Way.X_FORWARDED_FOR)));
    node.open("other", listener -> listener.withProxies(trusted(Way.FORWARDED)));
  }

  private static ProxySettings trusted(Way way) {
    return new ProxySettings(Cidr.parse("127.0.0.0/8")::contains, ProxySettings.Header.OFF, way);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "behind | X-Forwarded-Proto: https                                               | 200",
        "behind | X-Forwarded-Proto: http                                                | 404",
        "behind | Forwarded: for=192.0.2.7;proto=https                                   | 200",
        "behind | Forwarded: for=192.0.2.7                                               | 404",
        "behind | X-Other: https                                                         | 404",
        // A client that calls by http has written the first, its proxy has added the second.
        "behind | X-Forwarded-For: 192.0.2.7 + X-Forwarded-Proto: https, http            | 404",
        // Two proxies, of which the client has called the first.
        "behind | X-Forwarded-For: 192.0.2.7, 127.0.0.2 + X-Forwarded-Proto: https, http | 200",
        // Only what the proxy writes counts, not what it passes on.
        "nginx  | X-Forwarded-Proto: http + Forwarded: for=192.0.2.7;proto=https         | 404",
        "nginx  | X-Forwarded-Proto: https                                               | 200",
        "other  | X-Forwarded-Proto: https                                               | 404",
        "other  | X-Forwarded-Proto: http + Forwarded: for=192.0.2.7;proto=https         | 200",
        "alone  | X-Forwarded-Proto: https                                               | 404",
        "alone  | Forwarded: for=192.0.2.7;proto=https                                   | 404"
      })
  void theSchemeIsThatOfTheTrustedProxy(String listener, String headers, int status)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(
            URI.create("http://" + node.listeners().get(listener).getFirst() + "/page"));
    for (String header : headers.split(" \\+ ", -1)) {
      String[] parts = header.split(": ", 2);
      request.header(parts[0], parts[1]);
    }

    HttpResponse<String> answer = CLIENT.send(request.build(), BodyHandlers.ofString());

    assertThat(answer.statusCode()).isEqualTo(status);
    assertThat(answer.body()).contains(status == 200 ? "https" : "not_found");
  }
}
