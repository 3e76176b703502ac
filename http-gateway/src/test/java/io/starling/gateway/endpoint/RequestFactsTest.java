package io.starling.gateway.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RequestFactsTest {

  @Test
  void headersAreFoundInAnyCase() {
    Map<String, String> headers =
        RequestFacts.headers(new DefaultHttpHeaders().add("X-Name", "ann").add("x-name", "bob"));

    assertThat(headers.get("X-NAME")).isEqualTo("ann, bob");
    assertThat(headers).hasToString("{x-name=ann, bob}");
  }
}
