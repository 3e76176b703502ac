package io.starling.openid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.auth.Authentication;
import io.starling.documents.json.Json;
import io.starling.testing.FullTier;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@FullTier
class RememberedLoginsTest {

  private static final String HOME = "com.home";

  @RegisterExtension final Site site = new Site();

  /**
   * Logs in by password on a raw socket, because Java's WebSocket hides the handshake's response.
   */
  private String logIn(Browser browser, String password, Map<String, String> more)
      throws IOException {
    URI address = URI.create("http://" + site.address());
    try (Socket socket = new Socket(address.getHost(), address.getPort())) {
      socket
          .getOutputStream()
          .write(
              ("GET /ws HTTP/1.1\r\n"
                      + "Host: %s\r\n"
                      + "Origin: %s\r\n"
                      + "Cookie: %s\r\n"
                      + "Connection: Upgrade\r\n"
                      + "Upgrade: websocket\r\n"
                      + "Sec-WebSocket-Version: 13\r\n"
                      + "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n"
                      + "Sec-WebSocket-Protocol: wamp.2.json\r\n\r\n")
                  .formatted(site.address(), address, browser.cookies())
                  .getBytes(StandardCharsets.UTF_8));
      StringBuilder head = new StringBuilder();
      while (head.indexOf("\r\n\r\n") < 0) {
        head.append((char) new DataInputStream(socket.getInputStream()).readByte());
      }
      head.toString()
          .lines()
          .filter(line -> line.startsWith("set-cookie: "))
          .forEach(line -> browser.store(line.substring(12)));
      Map<String, Object> hello = new HashMap<>(more);
      hello.putAll(
          Map.of(
              "roles",
              Map.of("caller", Map.of()),
              "authid",
              "bob",
              "authmethods",
              List.of("cookie", "password")));
      String answer = exchange(socket, List.of(1, HOME, hello));
      return answer.startsWith("[4,") ? exchange(socket, List.of(5, password, Map.of())) : answer;
    }
  }

  private static String exchange(Socket socket, List<?> message) throws IOException {
    byte[] text = Json.write(message).getBytes(StandardCharsets.UTF_8);
    assertThat(text.length).isLessThan(126);
    socket
        .getOutputStream()
        .write(
            ByteBuffer.allocate(6 + text.length)
                .put((byte) 0x81)
                .put((byte) (0x80 | text.length))
                .putInt(0)
                .put(text)
                .array());
    DataInputStream in = new DataInputStream(socket.getInputStream());
    int length = in.readUnsignedShort() & 0x7f;
    return new String(
        in.readNBytes(length < 126 ? length : in.readUnsignedShort()), StandardCharsets.UTF_8);
  }

  private Browser remembered(Map<String, String> hello) throws IOException {
    Browser browser = site.browser();
    assertThat(logIn(browser, "secret", hello)).contains("\"authmethod\":\"password\"");
    await().until(() -> welcome(browser).containsKey("authid"));
    return browser;
  }

  private Map<?, ?> welcome(Browser browser) {
    return browser.open("http://" + site.address()).join(HOME, Map.of());
  }

  @Test
  void theNextConnectionNeedsNoPasswordUntilTheLifetimeHasPassed() throws IOException {
    Browser browser = remembered(Map.of());
    assertThat(logIn(browser, "wrong", Map.of()))
        .contains("\"authmethod\":\"cookie\"", "\"authrole\":\"family,parents\"");
    assertThat(browser.open("https://example.org").join(HOME, Map.of()).get("reason"))
        .isEqualTo(Site.DENIED);

    site.advance(Duration.ofDays(7));

    assertThat(logIn(browser, "wrong", Map.of())).contains(Site.DENIED);
  }

  @Test
  void aLoginSurvivesARestartWithTheSameOrALongerLifetime() throws IOException {
    Browser browser = remembered(Map.of());

    site.restart();
    restartWith(Site.remember(Duration.ofDays(8), HOME));

    await().until(() -> welcome(browser).containsKey("authid"));
  }

  @Test
  void rememberingARealmAgainRevivesNoLogin() throws IOException {
    remembered(Map.of());

    restartWith(Site.remember(Duration.ofDays(7)));
    restartWith(Site.remember(Duration.ofDays(7), HOME));

    assertThat(site.admin("openid.login.list", HOME)).isEqualTo(List.of(List.of()));
  }

  @Test
  void restoringALongerLifetimeRevivesNoLogin() throws IOException {
    remembered(Map.of());

    restartWith(Site.remember(Duration.ofHours(1), HOME));
    site.advance(Duration.ofHours(2));
    restartWith(Site.remember(Duration.ofDays(7), HOME));

    assertThat(site.admin("openid.login.list", HOME)).isEqualTo(List.of(List.of()));
  }

  private void restartWith(OpenIdSettings.Remember remember) {
    site.remember = remember;
    site.restart();
  }

  @Test
  void aLoginThroughTheAuthenticatorOfASourceLastsAsLongAsThatSource() throws IOException {
    Map<String, Object> source =
        Map.of(
            "usernames", "all",
            "authmethod", "password",
            "listener", "http",
            "authenticator", Map.of("procedure", "com.login"));
    site.node
        .join(HOME, Authentication.wampCra("bob", "secret"))
        .register("com.login", _ -> Map.of("role", "family", "extra", Map.of("floor", "third")))
        .join();
    site.admin("source.add", HOME, source);

    Browser browser = remembered(Map.of());
    assertThat(welcome(browser).get("authextra")).isEqualTo(Map.of("floor", "third"));

    site.admin("source.delete", HOME, "all", "0.0.0.0/0", "password");
    site.admin("source.add", HOME, source);
    assertThat(welcome(browser).get("reason")).isEqualTo(Site.DENIED);
  }

  @Test
  void aLoginWithOneRoleIsRememberedWithThatRole() throws IOException {
    assertThat(welcome(remembered(Map.of("authrole", "family"))).get("authrole"))
        .isEqualTo("family");
  }

  @Test
  void aCookieFromBeforeTheLoginNeverBecomesValid() throws IOException {
    Browser browser = site.browser();
    logIn(browser, "wrong", Map.of());
    Browser planted = browser.copy();

    logIn(browser, "secret", Map.of());

    await().until(() -> welcome(browser).containsKey("authid"));
    assertThat(welcome(planted).get("reason")).isEqualTo(Site.DENIED);
  }

  @Test
  void aLogoutClosesTheOtherTabs() throws IOException {
    Browser browser = remembered(Map.of());
    List<Tab> tabs =
        Stream.generate(() -> browser.open("http://" + site.address())).limit(2).toList();
    tabs.forEach(tab -> tab.join(HOME, Map.of()));

    tabs.getFirst().send(6, Map.of(), "wamp.close.logout");

    assertThat(tabs.getLast().closeReason()).isEqualTo(Site.ENDED);
    assertThat(welcome(browser).get("reason")).isEqualTo(Site.DENIED);
  }

  @Test
  void disablingTheUserOrChangingThePasswordEndsTheLoginForGood() throws IOException {
    Browser first = remembered(Map.of());
    site.admin("user.disable", HOME, "bob");
    site.admin("user.enable", HOME, "bob");
    assertThat(welcome(first).get("reason")).isEqualTo(Site.DENIED);

    Browser second = remembered(Map.of());
    site.admin("user.update", HOME, "bob", Map.of("password", "another secret"));
    assertThat(welcome(second).get("reason")).isEqualTo(Site.DENIED);
  }
}
