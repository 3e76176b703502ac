package io.starling.security.authentication;

import io.starling.router.port.Origin;
import io.starling.security.directory.Realm;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.DynamicAuthenticator;
import io.starling.security.model.ListenerLogin;
import io.starling.security.model.Role;
import io.starling.security.model.Source;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Whether the sources of a realm admit a method from an address and a listener. */
final class Admission {

  private static final Comparator<Source> BY_SPECIFICITY =
      Comparator.comparing(
              (Source source) -> source.login() != null && source.login().path() != null)
          .thenComparingInt(Source::exactness)
          .thenComparing(source -> source.who().equals(Role.ANONYMOUS));

  private Admission() {}

  /**
   * Returns the address to match against sources, or null if it is unknown. A Unix socket client is
   * local, so it counts as loopback.
   */
  static @Nullable InetAddress addressOf(Origin origin) {
    String text = origin.address();
    if (text == null) {
      return InetAddress.getLoopbackAddress();
    }
    int scope = text.indexOf('%');
    try {
      return InetAddress.ofLiteral(scope < 0 ? text : text.substring(0, scope));
    } catch (IllegalArgumentException _) {
      return null;
    }
  }

  /**
   * Returns why a client must authenticate, or null if it need not. An untrusted web page in a
   * local browser connects from loopback, but is not a local program.
   */
  static @Nullable String lured(Origin origin) {
    InetAddress address = addressOf(origin);
    return origin.stranger() == null || address == null || !address.isLoopbackAddress()
        ? null
        : "the web page "
            + origin.stranger()
            + " connects from this machine, but its origin is not trusted, so it must authenticate;"
            + " to trust it, add it to listeners."
            + origin.listener()
            + ".origins";
  }

  /** Returns whether a source admits a method for at least one user. See {@link Claim}. */
  static boolean isForSome(Realm realm, AuthMethod method, Origin origin) {
    if (method == AuthMethod.ANONYMOUS) {
      return isFor(Role.ANONYMOUS, realm, method, origin);
    }
    Stream<Source> ofUsers =
        realm.sources().stream().filter(source -> source.who() instanceof Role.OfUser);
    return isForAll(realm, method, origin)
        || matching(ofUsers, method, origin).findAny().isPresent();
  }

  /** Returns whether a source for {@code all} admits a method. */
  static boolean isForAll(Realm realm, AuthMethod method, Origin origin) {
    return isFor(Role.ALL, realm, method, origin);
  }

  /** Returns whether a source for the role, or for {@code all}, admits a method. */
  static boolean isFor(Role who, Realm realm, AuthMethod method, Origin origin) {
    return matching(realm.effectiveSources(who).stream(), method, origin).findAny().isPresent();
  }

  /** Like {@link #isFor}, for a stored user, whom a device certificate authority cannot name. */
  static boolean isForUser(Role user, Realm realm, AuthMethod method, Origin origin) {
    return matching(realm.effectiveSources(user).stream(), method, origin)
        .anyMatch(source -> !source.admitsCertificatesWithoutAccount());
  }

  /**
   * Returns the settings of the most specific source that names the client's listener, or null. A
   * source with a path comes first, then the smaller network.
   */
  static @Nullable ListenerLogin login(Realm realm, AuthMethod method, Origin origin) {
    Role who = method == AuthMethod.ANONYMOUS ? Role.ANONYMOUS : Role.ALL;
    return matching(
            realm.effectiveSources(who).stream().filter(it -> it.login() != null), method, origin)
        .max(BY_SPECIFICITY)
        .map(Source::login)
        .orElse(null);
  }

  /** Returns the procedure that checks a client's login, or null if the realm's users are used. */
  static @Nullable DynamicAuthenticator authenticator(
      Realm realm, AuthMethod method, Origin origin) {
    ListenerLogin login = login(realm, method, origin);
    DynamicAuthenticator found =
        login == null || login.authenticator() == null
            ? realm.authenticator()
            : login.authenticator();
    return found != null && found.methods().contains(method) ? found : null;
  }

  private static Stream<Source> matching(Stream<Source> sources, AuthMethod method, Origin origin) {
    InetAddress address = addressOf(origin);
    return address == null
        ? Stream.empty()
        : sources
            .filter(source -> source.method() == method && source.covers(address))
            .filter(source -> source.login() == null || source.login().covers(origin));
  }

  /** Returns why a method is not admitted, for the operator. */
  static String whyNot(AuthMethod method, Object who, Origin origin) {
    return "no source of the realm admits the method "
        + method
        + " for "
        + who
        + " from "
        + text(addressOf(origin))
        + " on the listener "
        + origin.listener();
  }

  /** Formats an address for messages. */
  static String text(@Nullable InetAddress address) {
    return address == null ? "an unknown address" : address.getHostAddress();
  }
}
