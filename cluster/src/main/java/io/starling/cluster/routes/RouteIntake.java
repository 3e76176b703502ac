package io.starling.cluster.routes;

import io.starling.cluster.port.Core;
import io.starling.cluster.wire.ControlMessage.RealmWanted;
import io.starling.cluster.wire.ControlMessage.Routes;
import io.starling.router.port.RemoteNode;
import io.starling.wamp.uri.Uri;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Takes up the routes that another node tells on one link. Nothing of them is kept here, but for
 * the names of realms that this node does not have or use: when it does, it asks for their routes.
 *
 * <p>Threads: belongs to one thread. What {@link io.starling.router.port.RemoteRoutes} tells of
 * realms is handed to it there, in the same order.
 */
public final class RouteIntake {

  /** Keeps the request for a digest small. */
  private static final int SKIPPED_MAX = 1_000;

  private final Core core;
  private final RemoteNode owner;
  private final Set<Uri> refused = new HashSet<>();
  private long requests;

  /** Makes the intake of a new link; {@link Core#nodes} is told when the link has ended. */
  public RouteIntake(Core core, RemoteNode owner) {
    this.core = core;
    this.owner = owner;
  }

  /** Takes up what the other node tells. */
  public void take(Routes routes) {
    if (!core.install(owner, routes.realm(), routes.come(), routes.gone())) {
      refused.add(routes.realm());
    }
  }

  /**
   * This node has got realms that it did not have.
   *
   * @return what to ask the other node for
   */
  public List<RealmWanted> again() {
    List<RealmWanted> wanted = refused.stream().map(this::request).toList();
    refused.clear();
    return wanted;
  }

  /**
   * This node has begun to use a realm.
   *
   * @return what to ask the other node for, or null when it has told all that there is
   */
  public @Nullable RealmWanted opened(Uri realm) {
    return refused.remove(realm) ? request(realm) : null;
  }

  /**
   * This node has given up a realm, and the routes of others with it.
   *
   * @return what to ask the other node for: clients may have begun to use the realm anew already
   */
  public RealmWanted closed(Uri realm) {
    refused.remove(realm);
    return request(realm);
  }

  private RealmWanted request(Uri realm) {
    requests++;
    return new RealmWanted(realm);
  }

  /** Returns how often a realm's routes were requested. */
  long requests() {
    return requests;
  }

  /** Returns whether some routes of a realm were refused, and have not been requested again. */
  boolean isRefused(Uri realm) {
    return refused.contains(realm);
  }

  boolean hasRefusedOnly(Set<Uri> realms) {
    return realms.containsAll(refused);
  }

  /** Returns the refused realms, or as many as fit into a request. */
  List<Uri> someRefused() {
    return refused.stream().limit(SKIPPED_MAX).toList();
  }

  /** The other node has no routes in a realm, so none is missing. Deleted realms end here. */
  void emptied(Uri realm) {
    refused.remove(realm);
  }
}
