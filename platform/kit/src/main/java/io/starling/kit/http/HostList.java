package io.starling.kit.http;

import io.starling.security.model.Cidr;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;

/** Hosts in the syntax of {@code NO_PROXY}: domains with their subdomains, networks, or a star. */
record HostList(List<String> entries) {

  HostList {
    entries =
        entries.stream()
            .map(entry -> entry.strip().toLowerCase(Locale.ROOT).replaceFirst("^\\*?\\.", ""))
            .filter(entry -> !entry.isEmpty())
            .toList();
  }

  boolean contains(Upstream upstream) {
    String host = upstream.host().toLowerCase(Locale.ROOT);
    return entries.stream()
        .anyMatch(
            entry ->
                entry.equals("*")
                    || ("." + host).endsWith("." + entry)
                    || ("." + host + ":" + upstream.port()).endsWith("." + entry)
                    || isInNetwork(host, entry));
  }

  private static boolean isInNetwork(String host, String entry) {
    try {
      return Cidr.parseMasked(entry).contains(InetAddress.ofLiteral(host));
    } catch (IllegalArgumentException name) {
      return false;
    }
  }
}
