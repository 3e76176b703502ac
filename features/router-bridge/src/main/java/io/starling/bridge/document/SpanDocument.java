package io.starling.bridge.document;

import io.starling.client.auth.Authentication;
import io.starling.settings.Secret;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A bridge document's settings for one realm.
 *
 * @param realm the local realm
 * @param remoteRealm the realm on the remote router
 * @param formerRemoteRealm an earlier name of the remote realm; otherwise its current name
 * @param logins the remote authentication methods, the preferred one first
 * @param secrets the ticket, password or key of these logins
 * @param runAs the local user whose permissions the bridge has
 */
public record SpanDocument(
    Uri realm,
    String remoteRealm,
    String formerRemoteRealm,
    List<Authentication> logins,
    List<Secret> secrets,
    Optional<String> runAs,
    List<Share> topics,
    List<Share> procedures) {

  /** Returns whether the positions that were reached with a remote realm apply to this span. */
  public boolean continues(String remote) {
    return remote.equals(remoteRealm) || remote.equals(formerRemoteRealm);
  }

  /** Returns a copy in which the predicate decides for topics without the key {@code durable}. */
  SpanDocument withDefaults(Predicate<Share> isDurable) {
    List<Share> decided =
        topics.stream()
            .map(it -> it.withDefault(it.durability().isDefault() && isDurable.test(it)))
            .toList();
    return new SpanDocument(
        realm, remoteRealm, formerRemoteRealm, logins, secrets, runAs, decided, procedures);
  }
}
