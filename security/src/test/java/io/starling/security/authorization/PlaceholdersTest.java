package io.starling.security.authorization;

import static io.starling.wamp.uri.MatchPolicy.EXACT;
import static io.starling.wamp.uri.MatchPolicy.PREFIX;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.security.model.Grant;
import io.starling.security.model.Grant.Effect;
import io.starling.security.model.Permission;
import io.starling.security.model.Placeholders;
import io.starling.security.model.Resource;
import io.starling.security.model.Role;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlaceholdersTest {

  @ParameterizedTest
  @CsvSource({
    "dev.{authid}., bob, , dev.bob.temp, true",
    "dev.{authid}., bob, , dev.bobby.temp, false",
    "dev.{authid}, bob, , dev.bobby.temp, false",
    "dev.{authid}., bob, , dev.{authid}.temp, false",
    "dev.{authid}., , c1, dev.{authid}.temp, false",
    "dev.{authid}., bob.x, , dev.bob.x.temp, false",
    "dev.{authid}., bob.x, , dev.bob%2Ex.temp, true",
    "dev.{client_id}., bob, c1, dev.c1.temp, true",
    "dev.{client_id}., bob, , dev.c1.temp, false",
    "dev.{client_id}., bob, +, dev.c1.temp, false",
    "dev.{client_id}., bob, c1/a, dev.c1.a.temp, false",
    "dev.{client_id}., bob, {authid}, dev.bob.temp, false",
    "{client_id}., bob, starling, starling.user.update, false",
    "com.{authid}., bondy, , com.bondy.user.update, false",
  })
  void valueIsExactlyOneComponent(
      String prefix, String authid, String clientId, String uri, boolean allowed) {
    Policy.Subject subject =
        subject(grant(prefix, Effect.ALLOW)).with(new Placeholders(authid, clientId));

    assertThat(subject.allows(Permission.CALL, Uri.of(uri), EXACT)).isEqualTo(allowed);
    assertThat(subject.explain(Permission.CALL, Uri.of(uri), EXACT).isAllowed()).isEqualTo(allowed);
  }

  @Test
  void denialWithAPlaceholderWins() {
    Policy.Subject subject =
        subject(grant("dev.", Effect.ALLOW), grant("dev.{client_id}.", Effect.DENY))
            .withClientId("c1");

    assertThat(subject.allows(Permission.CALL, Uri.of("dev.c1.x"), EXACT)).isFalse();
    assertThat(subject.allows(Permission.CALL, Uri.of("dev.c2.x"), EXACT)).isTrue();
  }

  @Test
  void misplacedOrMisspeltPlaceholdersAreMistakes() {
    assertThat(Placeholders.mistake("dev.{authid}.", PREFIX)).isNull();
    assertThat(Placeholders.mistake("dev.{authid}", PREFIX)).endsWith("write 'dev.{authid}.'");
    assertThat(Placeholders.mistake("dev-{authid}", EXACT)).contains("whole component");
    assertThat(Placeholders.mistake("dev.${clientid}", EXACT)).contains("is not a placeholder");
  }

  private static Grant grant(String prefix, Effect effect) {
    return new Grant(
        Role.ALL, new Resource(Uri.of(prefix), PREFIX), effect, Set.of(Permission.CALL));
  }

  private static Policy.Subject subject(Grant... grants) {
    return new Policy(List.of(), List.of(grants)).of(Set.of());
  }
}
