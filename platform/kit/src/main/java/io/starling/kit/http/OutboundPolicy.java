package io.starling.kit.http;

import io.netty.handler.ssl.SslContextBuilder;
import io.starling.security.model.Cidr;
import io.starling.settings.Secret;
import io.starling.transport.tls.Credentials;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The allow-list, proxy and trust store of outbound connections. A node has one policy. Features
 * derive variants from it, for example for a service with its own certificate authority.
 *
 * <p>Immutable.
 */
public final class OutboundPolicy {

  /** Public addresses only, without a proxy. */
  public static final OutboundPolicy DEFAULT = of(OutboundSettings.DEFAULT, Map.of());

  private final Predicate<InetAddress> addresses;
  private final HostList hosts;
  private final @Nullable HttpProxy proxy;
  private final Consumer<SslContextBuilder> tls;
  private final @Nullable String closedBecause;

  private OutboundPolicy(
      Predicate<InetAddress> addresses,
      HostList hosts,
      @Nullable HttpProxy proxy,
      Consumer<SslContextBuilder> tls,
      @Nullable String closedBecause) {
    this.addresses = addresses;
    this.hosts = hosts;
    this.proxy = proxy;
    this.tls = tls;
    this.closedBecause = closedBecause;
  }

  /**
   * Returns the policy of a node.
   *
   * @param environment supplies {@code HTTPS_PROXY} and {@code NO_PROXY} if the settings do not
   * @throws IllegalArgumentException if the trust store is unusable
   */
  public static OutboundPolicy of(OutboundSettings settings, Map<String, String> environment) {
    Secret url = settings.proxy();
    String noProxy =
        Objects.requireNonNullElse(
            settings.noProxy(),
            environment.getOrDefault("no_proxy", environment.getOrDefault("NO_PROXY", "")));
    String variable =
        environment.getOrDefault("https_proxy", environment.getOrDefault("HTTPS_PROXY", ""));
    HttpProxy proxy =
        url == null
            ? HttpProxy.parseVariable(variable, noProxy)
            : HttpProxy.parse(url.reveal(), noProxy);

    return new OutboundPolicy(
            new PublicAddresses(settings.allow()),
            new HostList(settings.allowHosts()),
            proxy,
            _ -> {},
            null)
        .trusting(settings.trust());
  }

  /** Returns a policy that refuses every connection, as do all its variants. */
  public OutboundPolicy closed(String reason) {
    return new OutboundPolicy(addresses, hosts, proxy, tls, reason);
  }

  /**
   * Fails if the policy is {@link #closed}. The kit's HTTP client calls this. A feature with
   * another client library must call it before each connection.
   *
   * @param failure creates the exception with which that library reports an unreachable server
   */
  public <E extends Exception> void requireOpen(Function<String, E> failure) throws E {
    if (closedBecause != null) {
      throw failure.apply(closedBecause);
    }
  }

  /** Returns this policy with further allowed networks. */
  public OutboundPolicy allowing(List<Cidr> networks) {
    return new OutboundPolicy(
        addresses.or(new PublicAddresses(networks)), hosts, proxy, tls, closedBecause);
  }

  /** Returns this policy without its allow-list, for URLs in the node's own configuration. */
  public OutboundPolicy unrestricted() {
    return new OutboundPolicy(addresses, new HostList(List.of("*")), proxy, tls, closedBecause);
  }

  /**
   * Returns this policy with other certificate authorities.
   *
   * @param authorities a PEM file, or null to keep the current ones
   * @throws IllegalArgumentException if the file has no certificates
   */
  public OutboundPolicy trusting(@Nullable Path authorities) {
    return authorities == null
        ? this
        : withTls(
            builder -> builder.trustManager(authorities.toFile()),
            authorities + " cannot be read as certificates");
  }

  /**
   * Returns this policy with other certificate authorities, given in PEM.
   *
   * @throws IllegalArgumentException if the text has no certificates
   */
  public OutboundPolicy trustingPem(String authorities) {
    return withTls(
        builder -> builder.trustManager(bytes(authorities)),
        "the certificate authorities are not in PEM format");
  }

  /**
   * Returns this policy with a client certificate chain and its key, both in PEM.
   *
   * @throws IllegalArgumentException if either is malformed
   */
  public OutboundPolicy presenting(String chain, String key) {
    try {
      Credentials pair = Credentials.parse(chain, key);
      return withTls(
          builder -> builder.keyManager(pair.key(), pair.chain()),
          "TLS cannot use the client certificate");
    } catch (IOException unusable) {
      throw new IllegalArgumentException(unusable.getMessage(), unusable);
    }
  }

  private static ByteArrayInputStream bytes(String pem) {
    return new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII));
  }

  private OutboundPolicy withTls(Consumer<SslContextBuilder> change, String error) {
    try {
      change.accept(SslContextBuilder.forClient());
    } catch (IllegalArgumentException unusable) {
      throw new IllegalArgumentException(error, unusable);
    }
    return new OutboundPolicy(addresses, hosts, proxy, tls.andThen(change), closedBecause);
  }

  /** Returns whether a service is allowed by its name, whatever its address is. */
  boolean allows(Upstream upstream) {
    return hosts.contains(upstream);
  }

  /** Returns whether an address is public, or is in an allowed network. */
  public boolean allows(InetAddress address) {
    return addresses.test(address);
  }

  @Nullable HttpProxy proxyFor(Upstream upstream) {
    return proxy != null && proxy.serves(upstream) ? proxy : null;
  }

  SslContextBuilder tls() {
    SslContextBuilder builder =
        SslContextBuilder.forClient().endpointIdentificationAlgorithm("HTTPS");
    tls.accept(builder);
    return builder;
  }
}
