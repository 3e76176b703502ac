package io.starling.tasks;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.security.authentication.LoginSecret;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class KeyScopesTest {

  private static final UUID PLAIN = new UUID(1, 2);

  private final KeyScopes scopes = new KeyScopes(LoginSecret.of(new byte[32]));

  @Test
  void endpointsAndSourcesGiveAKeyDifferentIds() {

    assertThat(List.of(PLAIN, scopes.idOf(PLAIN, "x", ""), scopes.idOf(PLAIN, "", "x")))
        .doesNotHaveDuplicates();
    assertThat(scopes.idOf(PLAIN, "", "")).isEqualTo(PLAIN);
  }
}
