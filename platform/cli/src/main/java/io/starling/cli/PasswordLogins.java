package io.starling.cli;

import io.starling.client.auth.Authentication;
import io.starling.client.transport.Endpoint;
import io.starling.wamp.auth.DeviceSecret;
import java.net.InetAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/** Chooses the methods to offer for a password. The router takes the first that it allows. */
final class PasswordLogins {

  private PasswordLogins() {}

  /**
   * Returns the challenge-response methods, followed by any that send the password. For a device
   * secret the order is reversed, because the router cannot verify a proof of it.
   */
  static List<Authentication> offer(String authid, String password, boolean maySend) {
    List<Authentication> methods = new ArrayList<>();
    methods.add(Authentication.wampCra(authid, password));
    try {
      methods.add(Authentication.scram(authid, password));
    } catch (IllegalArgumentException _) {
      // SCRAM forbids some characters that the other methods allow.
    }
    if (maySend) {
      methods.addAll(
          DeviceSecret.isOne(password) ? 0 : methods.size(),
          List.of(
              Authentication.password(authid, password), Authentication.ticket(authid, password)));
    }
    return methods;
  }

  /**
   * Returns whether no third machine can read what is sent to any of the routers.
   *
   * @param trustsTls whether TLS counts as protection
   * @throws IllegalArgumentException if a URL is invalid
   */
  static boolean arePrivate(List<String> urls, boolean trustsTls) {
    return urls.stream()
        .map(url -> Endpoint.of(URI.create(url)))
        .allMatch(it -> it.isUnix() || isLoopback(it.host()) || (trustsTls && it.isTls()));
  }

  /** Names are not resolved, because the connection could get another answer. */
  private static boolean isLoopback(String host) {
    try {
      return host.equalsIgnoreCase("localhost") || InetAddress.ofLiteral(host).isLoopbackAddress();
    } catch (IllegalArgumentException _) {
      return false;
    }
  }
}
