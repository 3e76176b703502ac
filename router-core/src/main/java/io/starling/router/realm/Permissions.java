package io.starling.router.realm;

import io.starling.router.port.Access;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.Principal.Rights;
import io.starling.router.port.Privilege;
import io.starling.router.port.RealmRights;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches a realm's access decisions on one loop, until the version of its permissions changes. New
 * decisions evict old ones, and frequent evictions grow the table, up to {@value #PLACES_MAX}
 * slots. An authorizer failure is a denial, which is not cached.
 *
 * <p>Threads: belongs to one loop.
 */
public final class Permissions {

  private static final Logger LOG = LoggerFactory.getLogger(Permissions.class);
  private static final int PLACES_FIRST = 2;
  private static final int PLACES_MAX = 8192;

  /** The table is not charged to any budget, so decisions on longer URIs are not kept. */
  private static final int URI_BYTES_MAX = 256;

  /** The table is emptied whenever it has taken this many {@link Rights#excessBytes}. */
  private static final long EXCESS_BYTES_MAX = 1 << 20;

  private record Entry(
      Rights rights,
      Action action,
      Uri uri,
      MatchPolicy match,
      Access access,
      boolean disclosed,
      int hash) {

    boolean isFor(Rights rights, Action action, Uri uri, MatchPolicy match) {
      return this.rights.equals(rights)
          && this.action == action
          && this.match == match
          && this.uri.equals(uri);
    }
  }

  private final Uri realm;
  private final RealmRights rights;
  private @Nullable Entry[] decisions = new Entry[PLACES_FIRST];
  private int replaced;
  private long excessBytes;
  private long version;
  private boolean versionKnown;
  private boolean open;
  private boolean grantsDisclosure;
  private boolean failureLogged;

  public Permissions(Uri realm, RealmRights rights) {
    this.realm = realm;
    this.rights = rights;
  }

  /** Returns {@link Access#decide}, from the cache if possible. A failure is a denial. */
  Access access(Rights subject, Action action, Uri uri, MatchPolicy match) {
    try {
      return isOpen() ? Access.ALLOW : decide(subject, action, uri, match).access();
    } catch (RuntimeException e) {
      logFailure(e);
      return Access.DENY;
    }
  }

  /** Returns the error that refuses an action, or null if it is allowed. */
  public @Nullable Uri refusal(Rights subject, Action action, Uri uri, MatchPolicy match) {
    try {
      return allows(subject, action, uri, match) ? null : WampUris.NOT_AUTHORIZED;
    } catch (RuntimeException e) {
      logFailure(e);
      return WampUris.AUTHORIZATION_FAILED;
    }
  }

  /**
   * Returns whether a subject gets the unfiltered output of a meta procedure or topic. A client
   * needs a grant that names the URI, a dynamic authorizer's approval, or a realm without security.
   */
  boolean seesAll(Rights subject, Action action, Uri by) {
    return holds(
        () ->
            subject.equals(Rights.ROUTER)
                || subject.equals(Rights.BRIDGE)
                || isOpen()
                || rights.allowByName(subject, action, by)
                || !allows(subject, action, by, MatchPolicy.EXACT));
  }

  /**
   * Returns whether a subject may use any URI of a pattern. Not cached, because it is for listings.
   */
  boolean mayUse(Rights subject, Action action, Uri uri, MatchPolicy match) {
    return holds(() -> isOpen() || rights.allowSome(subject, action, uri, match));
  }

  /** Returns whether a subject may call a procedure by name. A bridge has no such grants. */
  boolean isGrantedByName(Rights subject, Uri procedure) {
    return !subject.equals(Rights.BRIDGE)
        && holds(() -> isOpen() || rights.allowByName(subject, Action.CALL, procedure));
  }

  /** Returns {@link RealmRights#missingGrant}; not cached. */
  @Nullable String missingGrant(Rights subject, Action action, Uri uri, MatchPolicy match) {
    try {
      return rights.missingGrant(subject, action, uri, match);
    } catch (RuntimeException e) {
      logFailure(e);
      return null;
    }
  }

  /** Returns whether a grant discloses the sender of a request that has just been allowed. */
  boolean discloses(Rights subject, Action action, Uri uri) {
    return grantsDisclosure
        && holds(() -> !isOpen() && decide(subject, action, uri, MatchPolicy.EXACT).disclosed());
  }

  /** Returns whether a subject may replace the registrations of others; not cached. */
  boolean mayReplace(Rights subject, Uri uri, MatchPolicy match) {
    return holds(() -> isOpen() || rights.has(subject, Privilege.FORCE_REREGISTER, uri, match));
  }

  boolean isInGroup(Rights subject, String group) {
    return holds(() -> rights.isInGroup(subject, group));
  }

  /** Returns a version that changes with the permissions. */
  long version() {
    return rights.version();
  }

  /**
   * Returns whether a subject may end a session or its routes. Administrators are protected from
   * other users.
   */
  public boolean mayEnd(Rights subject, Rights of) {
    return mayEndAll(subject) || holds(() -> !rights.isAdministrator(of));
  }

  /** Returns whether a subject may end any session. */
  public boolean mayEndAll(Rights subject) {
    return holds(
        () -> subject.equals(Rights.ROUTER) || isOpen() || rights.isAdministrator(subject));
  }

  private boolean holds(BooleanSupplier question) {
    try {
      return question.getAsBoolean();
    } catch (RuntimeException e) {
      logFailure(e);
      return false;
    }
  }

  /** Logs only the first failure per version, because a broken authorizer fails every request. */
  private void logFailure(RuntimeException failure) {
    if (!failureLogged) {
      failureLogged = true;
      LOG.atError()
          .setCause(failure)
          .addKeyValue("realm", realm)
          .log("The authorizer failed; requests are refused");
    }
  }

  private boolean allows(Rights subject, Action action, Uri uri, MatchPolicy match) {
    return isOpen() || decide(subject, action, uri, match).access() == Access.ALLOW;
  }

  /** Returns whether everything is allowed. Clears the cache first if the version has changed. */
  private boolean isOpen() {
    long current = rights.version();
    if (current != version || !versionKnown) {
      begin(current);
    }
    return open;
  }

  /** Clears the cache for a new version. */
  private void begin(long current) {
    versionKnown = false;
    open = rights.allowEverything();
    grantsDisclosure = !open && rights.grantsDisclosure();
    Arrays.fill(decisions, null);
    failureLogged = false;
    version = current;
    versionKnown = true;
  }

  private Entry decide(Rights subject, Action action, Uri uri, MatchPolicy match) {
    int hash = subject.hashCode() * 31 + uri.hashCode() * 7 + action.hashCode();
    Entry known = find(hash, subject, action, uri, match);
    if (known == null) {
      Access access = Access.decide(rights, subject, action, uri, match);
      known =
          new Entry(subject, action, uri, match, access, isDisclosed(subject, action, uri), hash);
      if (uri.byteLength() <= URI_BYTES_MAX) {
        remember(known);
        excessBytes += subject.excessBytes();
      }
      if (excessBytes > EXCESS_BYTES_MAX) {
        excessBytes = 0;
        Arrays.fill(decisions, null);
      }
    }
    return known;
  }

  private boolean isDisclosed(Rights subject, Action action, Uri uri) {
    return grantsDisclosure
        && switch (action) {
          case CALL -> rights.has(subject, Privilege.DISCLOSE_CALLER, uri, MatchPolicy.EXACT);
          case PUBLISH -> rights.has(subject, Privilege.DISCLOSE_PUBLISHER, uri, MatchPolicy.EXACT);
          case REGISTER, SUBSCRIBE -> false;
        };
  }

  private @Nullable Entry find(
      int hash, Rights subject, Action action, Uri uri, MatchPolicy match) {
    int place = place(hash);
    Entry first = decisions[place];
    if (first != null && first.isFor(subject, action, uri, match)) {
      return first;
    }
    Entry second = decisions[place ^ 1];
    return second != null && second.isFor(subject, action, uri, match) ? second : null;
  }

  /**
   * Two-way set associative: a decision takes its own slot, and moves the occupant to the other.
   */
  private void remember(Entry decision) {
    int place = place(decision.hash());
    Entry present = decisions[place];
    if (present != null && decisions[place ^ 1] != null) {
      if (++replaced > decisions.length / 4 && decisions.length < PLACES_MAX) {
        grow();
        remember(decision);
        return;
      }
    }
    if (present != null) {
      decisions[place ^ 1] = present;
    }
    decisions[place] = decision;
  }

  private void grow() {
    @Nullable Entry[] before = decisions;
    decisions = new Entry[4 * before.length];
    replaced = 0;
    for (Entry decision : before) {
      if (decision != null) {
        decisions[place(decision.hash())] = decision;
      }
    }
  }

  private int place(int hash) {
    return (hash ^ hash >>> 16) & (decisions.length - 1);
  }
}
