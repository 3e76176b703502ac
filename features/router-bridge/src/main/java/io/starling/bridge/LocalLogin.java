package io.starling.bridge;

import io.starling.bridge.document.BridgeDocument;
import io.starling.bridge.document.SpanDocument;
import io.starling.client.auth.Authentication;
import io.starling.security.authentication.NodeLogins;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.wamp.message.Authenticate;
import io.starling.wamp.message.Challenge;
import java.util.Map;
import java.util.Optional;

/**
 * How a bridge joins its local realm. It needs no credentials, because the node recognises the
 * origin of the connection.
 *
 * @param name the authid that other sessions see
 * @param authExtra says whose permissions the session has
 */
record LocalLogin(String name, Map<String, Object> authExtra) implements Authentication {

  static LocalLogin of(BridgeDocument bridge, SpanDocument shared, SecurityDirectory directory) {
    Realm realm = directory.realm(shared.realm());
    return shared
        .runAs()
        .map(
            user ->
                new LocalLogin(
                    user,
                    NodeLogins.asUser(realm, user, directory.createdMillis(shared.realm(), user))))
        .orElseGet(() -> new LocalLogin("bridge." + bridge.name(), NodeLogins.asBridge()));
  }

  @Override
  public String method() {
    return "anonymous";
  }

  @Override
  public Optional<String> authid() {
    return Optional.of(name);
  }

  @Override
  public Authenticate answer(Challenge challenge) {
    throw new IllegalArgumentException("a local session has no credentials");
  }
}
