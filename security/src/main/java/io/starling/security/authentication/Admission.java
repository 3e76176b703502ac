package io.starling.security.authentication;

import io.starling.router.port.Origin;
import io.starling.security.directory.Realm;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.Role;
import io.starling.security.model.Source;
import java.net.InetAddress;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Whether the sources of a realm admit a method from an address. */
final class Admission {

  private Admission() {}

  /**
   * Returns the address that sources are compared with, or null when it cannot be told. Who comes
   * by a Unix socket is on this machine as those are who come by loopback.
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
   * Returns why a client is not let in without a proof, or null when it may be: a web page of a
   * stranger that somebody on this machine looks at is not a program on this machine.
   */
  static @Nullable String lured(Origin origin) {
    InetAddress address = addressOf(origin);
    return origin.stranger() == null || address == null || !address.isLoopbackAddress()
        ? null
        : "the local web page "
            + origin.stranger()
            + " must authenticate; to trust it, add it to listeners."
            + origin.listener()
            + ".origins";
  }

  /**
   * Returns whether a source admits a method for anybody, be it one user only: see {@link Claim}.
   */
  static boolean isForSome(Realm realm, AuthMethod method, @Nullable InetAddress address) {
    if (method == AuthMethod.ANONYMOUS) {
      return isFor(Role.ANONYMOUS, realm, method, address);
    }
    return isForAll(realm, method, address)
        || isBy(
            realm.sources().stream().filter(source -> source.who() instanceof Role.OfUser),
            method,
            address);
  }

  /** Returns whether a source for all admits a method. */
  static boolean isForAll(Realm realm, AuthMethod method, @Nullable InetAddress address) {
    return isFor(Role.ALL, realm, method, address);
  }

  /** Returns whether a source for somebody, or one for all, admits a method. */
  static boolean isFor(Role who, Realm realm, AuthMethod method, @Nullable InetAddress address) {
    return isBy(realm.effectiveSources(who).stream(), method, address);
  }

  private static boolean isBy(
      Stream<Source> sources, AuthMethod method, @Nullable InetAddress address) {
    return address != null
        && sources.anyMatch(source -> source.method() == method && source.covers(address));
  }

  /** Returns why a method is not admitted, for the operator. */
  static String whyNot(AuthMethod method, Object who, @Nullable InetAddress address) {
    return "no source of the realm admits " + method + " for " + who + " from " + text(address);
  }

  /** Returns an address for people. */
  static String text(@Nullable InetAddress address) {
    return address == null ? "an unknown address" : address.getHostAddress();
  }
}
