package io.starling.openid;

import io.starling.openid.provider.ProviderSettings;
import io.starling.security.directory.Change;
import io.starling.security.directory.Realm;
import io.starling.security.token.SecretStore.Writing;
import io.starling.wamp.uri.Uri;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps ended logins from becoming valid again.
 *
 * <p>A login that has lost its groups, or has timed out, is invalid but still stored. Each change
 * that could revive such a login removes it in the same transaction. During a transaction, {@link
 * LoginValidity} still sees the state before it.
 *
 * <p>Threads: safe for all.
 */
record EndedLogins(LoginValidity validity) {

  /** Removes the logins that a new group, prototype or dynamic authenticator could revive. */
  void follow(Change change, Writing writing) {
    if ((change instanceof Change.RulesChanged
            || change instanceof Change.DefinitionChanged
            || change instanceof Change.SourcesChanged)
        && validity.table().all().findAny().isPresent()) {
      Set<Uri> realms =
          Stream.concat(
                  Stream.of(change.realm()),
                  validity.directory().inheriting(change.realm()).stream().map(Realm::uri))
              .collect(Collectors.toSet());
      remove(writing, login -> realms.contains(login.realm()) && validity.isOrphaned(login));
    }
  }

  /** Removes the logins that an edit of their provider could revive. */
  void providerEdited(Uri realm, ProviderSettings before, ProviderSettings after, Writing writing) {
    // This node's clock decides only if it must, because it may be wrong.
    Predicate<BrowserLogin> hasEnded =
        before.lifetimes().equals(after.lifetimes())
            ? validity::isOrphaned
            : Predicate.not(validity::isValid);
    Predicate<BrowserLogin> hasLostTenant =
        login ->
            login.basis() instanceof BrowserLogin.OpenId user
                && !(before.tenants().allows(user.tenant())
                    && after.tenants().allows(user.tenant()));
    LoginTable table = validity.table();
    for (BrowserLogin login : table.in(realm).filter(it -> it.isAt(before.name())).toList()) {
      if (hasLostTenant.test(login)) {
        table.revoke(writing, login);
      } else if (hasEnded.test(login)) {
        table.remove(writing, login);
      } else {
        table.remap(writing, login, before, after);
      }
    }
  }

  /**
   * Removes the remembered logins that this node's settings do not allow, because the next edit of
   * the configuration file could revive them. It waits for the disk.
   */
  void removeUnremembered() {
    OpenIdSettings.Remember remember = validity.remember();
    LoginTable table = validity.table();
    table.end(
        table
            .all()
            .filter(login -> login.basis() instanceof BrowserLogin.Remembered)
            .filter(
                login ->
                    !remember.realms().contains(login.realm())
                        || login.expires().isAfter(login.created().plus(remember.lifetime())))
            .toList());
  }

  private void remove(Writing writing, Predicate<BrowserLogin> which) {
    LoginTable table = validity.table();
    table.all().filter(which).forEach(login -> table.remove(writing, login));
  }
}
