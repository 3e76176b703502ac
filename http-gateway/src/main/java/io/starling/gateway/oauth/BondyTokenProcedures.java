package io.starling.gateway.oauth;

import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.Argument.text;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminProcedure;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The procedures {@code bondy.oauth2.token.*}. As in Bondy, the client id selects nothing. */
record BondyTokenProcedures(RefreshTokens tokens) {

  List<AdminProcedure> all() {
    return List.of(
        ofRealm(
                "oauth2.token.revoke",
                this::revoke,
                text("client_id"),
                text("refresh_token").secret())
            .withNamedRealm()
            .tells("oauth2.token.revoked")
            .onlyForBondy(),
        ofRealm("oauth2.token.revoke_all", this::revokeAll, text("client_id"), text("authid"))
            .withNamedRealm()
            .tells("oauth2.token.revoked")
            .onlyForBondy());
  }

  private @Nullable Object revoke(AdminCall call) {
    tokens.revoke(call.realm().uri(), call.text(1));
    return null;
  }

  private @Nullable Object revokeAll(AdminCall call) {
    String authid = call.text(1);
    call.about(authid);
    tokens.revokeAll(call.realm().uri(), authid);
    return null;
  }
}
