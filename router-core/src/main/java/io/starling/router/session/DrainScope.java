package io.starling.router.session;

import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/** The connections that a drain ends. */
public final class DrainScope {

  /** The scope of a node that stops. */
  public static final DrainScope ALL = new DrainScope(null);

  private final @Nullable Uri sparedRealm;

  private DrainScope(@Nullable Uri sparedRealm) {
    this.sparedRealm = sparedRealm;
  }

  /**
   * Returns the scope of a node that may stay in service. It spares the features' own sessions, and
   * the realm from which an administrator watches.
   */
  public static DrainScope clientsOutside(Uri realm) {
    return new DrainScope(realm);
  }

  boolean includes(Connection connection) {
    return sparedRealm == null
        || (reconnects(connection)
            && !(connection.phase() instanceof Open open
                && open.session().realm().settings().uri().equals(sparedRealm)));
  }

  /** Returns whether a connection has an open session that can continue on another node. */
  boolean includesClient(Connection connection) {
    return connection.phase() instanceof Open && reconnects(connection) && includes(connection);
  }

  /** The features' own sessions stay until their features stop. */
  private static boolean reconnects(Connection connection) {
    return connection.link.isWampTransport() || connection.link.clientId() != null;
  }
}
