package io.starling.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.settings.UnknownKey.Kind;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UnknownKeyTest {

  private static final List<String> REALM =
      List.of(
          "uri",
          "description",
          "allow_connections",
          "security_enabled",
          "authmethods",
          "prototype_uri",
          "limits",
          "users",
          "groups",
          "sources",
          "grants");
  private static final List<String> USER =
      List.of("username", "password", "authorized_keys", "groups", "aliases", "enabled", "meta");
  private static final List<String> SOURCE = List.of("usernames", "authmethod", "cidr", "meta");
  private static final List<String> GRANT =
      List.of("permissions", "roles", "resources", "uri", "match", "effect", "meta");

  private static UnknownKey judged(String object, String key) {
    return UnknownKey.of(
        key,
        switch (object) {
          case "realm" -> REALM;
          case "user" -> USER;
          case "source" -> SOURCE;
          default -> GRANT;
        });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          grant  | deny           | did you mean 'effect: deny'?
          grant  | Deny           | did you mean 'effect: deny'?
          grant  | type           | did you mean 'effect: allow' or 'effect: deny'?
          grant  | efect          | did you mean 'effect'?
          grant  | enabled        | this cannot be switched off; omit the whole section instead
          grant  | except         | conditions are not supported; the entry would apply unconditionally
          grant  | users          | did you mean 'roles'?
          source | network        | did you mean 'cidr'?
          source | cdir           | did you mean 'cidr'?
          source | disabled       | this cannot be switched off; omit the whole section instead
          user   | enable         | did you mean 'enabled'?
          source | ipAddress      | did you mean 'cidr'?
          grant  | 'deny '        | did you mean 'effect: deny'?
          user   | enabeld        | did you mean 'enabled'?
          user   | disabled       | did you mean 'enabled: false'?
          realm  | authMethods    | did you mean 'authmethods'?
          realm  | security-enabled | did you mean 'security_enabled'?
          realm  | enabled        | did you mean 'allow_connections: false'?
          realm  | source         | did you mean 'sources'?
          """)
  void keysThatWouldOpenSomethingInSilenceAreMistakes(String object, String key, String advice) {
    assertThat(judged(object, key))
        .isEqualTo(new UnknownKey(Kind.MISTAKE, "unknown key; " + advice));
  }

  @ParameterizedTest
  @CsvSource({
    "user, comment",
    "user, description",
    "grant, x-ticket",
    "grant, _deny",
    "source, note",
    "realm, oauth2",
    "realm, private_keys",
    "realm, info",
    "user, has_password"
  })
  void remarksAndKeysOfBondysDoNoHarm(String object, String key) {
    assertThat(judged(object, key).kind()).isEqualTo(Kind.REMARK);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "email", "mail", "phone", "full_name", "department", "id", "uuid", "created_at",
        "updated_at", "metadata", "descripton", "tenant", "owner", "tags", "label", "language",
        "title", "display_name", "oidc", "color", "priority", "order", "region", "team"
      })
  void keysOfOtherProgramsAreForeign(String key) {
    for (String object : List.of("realm", "user", "source", "grant")) {
      assertThat(judged(object, key).kind()).as(object).isEqualTo(Kind.FOREIGN);
    }
  }
}
