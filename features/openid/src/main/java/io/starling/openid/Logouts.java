package io.starling.openid;

import io.starling.openid.BrowserLogin.OpenId;
import io.starling.openid.provider.Grant;
import io.starling.openid.provider.Providers;
import io.starling.openid.provider.RunningProvider;
import io.starling.security.token.Token;
import io.starling.settings.Secret;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Ends logins on all nodes.
 *
 * <p>Threads: safe for all, except event loops.
 */
record Logouts(LoginTable table, Providers providers) {

  /**
   * Ends a login, and the user's other logins from the same session at the provider, which tabs
   * create by logging in at the same time. The refresh token is revoked in the background.
   */
  void logOut(BrowserLogin login) {
    end(login, table::end);
  }

  /** Like {@link #logOut(BrowserLogin)}, but also ends the work that the logins have started. */
  void revoke(BrowserLogin login) {
    end(login, table::revoke);
  }

  private void end(BrowserLogin login, Consumer<List<BrowserLogin>> removal) {
    if (!(login.basis() instanceof OpenId own)) {
      removal.accept(List.of(login));
      return;
    }
    Grant grant = table.grant(login);
    String session = own.sessionId();
    removal.accept(
        table
            .ofUser(login.realm(), login.authid())
            .filter(
                other ->
                    other.id().equals(login.id())
                        || (session != null && isOf(other, own.provider(), null, session)))
            .toList());
    Secret token = grant == null ? null : grant.refreshToken();
    RunningProvider provider = providers.find(login.realm(), own.provider());
    if (token != null
        && provider != null
        && provider.settings().fingerprint().equals(own.fingerprint())) {
      provider.requests().run(false, login.authid(), () -> revoke(provider, token), () -> {});
    }
  }

  /** Ends the logins that a verified logout token names. */
  void logOut(RunningProvider provider, Token token) {
    String tenant = provider.settings().tenants().tenantOf(token.issuer());
    table.end(
        table
            .in(provider.realm())
            .filter(
                login ->
                    login.basis() instanceof OpenId user && Objects.equals(user.tenant(), tenant))
            .filter(
                login ->
                    isOf(login, provider.settings().name(), token.subject(), token.text("sid")))
            .toList());
  }

  /** A login whose ID token had no {@code sid} is matched by its subject alone. */
  private static boolean isOf(
      BrowserLogin login, String provider, @Nullable String subject, @Nullable String sessionId) {
    if (!(login.basis() instanceof OpenId openId) || !openId.provider().equals(provider)) {
      return false;
    }
    return (sessionId == null || openId.sessionId() == null)
        ? openId.subject().equals(subject)
        : sessionId.equals(openId.sessionId());
  }

  private static void revoke(RunningProvider provider, Secret refreshToken) {
    try {
      provider.client().get().revoke(refreshToken);
    } catch (IOException failure) {
      provider.health().failed(failure);
    }
  }
}
