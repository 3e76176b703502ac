package io.starling.router.port;

import io.starling.wamp.message.Payload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;

/**
 * The other router whose behavior a realm imitates where that conflicts with the WAMP specification
 * or with Starling's defaults. Every such difference is a method of this class.
 */
public enum Compatibility {
  /** No router is imitated. */
  NONE,
  /** Crossbar.io. */
  CROSSBAR,
  /** Bondy Connect. */
  BONDY;

  private static final Uri CLOSE_NORMAL = Uri.of("wamp.close.normal");
  private static final Uri NO_AUTH_METHOD = Uri.of("wamp.error.no_auth_method");
  private static final Uri POLICY_CONFLICT =
      Uri.of("wamp.error.procedure_exists_with_different_invocation_policy");
  private static final int CROSSBAR_EVENTS = 10;

  /** Returns the reason of the GOODBYE that answers a client's GOODBYE. */
  public Uri goodbyeReply() {
    return this == CROSSBAR ? CLOSE_NORMAL : WampUris.GOODBYE_AND_OUT;
  }

  /** Returns the reason of the ABORT for a refused login. */
  public Uri abortReason(Uri reason) {
    if (this != CROSSBAR) {
      return reason;
    }
    if (reason.equals(WampUris.NO_MATCHING_AUTH_METHOD)
        || reason.equals(WampUris.AUTHENTICATION_REQUIRED)) {
      return NO_AUTH_METHOD;
    }
    return reason.equals(WampUris.AUTHENTICATION_DENIED) ? WampUris.AUTHENTICATION_FAILED : reason;
  }

  /** Returns the error for joining a shared registration with another invocation policy. */
  public Uri policyConflict() {
    return this == CROSSBAR ? POLICY_CONFLICT : WampUris.PROCEDURE_ALREADY_EXISTS;
  }

  /** Returns the arguments of {@code wamp.session.on_leave}. */
  public Payload leaveArguments(long session, Principal principal) {
    return this == CROSSBAR
        ? Payload.of(session)
        : Payload.of(session, principal.authid(), principal.authrole());
  }

  /** Returns the {@code authprovider} that clients see. */
  public String authprovider(Principal principal) {
    boolean isOfRealm = principal.authprovider().equals("starling");
    return this == CROSSBAR && isOfRealm ? "static" : principal.authprovider();
  }

  /** Returns the session details that are present in any case. */
  public Map<String, Object> sessionDetails(Uri realm) {
    return this == CROSSBAR ? Map.of("realm", realm.text(), "authextra", Map.of()) : Map.of();
  }

  /**
   * Returns how many of the newest events {@code wamp.subscription.get_events} returns if it gets
   * only an id. A {@code limit} alone replaces that number. With 0, it starts at the oldest event.
   */
  public int newestEvents() {
    return this == CROSSBAR ? CROSSBAR_EVENTS : 0;
  }

  /** Returns whether only administrators can close a session, or end what belongs to it. */
  public boolean protects(Principal session) {
    return this == CROSSBAR && session.authroles().contains("trusted");
  }

  /** Returns whether a callee's option {@code disclose_caller} has no effect. */
  public boolean ignoresDiscloseCaller() {
    return this == CROSSBAR;
  }

  /** Returns whether callers and publishers are disclosed unless the clients decline. */
  public boolean disclosesByDefault() {
    return this == BONDY;
  }

  /** Returns whether calls have Bondy's time limits, and Bondy's options take effect. */
  public boolean hasBondyOptions() {
    return this == BONDY;
  }

  /** Returns whether {@code *} can stand for the empty component of a wildcard grant. */
  public boolean acceptsStarsInGrants() {
    return this == BONDY;
  }

  /** Returns whether a client gets the error URI and message of a dynamic authenticator. */
  public boolean revealsAuthenticatorErrors() {
    return this == CROSSBAR;
  }

  /** Returns whether a dynamic authenticator's result can have keys that have no effect. */
  public boolean ignoresUnknownResultKeys() {
    return this == CROSSBAR;
  }

  /** Returns whether a client that requests a role which it lacks gets its own roles. */
  public boolean ignoresUnavailableRole() {
    return this == CROSSBAR;
  }

  /** Returns whether a dynamic authenticator must assign a realm to a client that names none. */
  public boolean requiresAssignedRealm() {
    return this == CROSSBAR;
  }

  /** Returns whether a role from a dynamic authenticator must exist in the client's realm. */
  public boolean requiresKnownRoles() {
    return this == CROSSBAR;
  }

  /** Returns whether a dynamic authenticator can assign the role {@code anonymous}. */
  public boolean assignsAnonymousRole() {
    return this == CROSSBAR;
  }

  /**
   * Returns whether the authid is left to a dynamic authenticator: a ticket needs none, and the
   * authenticator gets the random authid of an anonymous client.
   */
  public boolean leavesAuthidToAuthenticator() {
    return this == CROSSBAR;
  }

  /** Returns whether a user's {@code meta} is the {@code authextra} itself, which peers can see. */
  public boolean usesMetaAsAuthextra() {
    return this == CROSSBAR;
  }

  /**
   * Returns whether an anonymous session keeps the {@code authextra} of its HELLO, visible to
   * peers.
   */
  public boolean keepsAnonymousAuthextra() {
    return this == CROSSBAR;
  }

  /** Returns the keys under which a dynamic authenticator gets the client's certificate. */
  public List<String> certificateKeys() {
    return this == CROSSBAR ? List.of("peer_cert", "client_cert") : List.of("peer_cert");
  }

  /** Returns a client's address as a dynamic authenticator gets it. */
  public String peer(String address) {
    if (this != CROSSBAR) {
      return address;
    }
    // The client's port is unknown, but applications split the string into three parts.
    return (address.contains(":") ? "tcp6:" : "tcp4:") + address + ":0";
  }
}
