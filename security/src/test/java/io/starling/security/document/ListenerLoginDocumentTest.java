package io.starling.security.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.router.port.RealmSettings;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.DynamicAuthenticator;
import io.starling.security.model.ListenerLogin;
import io.starling.security.model.PasswordRecord;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Source;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Documents with sources for one listener, authorizers for single roles, and unsalted secrets. */
class ListenerLoginDocumentTest {

  private static RealmContent read(Map<String, Object> keys) {
    Map<String, Object> realm = new HashMap<>(keys);
    realm.put("uri", "shop");
    realm.put("groups", List.of(Map.of("name", "staff")));
    return RealmDocuments.read(
            List.of(new RealmDocuments.Document(realm, RealmSettings.lenient(Uri.of("shop")))),
            (_, _) -> List.of())
        .realms()
        .getFirst();
  }

  private static Source source(Map<String, Object> keys) {
    Map<String, Object> source = new HashMap<>(Map.of("usernames", "all", "authmethod", "ticket"));
    source.putAll(keys);
    return read(Map.of("sources", List.of(source))).sources().getFirst();
  }

  @Test
  void aSourceIsStoredWithAllItsKeys() {
    Source source =
        source(
            Map.of(
                "listener",
                "web",
                "path",
                "/ws",
                "role",
                "staff",
                "authenticator",
                Map.of("procedure", "com.login", "realm", "auth", "timeout", 900)));

    assertThat(source.login())
        .isEqualTo(
            new ListenerLogin(
                "web",
                "/ws",
                "staff",
                null,
                new DynamicAuthenticator(
                    Uri.of("com.login"),
                    Uri.of("auth"),
                    List.of(AuthMethod.TICKET),
                    Duration.ofMillis(900))));
    assertThat(StoredObjects.source(ObjectForms.source(source))).isEqualTo(source);
  }

  @Test
  void keysThatWouldHaveNoEffectAreErrors() {
    assertThatThrownBy(() -> source(Map.of("path", "/ws")))
        .hasMessageContaining("add the key 'listener'");
    assertThatThrownBy(() -> source(Map.of("listener", "web", "path", "ws")))
        .hasMessageContaining("write it like /ws");
    assertThatThrownBy(() -> source(Map.of("listener", "web", "role", "staff")))
        .hasMessageContaining(
            "is allowed only with the method anonymous or tls, or with an authenticator");
    assertThatThrownBy(
            () -> source(Map.of("listener", "web", "authmethod", "tls", "role", "anonymous")))
        .hasMessageContaining("must be a group");
    assertThatThrownBy(
            () -> source(Map.of("listener", "web", "authmethod", "anonymous", "role", "stuff")))
        .hasMessageContaining("no group 'stuff'");
    assertThatThrownBy(() -> read(Map.of("grant_precedence", "specific")))
        .hasMessageContaining("allowed: deny, most_specific");
  }

  @Test
  void authorizersOfRolesAreStoredWhereAnOlderNodeDoesNotAskThemAboutAllRoles() {
    RealmDefinition realm =
        read(Map.of(
                "grant_precedence",
                "most_specific",
                "dynamic_authorizers",
                List.of(Map.of("roles", List.of("staff", "anonymous"), "procedure", "com.may"))))
            .definition();

    Map<String, Object> stored = ObjectForms.definition(realm);

    assertThat(stored).containsOnlyKeys("uri", "grant_precedence", "dynamic_authorizers");
    assertThat(StoredObjects.definition(stored, realm.routing())).isEqualTo(realm);
  }

  @Test
  void anUnsaltedSecretIsStoredAloneAndOverridesADerivedKey() {
    PasswordRecord secret = PasswordRecord.Cra.unsalted("open sesame");
    Map<String, Object> stored = PasswordDocument.write(secret);
    assertThat(RealmDocuments.passwords(Map.of("password", stored))).containsExactly(secret);
    assertThat(stored).containsEntry("data", Map.of("secret", "open sesame"));

    Map<String, Object> withKey =
        Map.of(
            "protocol", "cra",
            "params", Map.of("kdf", "pbkdf2"),
            "data", Map.of("salt", "unused", "salted_password", "AAAA", "secret", "open sesame"));
    assertThat(RealmDocuments.passwords(Map.of("password", withKey))).containsExactly(secret);
    assertThat(DisguisedValues.plainPassword(List.of(withKey))).isEqualTo(List.of(stored));
  }
}
