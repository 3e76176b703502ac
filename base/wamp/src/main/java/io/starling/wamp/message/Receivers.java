package io.starling.wamp.message;

import java.util.Collection;
import java.util.Collections;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The black and white lists of PUBLISH (WAMP, "Subscriber Black- and Whitelisting"). A null list is
 * absent, which differs from an empty one: {@code eligible: []} reaches no subscriber.
 *
 * @param exclude session ids
 * @param excludeAuthid authids
 * @param excludeAuthrole authroles
 * @param eligible session ids
 * @param eligibleAuthid authids
 * @param eligibleAuthrole authroles
 */
public record Receivers(
    @Nullable Set<Long> exclude,
    @Nullable Set<String> excludeAuthid,
    @Nullable Set<String> excludeAuthrole,
    @Nullable Set<Long> eligible,
    @Nullable Set<String> eligibleAuthid,
    @Nullable Set<String> eligibleAuthrole) {

  /** No lists, so that every subscriber is included. */
  public static final Receivers ALL = new Receivers(null, null, null, null, null, null);

  /** Excludes only one session. */
  public static Receivers exceptFor(long session) {
    return new Receivers(Set.of(session), null, null, null, null, null);
  }

  /** Returns whether a session of this id, authid and role passes all lists. */
  public boolean include(long session, String authid, String authrole) {
    return equals(ALL)
        || (isEligible(eligible, session)
            && isEligible(eligibleAuthid, authid)
            && !isExcluded(exclude, session)
            && !isExcluded(excludeAuthid, authid)
            && includesRole(eligibleAuthrole, excludeAuthrole, authrole));
  }

  /** Like {@link #include(long, String, String)}, with further groups that can only exclude. */
  public boolean include(
      long session, String authid, String authrole, Collection<String> bindingGroups) {
    return include(session, authid, authrole)
        && (excludeAuthrole == null || Collections.disjoint(excludeAuthrole, bindingGroups));
  }

  /** Returns whether an {@link Authrole} passes the role lists. */
  public static boolean includesRole(
      @Nullable Set<String> eligible, @Nullable Set<String> excluded, String authrole) {
    return (eligible == null || Authrole.matches(authrole, eligible))
        && (excluded == null || !Authrole.matches(authrole, excluded));
  }

  /** Returns whether the lists depend on session ids, which mean nothing to a later reader. */
  public boolean namesSessions() {
    return (exclude != null && !exclude.isEmpty()) || eligible != null;
  }

  private static <T> boolean isEligible(@Nullable Set<T> list, T item) {
    return list == null || list.contains(item);
  }

  private static <T> boolean isExcluded(@Nullable Set<T> list, T item) {
    return list != null && list.contains(item);
  }
}
