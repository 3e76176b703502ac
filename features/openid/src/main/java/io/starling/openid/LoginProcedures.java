package io.starling.openid;

import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.Argument.text;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.administration.AdminProcedure;
import io.starling.administration.Pages;
import io.starling.security.authentication.CookieLogins;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The procedures that list and end browser logins. */
record LoginProcedures(LoginValidity validity, Logouts logouts) {

  private static final String LOGIN_SHAPE =
      """
      BrowserLogin {
        id: string, authid: string, name: string, provider: string | null, groups: string[],
        issued_at: integer, expires_at: integer
      }
      """;

  AdminProcedure[] all() {
    return new AdminProcedure[] {
      ofRealm("openid.login.list", this::list)
          .returns(LOGIN_SHAPE + "[]")
          .inPages()
          .at("GET /realms/{realm}/browser_logins"),
      ofRealm("openid.login.revoke", this::revoke, text("login"))
          .returns("integer")
          .tells("openid.login.revoked")
          .at("DELETE /realms/{realm}/browser_logins/{login}"),
      ofRealm("openid.login.revoke_all", this::revokeAll)
          .returns("integer")
          .tells("openid.login.all_revoked")
          .at("POST /realms/{realm}/services/revoke_browser_logins")
    };
  }

  private Object list(AdminCall call) {
    return Pages.of(
        call,
        validity.table().in(call.realm().uri()).filter(validity::isValid),
        BrowserLogin::id,
        this::view);
  }

  /** Ends one login by its id, or all logins of an authid, and returns their number. */
  private Object revoke(AdminCall call) {
    Uri realm = call.realm().uri();
    BrowserLogin byId = validity.table().find(realm, call.text(0));
    List<BrowserLogin> logins =
        byId == null ? validity.table().ofUser(realm, call.text(0)).toList() : List.of(byId);
    if (logins.isEmpty()) {
      throw new AdminException(
          "no_such_login", "no browser login has the id or authid " + call.text(0));
    }
    logins.forEach(logouts::revoke);
    return logins.size();
  }

  /** Ends all logins of a realm in one transaction, and returns how many of them were valid. */
  private Object revokeAll(AdminCall call) {
    List<BrowserLogin> logins = validity.table().in(call.realm().uri()).toList();
    long valid = logins.stream().filter(validity::isValid).count();
    validity.table().revoke(logins);
    return valid;
  }

  private Map<String, @Nullable Object> view(BrowserLogin login) {
    CookieLogins.Login current = validity.resolve(login);
    BrowserLogin.OpenId openId = login.basis() instanceof BrowserLogin.OpenId basis ? basis : null;
    Map<String, @Nullable Object> view = new LinkedHashMap<>();
    view.put("id", login.id());
    view.put("authid", login.authid());
    view.put("name", openId == null ? login.authid() : openId.name());
    view.put("provider", openId == null ? null : openId.provider());
    view.put("groups", current == null ? List.of() : current.roles().stream().sorted().toList());
    view.put("issued_at", login.created().getEpochSecond());
    view.put("expires_at", validity.endOf(login).getEpochSecond());
    return view;
  }
}
