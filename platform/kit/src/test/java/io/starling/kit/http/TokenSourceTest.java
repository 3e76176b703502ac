package io.starling.kit.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.starling.settings.Secret;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TokenSourceTest {

  @ParameterizedTest
  @CsvSource({
    "60, 60",
    "\"60\", 60",
    "60.0, 60",
    "null, 300",
    "0, 300",
    "-1, 300",
    "1e30, 31536000"
  })
  void theLifetimeIsReadAsIssuersWriteIt(String written, long seconds) {
    byte[] body =
        ("{\"access_token\": \"a\", \"scope\": [], \"expires_in\": " + written + "}")
            .getBytes(StandardCharsets.UTF_8);

    assertThat(TokenSource.Token.in(new Upstreams.Response(201, EmptyHttpHeaders.INSTANCE, body)))
        .isEqualTo(new TokenSource.Token(Secret.of("a"), Duration.ofSeconds(seconds)));
  }

  @Test
  void aTokenCanComeAsAForm() {
    assertThat(TokenSource.Token.in(response("scope=a%2Cb&access_token=t%2B0;k=&expires_in=60\n")))
        .isEqualTo(new TokenSource.Token(Secret.of("t+0;k="), Duration.ofSeconds(60)));
  }

  @Test
  void anErrorCanComeAsAForm() {
    assertThat(TokenSource.fieldsOf(response("error=invalid_client&error_description=no+such+app")))
        .isEqualTo(Map.of("error", "invalid_client", "error_description", "no such app"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "access_token=",
        "access_token=%E9",
        "access_token=a%0D%0Ab",
        "{\"access_token\": \"a\"",
        "<a href='/login?a=b&access_token=c'>"
      })
  void aMalformedResponseHasNoToken(String body) {
    assertThat(TokenSource.Token.in(response(body))).isNull();
  }

  private static Upstreams.Response response(String body) {
    return new Upstreams.Response(
        200, EmptyHttpHeaders.INSTANCE, body.getBytes(StandardCharsets.UTF_8));
  }
}
