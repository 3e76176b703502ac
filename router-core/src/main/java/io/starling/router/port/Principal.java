package io.starling.router.port;

import io.starling.router.heap.HeapSize;
import io.starling.wamp.message.Authrole;
import io.starling.wamp.message.Copies;
import io.starling.wamp.message.Receivers;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A session's identity, as established by an {@link Authenticator}.
 *
 * @param authrole the role that peers see; one of {@code rights.roles()} or a name for all of them
 * @param authmethod how the identity was proven
 * @param authprovider the provider that verified it
 * @param authextra sent in WELCOME, may be empty
 * @param rights the input to authorization; sessions with the same permissions share one object, so
 *     that decisions are cached once for all of them
 * @param credential the id of the login's credential, if that can end before the session does, such
 *     as a ticket; otherwise null. Peers do not see it
 * @param createdMillis when the user was created, in milliseconds since 1970; 0 if unknown. Stored
 *     events addressed to the authid before then were meant for an earlier user of that name
 * @param publicExtra the part of {@code authextra} that is in the session's details
 * @param roleLimit the only groups that a stored user's ticket or cookie allows, whichever role the
 *     session has asked for; empty for no limit
 * @param bindingGroups all of the user's groups and their parents, whichever role the session has.
 *     Each of them can exclude or end the session. Empty with {@code binding_denials: false}
 */
