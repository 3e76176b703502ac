package io.starling.kit.http;

import io.starling.security.model.Cidr;
import io.starling.security.oauth.OAuthSettings;
import io.starling.settings.Secret;
import io.starling.transport.tls.Credentials;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The allow-list, proxy and trust store of outbound connections. A node has one policy. Features
 * derive variants from it, for example for a service with its own certificate authority. The policy
 * and all its variants follow the node's {@link CurrentSettings}.
 *
 * <p>Threads: safe for all.
 */
public final class OutboundPolicy {

  /** Public addresses only, without a proxy. */
  public static final OutboundPolicy DEFAULT = of(OutboundSettings.DEFAULT, Map.of());

  /** A snapshot of the allow-list and the proxy. */
  record Reach(Predicate<InetAddress> addresses, HostList hosts, @Nullable HttpProxy proxy) {

    /** Returns whether a service is allowed by its name, whatever its address is. */
    boolean allows(Upstream upstream) {
      return hosts.contains(upstream);
    }

    @Nullable HttpProxy proxyFor(Upstream upstream) {
      return proxy != null && proxy.serves(upstream) ? proxy : null;
    }
  }

  @FunctionalInterface
  private interface TlsSource {
    TlsMaterial get() throws IOException;
  }

  private final CurrentSettings current;
  private final Supplier<Reach> reach;
  private final TlsSource tls;
  private final @Nullable String closedBecause;

  private OutboundPolicy(
      CurrentSettings current,
      Supplier<Reach> reach,
      TlsSource tls,
      @Nullable String closedBecause) {
    this.current = current;
    this.reach = reach;
    this.tls = tls;
    this.closedBecause = closedBecause;
  }

  /** Returns a policy whose settings never change; see {@link #following}. */
  public static OutboundPolicy of(OutboundSettings settings, Map<String, String> environment) {
    return following(new CurrentSettings(), settings, environment);
  }

  /**
   * Returns the policy of a node.
   *
   * @param environment supplies {@code HTTPS_PROXY} and {@code NO_PROXY} if the settings do not
   * @throws IllegalArgumentException if the trust store is unusable
   */
  public static OutboundPolicy following(
      CurrentSettings current, OutboundSettings started, Map<String, String> environment) {
    Supplier<OutboundSettings> settings = current.follow(started);
    return new OutboundPolicy(
            current, () -> reachOf(settings.get(), environment), () -> TlsMaterial.DEFAULT, null)
        .using(() -> ClientTls.trusting(settings.get().trust()));
  }

  private static Reach reachOf(OutboundSettings settings, Map<String, String> environment) {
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
    return new Reach(
        new PublicAddresses(settings.allow()), new HostList(settings.allowHosts()), proxy);
  }

  /** Returns a policy that refuses every connection, as do all its variants. */
  public OutboundPolicy closed(String reason) {
    return new OutboundPolicy(current, reach, tls, reason);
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
  public OutboundPolicy allowing(Supplier<List<Cidr>> networks) {
    return withReach(
        it -> new Reach(it.addresses.or(new PublicAddresses(networks.get())), it.hosts, it.proxy));
  }

  /** Returns this policy without its allow-list, for URLs in the node's own configuration. */
  public OutboundPolicy unrestricted() {
    return restrictedWhile(() -> false);
  }

  /** Returns this policy with an allow-list that applies only while a setting asks for it. */
  public OutboundPolicy restrictedWhile(BooleanSupplier isRestricted) {
    return withReach(
        it ->
            isRestricted.getAsBoolean()
                ? it
                : new Reach(it.addresses, new HostList(List.of("*")), it.proxy));
  }

  private OutboundPolicy withReach(UnaryOperator<Reach> change) {
    return new OutboundPolicy(current, () -> change.apply(reach.get()), tls, closedBecause);
  }

  /**
   * Returns this policy with the authorities and the client certificate from the given files.
   *
   * @throws IllegalArgumentException if the files are unusable now
   */
  public OutboundPolicy using(Supplier<ClientTls> files) {
    try {
      TlsMaterial _ = certificates(files.get());
    } catch (IOException unusable) {
      throw new IllegalArgumentException(unusable.getMessage(), unusable);
    }
    return withTls(() -> certificates(files.get()));
  }

  /** Returns this policy with the authorities of token issuers; see {@link #using}. */
  public OutboundPolicy trustingIssuers(OAuthSettings started) {
    Supplier<OAuthSettings> settings = current.follow(started);
    return using(() -> ClientTls.trusting(settings.get().trust()));
  }

  /**
   * Returns this policy with other certificate authorities, given in PEM.
   *
   * @throws IllegalArgumentException if the text has no certificates
   */
  public OutboundPolicy trustingPem(String authorities) {
    try {
      TlsMaterial parsed = new TlsMaterial(Credentials.parseCertificates(authorities), null);
      return withTls(() -> parsed);
    } catch (IOException unusable) {
      throw new IllegalArgumentException(
          "the certificate authorities are not in PEM format", unusable);
    }
  }

  /**
   * Returns this policy with a client certificate chain and its key, both in PEM.
   *
   * @throws IllegalArgumentException if either is malformed
   */
  public OutboundPolicy presenting(String chain, String key) {
    try {
      TlsMaterial parsed = new TlsMaterial(List.of(), Credentials.parse(chain, key));
      return withTls(() -> parsed);
    } catch (IOException unusable) {
      throw new IllegalArgumentException(unusable.getMessage(), unusable);
    }
  }

  private OutboundPolicy withTls(TlsSource preferred) {
    return new OutboundPolicy(
        current, reach, () -> preferred.get().orElse(tls.get()), closedBecause);
  }

  /**
   * Returns the latest usable content of some {@linkplain io.starling.kit.FeatureProvider#tlsFiles
   * TLS files}. A feature with another client library calls it for each connection.
   *
   * @throws IOException if the files have never been usable
   */
  public TlsMaterial certificates(ClientTls files) throws IOException {
    return current.certificates(files);
  }

  /** Returns a number that changes whenever a reload or a rotation has changed a value. */
  public long version() {
    return current.version();
  }

  /** Returns whether an address is public, or is in an allowed network. */
  public boolean allows(InetAddress address) {
    return reach().addresses.test(address);
  }

  Reach reach() {
    return reach.get();
  }

  TlsMaterial tls() throws IOException {
    return tls.get();
  }
}
