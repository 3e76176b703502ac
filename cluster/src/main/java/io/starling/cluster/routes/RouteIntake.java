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
 * Installs the routes that arrive on one link. It keeps only the names of the realms that this node
 * lacks or does not use, to request their routes later.
 *
 * <p>Threads: belongs to one thread. The realm events of {@link
 * io.starling.router.port.RemoteRoutes} are passed to that thread in order.
 */
public final class RouteIntake {

  /** Keeps the request for a digest small. */
  private static final int SKIPPED_MAX = 1_000;

  private final Core core;
  private final RemoteNode owner;
  private final Set<Uri> refused = new HashSet<>();
  private long requests;

  /** Creates the intake of a new link. The link's end is reported to {@link Core#nodes}. */
  public RouteIntake(Core core, RemoteNode owner) {
    this.core = core;
    this.owner = owner;
  }

  /** Installs a batch, or notes its realm as refused. */
  public void take(Routes routes) {
    if (!core.install(owner, routes.realm(), routes.come(), routes.gone())) {
      refused.add(routes.realm());
    }
  }

  /**
   * Called when this node has gained realms.
   *
   * @return the requests for all refused realms
   */
  public List<RealmWanted> again() {
    List<RealmWanted> wanted = refused.stream().map(this::request).toList();
    refused.clear();
    return wanted;
  }

  /**
   * Called when this node has begun to use a realm.
   *
   * @return the request to send; null if none of its routes were refused
   */
  public @Nullable RealmWanted opened(Uri realm) {
    return refused.remove(realm) ? request(realm) : null;
  }

  /**
   * Called when this node has closed a realm, and dropped its remote routes.
   *
   * @return the request to send, because clients may already use the realm again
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
