package io.starling.node.config;

import java.util.Locale;

/**
 * The generated user of a node that runs in a container without a configured realm. Only the owner
 * of the data directory knows the password.
 *
 * @param password generated at the first start
 */
public record FirstUser(String password) {
  public static final String REALM = "realm1";

  public static final String NAME = "app";

  /** Returns the realm as YAML. */
  String realm() {
    return String.format(
        Locale.ROOT,
        """
        realms: [{
          uri: %1$s,
          description: Made because no realm was defined,
          authmethods: [wamp-scram, wampcra, ticket, password],
          users: [{username: %2$s, password: '%3$s'}],
          sources: [
            {usernames: [%2$s], authmethod: wamp-scram}, {usernames: [%2$s], authmethod: wampcra},
            {usernames: [%2$s], authmethod: ticket}, {usernames: [%2$s], authmethod: password}],
          grants: [{
            permissions: [wamp.call, wamp.register, wamp.publish, wamp.subscribe],
            roles: [%2$s],
            resources: [{uri: '', match: prefix}]}]}]
        """,
        REALM,
        NAME,
        password);
  }

  /** Hides the password. */
  @Override
  public String toString() {
    return NAME + " of " + REALM;
  }
}
