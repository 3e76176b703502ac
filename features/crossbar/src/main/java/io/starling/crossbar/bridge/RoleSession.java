package io.starling.crossbar.bridge;

import io.starling.kit.Messaging;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.session.UserSession;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.Role;
import io.starling.wamp.uri.Uri;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The session that all requests of an endpoint share. It opens on demand, and again after it ends.
 *
 * <p>Threads: safe for all.
 */
final class RoleSession implements AutoCloseable {

  private static final String AUTHID = "http-bridge";

  private final SecurityDirectory directory;
  private final Messaging messaging;
  private final Uri realmUri;
  private final String role;
  private final String endpoint;
  private @Nullable CompletableFuture<UserSession> current;

  RoleSession(SecurityDirectory directory, Messaging messaging, EndpointSettings settings) {
    this.directory = directory;
    this.messaging = messaging;
    this.realmUri = Uri.of(settings.realm());
    this.role = settings.role();
    this.endpoint = settings.name();
  }

  Uri realm() {
    return realmUri;
  }

  /**
   * Returns the session, once it is open.
   *
   * @throws ApiError if the realm or the role does not exist
   */
  synchronized CompletableFuture<UserSession> get() {
    if (current == null || hasEnded(current)) {
      requireRole();
      current =
          UserSession.openAsEndpoint(
              messaging::connect, messaging.origin(), realmUri, AUTHID, role, endpoint);
    }
    return current;
  }

  private static boolean hasEnded(CompletableFuture<UserSession> session) {
    return session.isDone()
        && (session.isCompletedExceptionally() || session.resultNow().interrupted().isDone());
  }

  private void requireRole() {
    Realm realm = directory.realm(realmUri);
    if (realm == null) {
      throw ApiError.busy("the endpoint's realm " + realmUri + " does not exist");
    }
    if (!role.equals(Role.ANONYMOUS.toString()) && realm.effectiveGroup(role) == null) {
      throw ApiError.busy("the endpoint's role " + role + " is not a group of " + realmUri);
    }
  }

  @Override
  public synchronized void close() {
    if (current != null) {
      CompletableFuture<?> _ = current.thenAccept(UserSession::close);
    }
  }
}
