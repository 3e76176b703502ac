package io.starling.kit.http;

import io.starling.security.model.Cidr;
import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import io.starling.settings.Schema;
import io.starling.settings.Secret;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The section {@code outbound}: the allow-list, proxy and trust store of HTTP requests. */
public record OutboundSettings(
    @Key(
            fallback = "[]",
            doc =
                "Private networks that [outbound requests](connectors.md#outbound-requests) can"
                    + " reach, in addition to public addresses. In development mode, they can also"
                    + " reach this machine.")
        List<Cidr> allow,
    @Key(
            fallback = "[]",
            doc =
                "Domains that outbound requests can reach even if they resolve to a"
                    + " private address. Subdomains are included.")
        List<String> allowHosts,
    @Key(fallback = "false", doc = "Applies the allow-list to token issuers too.")
        boolean restrictIssuers,
    @Key(
            unset = "`HTTPS_PROXY`",
            doc = "Proxy for HTTPS requests, such as `http://user:password@proxy:3128`, or `none`.")
        @Nullable Secret proxy,
    @Key(
            unset = "`NO_PROXY`",
            doc = "Comma-separated domains, addresses and networks that bypass the proxy.")
        @Nullable String noProxy,
    @Key(
            unset = "Java's default authorities",
            doc = "PEM file with the certificate authorities to trust for outbound requests.")
        @Nullable Path trust) {

  /** The defaults. */
  public static final OutboundSettings DEFAULT = Schema.defaults(OutboundSettings.class);

  /** Checks the domains and the proxy. */
  public OutboundSettings {
    allow = List.copyOf(allow);
    allowHosts = List.copyOf(allowHosts);
    for (String host : allowHosts) {
      if (!host.matches("[\\w-]+(\\.[\\w-]+)*") || host.matches("[\\d.]+")) {
        throw ConfigException.of(
            "allow-hosts",
            "'"
                + host
                + "' is not a domain such as svc.cluster.local; put IP addresses in"
                + " outbound.allow");
      }
    }
    try {
      HttpProxy _ = proxy == null ? null : HttpProxy.parse(proxy.reveal(), "");
    } catch (IllegalArgumentException malformed) {
      throw ConfigException.of("proxy", String.valueOf(malformed.getMessage()));
    }
  }
}
