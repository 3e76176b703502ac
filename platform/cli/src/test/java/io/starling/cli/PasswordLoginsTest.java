package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.auth.Authentication;
import io.starling.wamp.auth.DeviceSecret;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Builds the client's configuration from options, and connects to nothing. */
class PasswordLoginsTest {

  private static List<String> offered(String options) {
    ClientOptions client = new ClientOptions();
    new CommandLine(client)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .parseArgs(("--authid ann --secret sesame --url " + options).split(" "));
    return client.builder().build().authentications().stream().map(Authentication::method).toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ws://127.0.0.1/ws",
        "rs://[::1]",
        "localhost:18080",
        "rs+unix:///starling.sock",
        "wss://router.invalid/ws",
        "rss://localhost --insecure"
      })
  void thePasswordItselfIsTheLastChoice(String options) {
    assertThat(offered(options)).containsExactly("wampcra", "wamp-scram", "password", "ticket");
  }

  @Test
  void aDeviceSecretIsSentBecauseTheRouterCannotVerifyAProofOfIt() {
    assertThat(PasswordLogins.offer("ann", DeviceSecret.generate(), true))
        .extracting(Authentication::method)
        .startsWith("password", "ticket");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ws://router.invalid/ws",
        "rs://192.0.2.1",
        "ws://127.0.0.1.invalid/ws",
        "ws://localhost.invalid/ws",
        "ws://localhost@router.invalid/ws",
        "ws://127.0.0.1/ws,ws://router.invalid/ws"
      })
  void thePasswordNeverLeavesTheMachineUnencrypted(String options) {
    assertThat(offered(options)).containsExactly("wampcra", "wamp-scram");
    assertThatThrownBy(() -> offered(options + " --authmethod password"))
        .hasMessageContaining("unencrypted");
  }

  @Test
  void anUnverifiedRouterGetsThePasswordOnlyOnRequest() {
    String options = "wss://router.invalid/ws --insecure";

    assertThat(offered(options)).containsExactly("wampcra", "wamp-scram");
    assertThat(offered(options + " --authmethod password")).containsExactly("password");
  }

  @Test
  void methodsThatCannotWorkAreLeftOut() {
    assertThat(offered("wss://router.invalid/ws --channel-binding tls-exporter"))
        .containsExactly("wamp-scram");
    assertThat(PasswordLogins.offer("ann", "open\tsesame", false))
        .extracting(Authentication::method)
        .containsExactly("wampcra");
  }
}
