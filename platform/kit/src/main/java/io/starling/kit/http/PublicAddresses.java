package io.starling.kit.http;

import io.starling.security.model.Cidr;
import java.net.InetAddress;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Accepts public addresses (IANA, "Special-Purpose Address Registries") and explicitly allowed
 * networks. This prevents SSRF: untrusted clients must not cause requests to this machine or its
 * private network.
 */
final class PublicAddresses implements Predicate<InetAddress> {

  private static final List<Cidr> SPECIAL =
      Stream.of(
              "0.0.0.0/8",
              "10.0.0.0/8",
              "100.64.0.0/10",
              "127.0.0.0/8",
              "169.254.0.0/16",
              "172.16.0.0/12",
              "192.0.0.0/24",
              "192.0.2.0/24",
              "192.168.0.0/16",
              "198.18.0.0/15",
              "198.51.100.0/24",
              "203.0.113.0/24",
              "224.0.0.0/3",
              "::/96",
              "64:ff9b::/96",
              "64:ff9b:1::/48",
              "100::/64",
              "2001::/23",
              "2001:db8::/32",
              "2002::/16",
              "fc00::/7",
              "fe80::/9",
              "ff00::/8")
          .map(Cidr::parse)
          .toList();

  private final List<Cidr> allowed;

  PublicAddresses(List<Cidr> allowed) {
    this.allowed = List.copyOf(allowed);
  }

  @Override
  public boolean test(InetAddress address) {
    return allowed.stream().anyMatch(network -> network.contains(address))
        || SPECIAL.stream().noneMatch(network -> network.contains(address));
  }
}
