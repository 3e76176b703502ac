package io.starling.router.realm;

import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.Principal.Rights;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;

/**
 * Filters what the meta API reveals to a session. A grant that names the meta procedure or topic
 * reveals everything. With a broader grant, a session sees only the URIs that it may use.
 *
 * <p>Threads: belongs to one loop.
 */
public final class Visibility {

  private final Permissions permissions;
  private final Rights whose;
  private final boolean isOfAll;

  /**
   * Creates a subject's filter.
   *
   * @param action CALL for a meta procedure, or SUBSCRIBE for a meta topic
   * @param by that procedure or topic
   */
  Visibility(Permissions permissions, Rights whose, Action action, Uri by) {
    this.permissions = permissions;
    this.whose = whose;
    this.isOfAll = permissions.seesAll(whose, action, by);
  }

  /** Returns whether a procedure or pattern is visible. Permission to call or register suffices. */
  public boolean hasProcedure(Uri uri, MatchPolicy match) {
    return has(Action.CALL, Action.REGISTER, uri, match);
  }

  /** Returns whether a topic or pattern is visible. Permission to subscribe or publish suffices. */
  public boolean hasTopic(Uri uri, MatchPolicy match) {
    return has(Action.SUBSCRIBE, Action.PUBLISH, uri, match);
  }

  private boolean has(Action one, Action other, Uri uri, MatchPolicy match) {
    return isOfAll
        || permissions.mayUse(whose, one, uri, match)
        || permissions.mayUse(whose, other, uri, match);
  }
}
