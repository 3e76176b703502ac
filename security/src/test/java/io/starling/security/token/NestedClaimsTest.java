package io.starling.security.token;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NestedClaimsTest {

  private static Token with(Map<String, Object> claims) {
    return new Token("issuer", null, null, "key", Instant.EPOCH, claims);
  }

  @Test
  void keycloaksRealmAndClientRolesAreFound() {
    Token token =
        with(
            Map.of(
                "realm_access", Map.of("roles", List.of("employee")),
                "resource_access", Map.of("shop.example.com", Map.of("roles", List.of("buyer")))));

    assertThat(token.texts("realm_access.roles")).containsExactly("employee");
    assertThat(token.texts("resource_access.shop.example.com.roles")).containsExactly("buyer");
  }

  @Test
  void aClaimWithDotsInItsNameTakesPrecedence() {
    Token token = with(Map.of("a.b", "flat", "a", Map.of("b", "nested")));

    assertThat(token.text("a.b")).isEqualTo("flat");
  }

  @Test
  void aPathThatLeadsNowhereFindsNothing() {
    Token token = with(Map.of("a", List.of(Map.of("b", "x")), "c", Map.of("d", "y")));

    for (String path : List.of("a.b", "c.e", "c.d.e", "c.", ".c", "")) {
      assertThat(token.claim(path)).as(path).isNull();
    }
  }
}
