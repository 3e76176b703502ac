package io.starling.tasks.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CallerTest {

  private static final Caller WITHOUT_ENDPOINT = stored("starling", "");
  private static final Caller NORTH = stored("starling", "/north[]");

  private static Caller stored(String authmethod, String credential) {
    return Caller.from(
        new Fields(
            List.of(
                "http-bridge",
                "staff",
                authmethod,
                "starling",
                "EXTERNAL",
                "http-bridge",
                List.of("staff"),
                "",
                credential,
                0L,
                List.of())));
  }

  @Test
  void anEndpointKeepsItsTasksAcrossVersions() {
    assertThat(NORTH.isSameAs(WITHOUT_ENDPOINT)).isTrue();
    assertThat(WITHOUT_ENDPOINT.isSameAs(NORTH)).isTrue();
  }

  @Test
  void neitherAnotherEndpointNorAUserWithItsAuthidIsTheEndpoint() {
    assertThat(stored("starling", "/south[]").isSameAs(NORTH)).isFalse();
    assertThat(stored("oauth2", "/north[]").isSameAs(NORTH)).isFalse();
  }
}
