package io.starling.kit.unruly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@FullTier
class UnrulyServiceTest {

  /** Sends requests in one go, and returns all that comes until the connection ends. */
  private static String told(UnrulyService service, String requests) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), service.port())) {
      socket.getOutputStream().write(requests.getBytes(StandardCharsets.UTF_8));
      socket.shutdownOutput();
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void eachRequestIsAnsweredInItsManner() throws IOException {
    try (UnrulyService service = UnrulyService.of(asked -> Page.text("for " + asked.target()))) {
      service.behave(
          asked -> asked.header("X-Way").equals("odd") ? Manner.EARLY_HINTS : Manner.HONEST);

      assertThat(
              told(
                  service,
                  "POST /a HTTP/1.1\r\nContent-Length: 4\r\n\r\nbody"
                      + "GET /b HTTP/1.1\r\nX-Way: odd\r\n\r\n"))
          .matches("(?s)HTTP/1.1 200 .*for /aHTTP/1.1 102 .*HTTP/1.1 103 .*HTTP/1.1 200 .*for /b");

      assertThat(service.asked()).extracting(Asked::target).containsExactly("/a", "/b");
    }
  }

  @Test
  void aTestSendsWhatNobodyHasAskedFor() throws IOException {
    try (UnrulyService service = UnrulyService.of(_ -> Page.text(""))) {
      try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), service.port())) {
        await().until(() -> service.lines().size() == 1);
        service.lines().getFirst().send("?");
        assertThat(socket.getInputStream().read()).isEqualTo('?');
      }
      await().until(() -> service.lines().isEmpty());
    }
  }

  @Test
  void aMistakeOfTheTestIsTold() throws IOException {
    UnrulyService service = UnrulyService.of(_ -> Page.text(null));
    assertThat(told(service, "GET / HTTP/1.1\r\n\r\n")).isEmpty();
    assertThatThrownBy(service::close).hasMessageContaining("mistake");
  }
}
