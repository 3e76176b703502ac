package io.starling.crossbar.convert;

import io.starling.security.model.Cidr;
import java.math.BigInteger;
import java.util.List;

/** Converts a caller, publisher or webhook service to an endpoint of the HTTP bridge. */
final class BridgeEndpoints {

  private static final int BODY_MAX = 32 << 20;

  private final ImportedNode node;
  private final List<ImportedRealm> realms;
  private final ImportedListener listener;

  BridgeEndpoints(ImportedNode node, List<ImportedRealm> realms, ImportedListener listener) {
    this.node = node;
    this.realms = realms;
    this.listener = listener;
  }

  void read(String path, Section service) {
    String type = service.text("type");
    String realm = service.text("realm");
    String role = service.text("role", ImportedRealm.ANONYMOUS);
    if (realms.stream().noneMatch(it -> it.name().equals(realm) && it.useRole(role))) {
      service.omit(
          "the " + type + " service at " + path,
          "Define the role " + role + " in the realm " + realm + " of this worker.");
      return;
    }
    Section options = service.section("options");
    options.skip("debug");
    int bodyLimit = options.number("post_body_limit", 0);
    List<String> networks =
        options.texts("require_ip").stream().map(it -> network(options, it)).toList();
    Mapping endpoint =
        Mapping.of("type", type)
            .with("path", path)
            .with("realm", realm)
            .with("role", role)
            .with("listeners", List.of(listener.name()))
            .withAny("require-ip", networks)
            .with("require-tls", options.flag("require_tls", false) ? true : null)
            .with("body-size", bodyLimit == 0 ? "4MiB" : Math.min(bodyLimit, BODY_MAX));
    boolean isWebhook = type.equals("webhook");
    String secret = options.text(isWebhook ? "github_secret" : "secret", "");
    if (isWebhook) {
      readWebhook(options, secret, endpoint);
    } else {
      readSignature(options, secret, endpoint);
    }
    if (secret.isEmpty() && networks.isEmpty() && !role.equals(ImportedRealm.ANONYMOUS)) {
      endpoint.with("public", true);
      service.note(
          "the endpoint is public: anyone who reaches it has the permissions of the role " + role);
    }
    node.addEndpoint(endpoint);
  }

  private static void readWebhook(Section options, String secret, Mapping endpoint) {
    refuse(options, "secret");
    endpoint
        .with("topic", Realms.uri(options, "topic"))
        .with("secret", secret.isEmpty() ? null : secret)
        .with("success-response", options.optionalText("success_response"))
        .with("error-response", options.optionalText("error_response"));
  }

  private static void readSignature(Section options, String secret, Mapping endpoint) {
    refuse(options, "github_secret");
    int tolerance = Math.min(options.number("timestamp_delta_limit", 300), 86_400);
    if (!secret.isEmpty()) {
      endpoint
          .with("key", options.text("key"))
          .with("secret", secret)
          .with("timestamp-tolerance", tolerance == 0 ? "off" : tolerance + "s");
    } else if (options.optionalText("key") != null) {
      options.note("without a secret, Crossbar.io ignores the key, and requests are not signed");
    }
  }

  /** Ignoring a misplaced secret would open an endpoint that was meant to be closed. */
  private static void refuse(Section options, String key) {
    if (options.has(key)) {
      throw options.invalid(key, "is not an option of this type of service");
    }
  }

  /** Accepts a netmask in place of a prefix length, and host bits in the address. */
  private static String network(Section options, String text) {
    try {
      String[] parts = text.split("/", 2);
      if (parts.length == 1 || !parts[1].contains(".")) {
        return Cidr.parseMasked(text).toString();
      }
      int mask = new BigInteger(Cidr.address(parts[1]).getAddress()).intValue();
      if (Integer.bitCount(mask) != Integer.numberOfLeadingZeros(~mask)) {
        throw options.invalid("require_ip", "has an invalid netmask in " + text);
      }
      return Cidr.parseMasked(parts[0] + "/" + Integer.bitCount(mask)).toString();
    } catch (IllegalArgumentException _) {
      throw options.invalid("require_ip", "has " + text + ", which is not a network");
    }
  }
}
