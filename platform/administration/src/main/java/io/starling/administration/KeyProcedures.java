package io.starling.administration;

import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.AdminProcedure.ofUser;
import static io.starling.administration.Argument.text;

import io.starling.security.token.RealmKeys;
import io.starling.security.token.SigningKey;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The procedures {@code starling.key.*}: the keys that a realm signs tokens with. */
final class KeyProcedures {

  private static final String KEY_SHAPE =
      """
      SigningKey {
        id: string, algorithm: string, created_at: integer, retired_at: integer | null,
        public_key: Jwk {kty: string, use: string, crv: string, kid: string, x: string, y: string,
          alg: string, iat?: integer}
      }
      """;

  private final RealmKeys keys;

  KeyProcedures(RealmKeys keys) {
    this.keys = keys;
  }

  List<AdminProcedure> all() {
    return List.of(
        ofRealm("key.list", this::list)
            .returns("SigningKey[]")
            .inPagesBy("id")
            .at("GET /realms/{realm}/keys"),
        ofRealm("key.rotate", this::rotate)
            .returns(KEY_SHAPE)
            .tells("key.rotated")
            .at("POST /realms/{realm}/keys", "id"),
        ofRealm("key.revoke", this::revoke, text("id"))
            .returnsNothing()
            .tells("key.revoked")
            .at("DELETE /realms/{realm}/keys/{id}"),
        ofUser("key.jwks", call -> keys.publicKeys(call.realm().uri()))
            .returns("{keys: Jwk[]}")
            .at("GET /realms/{realm}/jwks"));
  }

  private Object list(AdminCall call) {
    return keys.of(call.realm().uri()).stream().map(KeyProcedures::view).toList();
  }

  private Object rotate(AdminCall call) {
    SigningKey made = keys.rotate(call.realm().uri());
    call.about(made.id());
    return view(made);
  }

  private @Nullable Object revoke(AdminCall call) {
    if (!keys.revoke(call.realm().uri(), call.text(0))) {
      throw new AdminException("no_such_key", "there is no key " + call.text(0));
    }
    return null;
  }

  private static Map<String, @Nullable Object> view(SigningKey key) {
    Instant retired = key.retired();
    Map<String, @Nullable Object> view = new LinkedHashMap<>();
    view.put("id", key.id());
    view.put("algorithm", "ES256");
    view.put("created_at", key.created().getEpochSecond());
    view.put("retired_at", retired == null ? null : retired.getEpochSecond());
    view.put("public_key", key.publicKey());
    return view;
  }
}
