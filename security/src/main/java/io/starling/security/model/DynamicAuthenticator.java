package io.starling.security.model;

import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An application's procedure that decides who may log in to a realm, and as whom.
 *
 * @param procedure is called with the realm, the authid and details
 * @param realm where it is registered; null for the realm itself
 * @param methods those it checks instead of the realm's users; a subset of {@link #ALL_METHODS}
 * @param timeout the time limit of a call
 */
public record DynamicAuthenticator(
    Uri procedure, @Nullable Uri realm, List<AuthMethod> methods, Duration timeout) {

  /** The default methods, whose plain secret can be passed to the procedure. */
  public static final List<AuthMethod> METHODS = List.of(AuthMethod.TICKET, AuthMethod.PASSWORD);

  /** The methods that a procedure can check. */
  public static final List<AuthMethod> ALL_METHODS =
      List.of(
          AuthMethod.ANONYMOUS,
          AuthMethod.TICKET,
          AuthMethod.PASSWORD,
          AuthMethod.WAMPCRA,
          AuthMethod.WAMP_SCRAM,
          AuthMethod.SCRAM,
          AuthMethod.CRYPTOSIGN,
          AuthMethod.TLS);

  /** The default timeout. */
  public static final Duration TIMEOUT = Duration.ofSeconds(5);

  public DynamicAuthenticator {
    methods = List.copyOf(methods);
  }

  /** Returns the realm in which the procedure is registered, given the realm that names it. */
  public Uri realmOr(Uri own) {
    return realm == null ? own : realm;
  }
}
