package io.starling.wamp.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextTest {

  @ParameterizedTest
  @CsvSource({
    "PT0S, 0 s",
    "PT10S, 10 s",
    "PT1.5S, 1500 ms",
    "PT-0.25S, -250 ms",
    "PT0.0000005S, 500 ns",
    "PT2M, 2 min",
    "PT36H, 36 h"
  })
  void aDurationHasAUnit(Duration duration, String text) {
    assertThat(DurationText.of(duration)).isEqualTo(text);
  }

  @Test
  void anAddressAfterAMissingMessageIsLeftOut() {
    IOException annotated = new IOException("null: /192.0.2.4:80", new NoRouteToHostException());

    assertThat(FailureText.of(annotated)).isEqualTo("no route to host");
  }

  @Test
  void wrappersAndSystemCallsAreLeftOut() {
    IOException reset =
        new IOException("recvAddress(..) failed with error(-104): Connection reset");

    assertThat(FailureText.of(new CompletionException(new IOException(reset))))
        .isEqualTo("Connection reset");
    assertThat(FailureText.of(new IOException("no token: io.netty.codec.DecoderException: bad")))
        .isEqualTo("no token: bad");
  }

  @Test
  void aFailureWithoutAUsefulMessageIsPutIntoWords() {
    assertThat(FailureText.of(new ClosedChannelException())).isEqualTo("the connection was closed");
    assertThat(FailureText.of(new TimeoutException())).isEqualTo("timeout");
    assertThat(FailureText.of(new UnknownHostException("shop"))).isEqualTo("unknown host: shop");
  }
}
