package io.starling.tasks;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.MemberVersions;
import io.starling.security.authentication.LoginSecret;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class KeyScopesTest {

  private static final UUID PLAIN = new UUID(1, 2);

  private final Set<String> members = new HashSet<>(Set.of("a", "b", "c"));
  private final MemberVersions versions = new MemberVersions();
  private final OlderMembers older = new OlderMembers(versions, () -> members);
  private final KeyScopes scopes = new KeyScopes(LoginSecret.of(new byte[32]), older);

  @Test
  void keysGetTheirScopeWhenTheLastOlderMemberIsUpgradedOrRemoved() {
    versions.linked("b", 8);
    versions.linked("c", 8);
    versions.linked("b", 9);
    assertThat(scopes.idOf(PLAIN, "/call", "hook")).isEqualTo(PLAIN);

    members.remove("c");

    assertThat(List.of(PLAIN, scopes.idOf(PLAIN, "x", ""), scopes.idOf(PLAIN, "", "x")))
        .doesNotHaveDuplicates();
    assertThat(scopes.idOf(PLAIN, "", "")).isEqualTo(PLAIN);
  }

  @Test
  void onlyAMemberWithTheFirstVersionOfTasksSuspendsTheScopes() {
    versions.linked("b", 7);
    versions.linked("c", 9);
    assertThat(scopes.idOf(PLAIN, "/call", "")).isNotEqualTo(PLAIN);

    versions.linked("c", 8);
    assertThat(scopes.idOf(PLAIN, "/call", "")).isEqualTo(PLAIN);
  }
}
