package io.starling.router.port;

import io.starling.router.port.Authorizer.Action;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What sessions may do in one realm, now and later.
 *
 * <p>Decisions are remembered per loop and {@link Principal.Rights} as long as {@link #version()}
 * stays the same, which is read once for each message. An exception is a denial, told as {@code
 * wamp.error.authorization_failed} and not remembered.
 *
 * <p>Threads: called from any loop; must not block.
 */
public interface RealmRights {

  /** Allows everything to everybody. */
  RealmRights ALL =
      new RealmRights() {
        @Override
        public long version() {
          return 0;
        }

        @Override
        public boolean allowEverything() {
          return true;
        }

        @Override
        public boolean allow(Principal.Rights rights, Action action, Uri uri, MatchPolicy match) {
          return true;
        }
      };

  /**
   * Returns a number that is another when a decision in this realm may have changed: a decision is
   * at least as new as the version that was read before it.
   */
  long version();

  /** Returns whether there is nothing to decide at present, because everything is allowed. */
  boolean allowEverything();

  /**
   * Returns whether something is allowed.
   *
   * @param uri a well-formed URI or pattern
   * @param match {@link MatchPolicy#EXACT} for CALL and PUBLISH; for the others, other than exact
   *     asks for the whole set of URIs that the pattern matches
   */
  boolean allow(Principal.Rights rights, Action action, Uri uri, MatchPolicy match);

  /**
   * Returns whether some URI of a pattern is allowed: then whoever has the rights may know of it.
   *
   * @param match as for {@link #allow}
   */
  default boolean allowSome(Principal.Rights rights, Action action, Uri uri, MatchPolicy match) {
    return allow(rights, action, uri, match);
  }

  /**
   * Returns whether something that is allowed was granted by name, or by its namespace, and not
   * with all URIs. What the router tells of a realm is told as a whole then, and otherwise as far
   * as the receiver may use it. By default, a realm with security grants nothing by name.
   */
  default boolean allowByName(Principal.Rights rights, Action action, Uri uri) {
    return allowEverything();
  }

  /**
   * Describes the grant that a refused request lacks, if the refusal could surprise the client,
   * because a broader grant or an authorizer covers the URI. Returns null otherwise.
   */
  default @Nullable String missingGrant(
      Principal.Rights rights, Action action, Uri uri, MatchPolicy match) {
    return null;
  }

  /** Returns whether sessions act as members of a group, directly or through other groups. */
  default boolean isInGroup(Principal.Rights rights, String group) {
    return rights.roles().contains(group);
  }

  /**
   * Returns the limits that sessions get from their groups, which override the realm's. When they
   * change, {@link io.starling.router.Router#rightsChanged} is called.
   */
  default Quotas groupLimits(Principal.Rights rights) {
    return Quotas.NONE;
  }

  /** Returns whether sessions are those of administrators, which only administrators may end. */
  default boolean isAdministrator(Principal.Rights rights) {
    return false;
  }

  /**
   * Who is asked about what is neither allowed nor denied, or null when that is refused. When it
   * changes, {@link io.starling.router.Router#rightsChanged} is called.
   */
  default @Nullable DynamicAuthorizer dynamic() {
    return null;
  }

  /**
   * Returns the authorizer that is asked about a session, or null if there is none for its roles.
   */
  default @Nullable DynamicAuthorizer dynamic(Principal.Rights rights) {
    return dynamic();
  }

  /** Returns every authorizer that {@link #dynamic(Principal.Rights)} can return. */
  default List<DynamicAuthorizer> dynamicAuthorizers() {
    DynamicAuthorizer only = dynamic();
    return only == null ? List.of() : List.of(only);
  }

  /** Returns whether a privilege is granted on all URIs of a pattern. */
  default boolean has(Principal.Rights rights, Privilege privilege, Uri uri, MatchPolicy match) {
    return false;
  }

  /** Returns whether any grant has a privilege that discloses callers or publishers. */
  default boolean grantsDisclosure() {
    return false;
  }

  /**
   * Returns whether what is not allowed is denied, so that nobody outside may allow it. Asked only
   * where there is somebody.
   */
  default boolean deny(Principal.Rights rights, Action action, Uri uri, MatchPolicy match) {
    return false;
  }
}
