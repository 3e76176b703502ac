package io.starling.tasks.state;

import io.starling.router.port.Principal;
import io.starling.router.port.Principal.Rights;
import io.starling.security.authentication.NodeLogins;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The stored form of a {@link Principal}. It contains no secret. The roles date from the login, so
 * look up the present ones before you act on them.
 *
 * @param credential the name of a ticket, token, browser login or HTTP endpoint; empty for none
 */
public record Caller(
    String authid,
    String authrole,
    String authmethod,
    String authprovider,
    Grantee grantee,
    String credential,
    long createdMillis,
    List<String> roleLimit) {

  /** Stands for the caller of an administration procedure, who may access every task. */
  public static final Caller OPERATOR = operator("");

  /** An operator who may not see payloads, and so must not learn the ids of anonymous tasks. */
  public static final Caller OBSERVER = operator("observer");

  /** Where a caller's roles come from. The names are stored. */
  public enum Kind {
    ANONYMOUS,
    USER,
    EXTERNAL,
    OPERATOR
  }

  /**
   * The stored form of {@link Rights}.
   *
   * @param clientId empty unless the caller is an MQTT client
   */
  public record Grantee(Kind kind, String subject, List<String> roles, String clientId) {}

  /** Returns the caller of a session, whose name has had its present holder since a time. */
  public static Caller of(Principal who, long createdMillis) {
    Rights rights = who.rights();
    Kind named = rights.isVouched() ? Kind.EXTERNAL : Kind.USER;
    Grantee grantee =
        new Grantee(
            rights.shared().equals(Rights.ANONYMOUS) ? Kind.ANONYMOUS : named,
            rights.subject(),
            List.copyOf(rights.roles()),
            Objects.requireNonNullElse(rights.clientId(), ""));
    return new Caller(
        who.authid(),
        who.authrole(),
        who.authmethod(),
        who.authprovider(),
        grantee,
        Objects.requireNonNullElse(who.credential(), ""),
        createdMillis,
        List.copyOf(who.roleLimit()));
  }

  private static Caller operator(String role) {
    return new Caller(
        "", role, "", "", new Grantee(Kind.OPERATOR, "", List.of(), ""), "", 0, List.of());
  }

  /** Returns the identity with which a task calls. */
  public Principal toPrincipal(Rights rights) {
    return new Principal(
        authid,
        authrole,
        authmethod,
        authprovider,
        Map.of(),
        rights,
        credential.isEmpty() ? null : credential,
        createdMillis,
        Map.of(),
        Set.copyOf(roleLimit));
  }

  /** Returns whether the authid identifies no person. A dynamic authenticator's authid does. */
  public boolean isAnonymous() {
    return grantee.kind == Kind.ANONYMOUS
        || (authmethod.equals("anonymous") && !authprovider.equals("dynamic"));
  }

  /**
   * Returns the HTTP bridge endpoint that calls. Empty for none, or if a stored task names none.
   */
  public String endpoint() {
    return NodeLogins.isOwn(authmethod) ? credential : "";
  }

  /** Returns whether this is the user or endpoint that has started a task, whatever its roles. */
  public boolean isSameAs(Caller owner) {
    return grantee.kind == owner.grantee.kind
        && user().equals(owner.user())
        && createdMillis <= owner.createdMillis
        && sharesEndpointWith(owner);
  }

  private boolean sharesEndpointWith(Caller owner) {
    if (owner.endpoint().isEmpty()) {
      return true;
    }
    return endpoint().isEmpty()
        ? isAnonymous() || NodeLogins.isOwn(authmethod)
        : endpoint().equals(owner.endpoint());
  }

  /** Returns the name under which tasks take turns and use room. Anonymous callers share one. */
  public String user() {
    return isAnonymous() ? "" : authid;
  }

  public List<?> toValues() {
    return List.of(
        authid,
        authrole,
        authmethod,
        authprovider,
        grantee.kind.name(),
        grantee.subject,
        grantee.roles,
        grantee.clientId,
        credential,
        createdMillis,
        roleLimit);
  }

  public static Caller from(Fields in) {
    return new Caller(
        in.text(),
        in.text(),
        in.text(),
        in.text(),
        new Grantee(Kind.valueOf(in.text()), in.text(), in.texts(), in.text()),
        in.text(),
        in.number(),
        in.texts());
  }
}