public record Principal(
    String authid,
    String authrole,
    String authmethod,
    String authprovider,
    Map<String, Object> authextra,
    Rights rights,
    @Nullable String credential,
    long createdMillis,
    Map<String, Object> publicExtra,
    Set<String> roleLimit,
    Set<String> bindingGroups) {

  /** Creates an identity without binding groups, which {@link Authenticator#current} adds. */
  public Principal(
      String authid,
      String authrole,
      String authmethod,
      String authprovider,
      Map<String, Object> authextra,
      Rights rights,
      @Nullable String credential,
      long createdMillis,
      Map<String, Object> publicExtra,
      Set<String> roleLimit) {
    this(
        authid,
        authrole,
        authmethod,
        authprovider,
        authextra,
        rights,
        credential,
        createdMillis,
        publicExtra,
        roleLimit,
        Set.of());
  }

  /** Returns whether a session with this identity passes an event's receiver lists. */
  public boolean isAmong(Receivers receivers, long session) {
    return receivers.include(session, authid, authrole, bindingGroups);
  }

  /** Returns the groups that {@link #authrole} lists. */
  public List<String> authroles() {
    return authrole.equals("undefined") ? List.of() : Authrole.split(authrole);
  }

  /** Creates an identity whose credential has no role limit. */
  public Principal(
      String authid,
      String authrole,
      String authmethod,
      String authprovider,
      Map<String, Object> authextra,
      Rights rights,
      @Nullable String credential,
      long createdMillis,
      Map<String, Object> publicExtra) {
    this(
        authid,
        authrole,
        authmethod,
        authprovider,
        authextra,
        rights,
        credential,
        createdMillis,
        publicExtra,
        Set.of());
  }

  /** Creates an identity whose {@code authextra} only its own client sees. */
  public Principal(
      String authid,
      String authrole,
      String authmethod,
      String authprovider,
      Map<String, Object> authextra,
      Rights rights,
      @Nullable String credential,
      long createdMillis) {
    this(
        authid,
        authrole,
        authmethod,
        authprovider,
        authextra,
        rights,
        credential,
        createdMillis,
        Map.of());
  }

  /** Creates an identity whose creation time is unknown. */
  public Principal(
      String authid,
      String authrole,
      String authmethod,
      String authprovider,
      Map<String, Object> authextra,
      Rights rights,
      @Nullable String credential) {
    this(authid, authrole, authmethod, authprovider, authextra, rights, credential, 0);
  }

  /** Creates an identity without a credential id. */
  public Principal(
      String authid,
      String authrole,
      String authmethod,
      String authprovider,
      Map<String, Object> authextra,
      Rights rights) {
    this(authid, authrole, authmethod, authprovider, authextra, rights, null);
  }

  /** Returns this identity on a connection that has an MQTT client id. */
  public Principal withClientId(String clientId) {
    return new Principal(
        authid,
        authrole,
        authmethod,
        authprovider,
        authextra,
        new Rights(rights, clientId),
        credential,
        createdMillis,
        publicExtra,
        roleLimit,
        bindingGroups);
  }

  /** Returns this identity with another authrole. */
  public Principal withAuthrole(String other) {
    return new Principal(
        authid,
        other,
        authmethod,
        authprovider,
        authextra,
        rights,
        credential,
        createdMillis,
        publicExtra,
        roleLimit,
        bindingGroups);
  }

  /** Returns this identity with other binding groups. */
  public Principal withBindingGroups(Set<String> groups) {
    return new Principal(
        authid,
        authrole,
        authmethod,
        authprovider,
        authextra,
        rights,
        credential,
        createdMillis,
        publicExtra,
        roleLimit,
        groups);
  }

  /** Returns this identity with other rights. */
  public Principal withRights(Rights other) {
    return new Principal(
        authid,
        authrole,
        authmethod,
        authprovider,
        authextra,
        other,
        credential,
        createdMillis,
        publicExtra,
        roleLimit,
        bindingGroups);
  }

  /** Returns this identity with a credential id. */
  public Principal withCredential(String name) {
    return new Principal(
        authid,
        authrole,
        authmethod,
        authprovider,
        authextra,
        rights,
        name,
        createdMillis,
        publicExtra,
        roleLimit,
        bindingGroups);
  }

  /** The subject of authorization. Instances are compared by identity. */
  public static final class Rights {

    /** The rights of all anonymous sessions. */
    public static final Rights ANONYMOUS = new Rights("anonymous", Set.of("anonymous"));

    /** The router itself, whose requests are never checked. */
    public static final Rights ROUTER = new Rights("starling", Set.of());

    /** The local side of a bridge: allowed everything that is not denied to {@code all}. */
    public static final Rights BRIDGE = new Rights("bridge", Set.of());

    /** A login with a recovery token: may administer, whatever the realm grants or denies. */
    public static final Rights RECOVERY = new Rights("bootstrap", Set.of("all"));

    private static final int ORDINARY_BYTES = 1 << 10;

    private final String subject;
    private final long excessBytes;
    private final Set<String> roles;
    private final boolean isVouched;
    private final Rights shared;
    private final @Nullable String clientId;

    /**
     * Creates rights.
     *
     * @param subject the authid, or a name for all anonymous sessions
     */
    public Rights(String subject, Set<String> roles) {
      this(subject, roles, false);
    }

    private Rights(String subject, Set<String> roles, boolean isVouched) {
      this.subject = subject;
      this.roles = Copies.ofSet(roles);
      this.isVouched = isVouched;
      this.shared = this;
      this.excessBytes = Math.max(0, HeapSize.of(subject) + HeapSize.of(roles) - ORDINARY_BYTES);
      this.clientId = null;
    }

    private Rights(Rights shared, String clientId) {
      this.subject = shared.subject;
      this.roles = shared.roles;
      this.isVouched = shared.isVouched;
      this.shared = shared.shared;
      this.excessBytes = shared.excessBytes;
      this.clientId = clientId;
    }

    /**
     * Returns by how many bytes the names exceed an ordinary size. An external authenticator
     * chooses them, so a cache that outlives sessions must bound this.
     */
    public long excessBytes() {
      return excessBytes;
    }

    /** Returns these rights without a client id, as all sessions of the subject share them. */
    public Rights shared() {
      return shared;
    }

    /** Returns the MQTT client id that grants can refer to, or null for other sessions. */
    public @Nullable String clientId() {
      return clientId;
    }

    /** Returns the rights of an external user, whose roles another system has asserted. */
    public static Rights vouched(String subject, Set<String> roles) {
      return new Rights(subject, roles, true);
    }

    /** Returns whether only the roles apply, regardless of the subject's name. */
    public boolean isVouched() {
      return isVouched;
    }

    /** Returns the authid, or a name for all anonymous sessions. */
    public String subject() {
      return subject;
    }

    public Set<String> roles() {
      return roles;
    }

    @Override
    public String toString() {
      return subject + roles;
    }
  }
}
