package io.starling.router.port;

import io.starling.router.port.Authorizer.Action;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The permissions of one realm, which can change over time.
 *
 * <p>Decisions are cached per loop and {@link Principal.Rights} until {@link #version()} changes,
 * which is read once for each message. An exception refuses the request with {@code
 * wamp.error.authorization_failed}, and is not cached.
 *
 * <p>Threads: called from any loop; must not block.
 */
public interface RealmRights {

  /** Allows every request. */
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
   * Returns a number that changes whenever a decision in this realm may have changed. A decision is
   * at least as new as the version that was read before it.
   */
  long version();

  /** Returns whether every request is currently allowed. */
  boolean allowEverything();

  /**
   * Returns whether a request is allowed.
   *
   * @param uri a well-formed URI or pattern
   * @param match {@link MatchPolicy#EXACT} for CALL and PUBLISH; any other policy asks about all
   *     URIs that the pattern matches
   */
  boolean allow(Principal.Rights rights, Action action, Uri uri, MatchPolicy match);

  /**
   * Returns whether any URI of a pattern is allowed, so that the session may see the pattern.
   *
   * @param match as for {@link #allow}
   */
  default boolean allowSome(Principal.Rights rights, Action action, Uri uri, MatchPolicy match) {
    return allow(rights, action, uri, match);
  }

  /**
   * Returns whether an allowed request has a grant that names its URI or namespace, not just one on
   * all URIs. The meta API then shows the whole realm, and otherwise only what the receiver may
   * use. By default, a realm with security grants nothing by name.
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
   * Returns the authorizer for requests that are neither allowed nor denied, or null to refuse
   * them. When it changes, {@link io.starling.router.Router#rightsChanged} is called.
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
   * Returns whether a request that is not allowed is explicitly denied, so that no dynamic
   * authorizer can allow it. Called only if there is such an authorizer.
   */
  default boolean deny(Principal.Rights rights, Action action, Uri uri, MatchPolicy match) {
    return false;
  }
}
