package io.starling.security.oauth;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.nimbusds.jose.util.JSONObjectUtils;
import io.starling.router.heap.HeapSize;
import io.starling.security.model.OAuthIssuer;
import io.starling.security.token.VerifyingKey;
import io.starling.settings.UrlSecrets;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.text.ParseException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The inline and fetched keys of external issuers.
 *
 * <p>Threads: safe for all; may block, so not on event loops.
 */
public final class Issuers {

  /** A realm chooses its issuers and their key sets, so each cache is bounded in bytes. */
  private static final long CACHE_BYTES = Runtime.getRuntime().maxMemory() / 64;

  private static final int ENTRY_BYTES = 512;

  /** A longer key set can be evicted at once, so it is not parsed on an event loop. */
  private static final int SHORT_SET_LENGTH = 32 << 10;

  private static final String METADATA = "/.well-known/openid-configuration";

  private final OAuthSettings settings;
  private final Fetcher fetcher;
  private final Cache<Object, RemoteKeys> remote = cache(RemoteKeys::bytes);
  private final Cache<String, List<VerifyingKey>> written =
      cache(keys -> HeapSize.ofGraph(keys, CACHE_BYTES));

  /** Creates issuers that can use only inline keys. */
  public Issuers(OAuthSettings settings) {
    this(settings, Fetcher.NONE);
  }

  /** Creates issuers without cached keys. */
  public Issuers(OAuthSettings settings, Fetcher fetcher) {
    this.settings = settings;
    this.fetcher = fetcher;
  }

  private static <K, V> Cache<K, V> cache(ToLongFunction<V> bytes) {
    return Caffeine.newBuilder()
        .maximumWeight(CACHE_BYTES)
        .executor(Runnable::run)
        .weigher(
            (K key, V value) ->
                Math.toIntExact(
                    ENTRY_BYTES + 2 * HeapSize.of(key.toString()) + bytes.applyAsLong(value)))
        .build();
  }

  public OAuthSettings settings() {
    return settings;
  }

  /** Returns a message for each issuer whose keys cannot be fetched, by issuer name. */
  public Map<String, String> away() {
    Map<String, String> away = new TreeMap<>();
    for (RemoteKeys keys : remote.asMap().values()) {
      String failure = keys.failure();
      if (failure != null) {
        away.put(
            keys.issuer(),
            "the keys of the issuer "
                + keys.issuer()
                + " cannot be fetched, and logins with its tokens may fail: "
                + failure);
      }
    }
    return away;
  }

  /** Returns whether {@link #find} answers without waiting. */
  public boolean isAtHand(OAuthIssuer issuer, @Nullable String id, String algorithm) {
    return switch (issuer.keys()) {
      case OAuthIssuer.Keys.Written(String json) ->
          json.length() <= SHORT_SET_LENGTH || written.getIfPresent(json) != null;
      case OAuthIssuer.Keys.At(URI address) -> isRemoteAtHand(address, id, algorithm);
      case OAuthIssuer.Keys.Discovered _ -> isRemoteAtHand(issuer.name(), id, algorithm);
    };
  }

  /**
   * Returns whether an issuer may have an unknown key, because its keys were never fetched, or were
   * fetched before the token was issued.
   *
   * @param age of the token; null if unknown
   */
  public boolean mayHaveNewerKeys(OAuthIssuer issuer, @Nullable Duration age) {
    @Nullable Object key =
        switch (issuer.keys()) {
          case OAuthIssuer.Keys.Written _ -> null;
          case OAuthIssuer.Keys.At(URI address) -> address;
          case OAuthIssuer.Keys.Discovered _ -> issuer.name();
        };
    RemoteKeys keys = key == null ? null : remote.getIfPresent(key);
    return keys != null && keys.areOlderThan(age);
  }

  private boolean isRemoteAtHand(Object key, @Nullable String id, String algorithm) {
    RemoteKeys keys = remote.getIfPresent(key);
    return keys != null && keys.isAtHand(id, algorithm);
  }

  /**
   * Returns a public key of an issuer, or null when it has none of this id for this algorithm.
   *
   * @param id null when the token names none
   */
  public @Nullable VerifyingKey find(OAuthIssuer issuer, @Nullable String id, String algorithm) {
    String name = issuer.name(); // A cached source must not keep the whole issuer.

    return switch (issuer.keys()) {
      case OAuthIssuer.Keys.Written(String json) ->
          Keys.find(written.get(json, VerifyingKey::readSet), id, algorithm);
      case OAuthIssuer.Keys.At(URI address) ->
          findRemote(name, address, () -> fetch(address), id, algorithm);
      case OAuthIssuer.Keys.Discovered _ ->
          findRemote(name, name, () -> fetch(discover(name)), id, algorithm);
    };
  }

  private @Nullable VerifyingKey findRemote(
      String issuer, Object key, RemoteKeys.Source source, @Nullable String id, String algorithm) {
    RemoteKeys keys =
        remote.get(key, _ -> new RemoteKeys(issuer, source, settings, System::nanoTime));
    VerifyingKey found = keys.find(id, algorithm);
    remote.asMap().replace(key, keys, keys); // A fetch changes the weight.
    return found;
  }

  private String fetch(URI address) throws IOException {
    String host = address.getHost();
    boolean isAllowed =
        host != null
            && ("https".equalsIgnoreCase(address.getScheme())
                || ("http".equalsIgnoreCase(address.getScheme())
                    && (settings.allowHttp() || isLoopback(host))));
    if (!isAllowed) {
      throw new IOException(UrlSecrets.hiddenIn(address.toString()) + " is not an https address");
    }
    return fetcher.fetch(address);
  }

  private static boolean isLoopback(String host) {
    try {
      return host.equals("localhost") || InetAddress.ofLiteral(host).isLoopbackAddress();
    } catch (IllegalArgumentException name) {
      return false;
    }
  }

  /** Returns the key set URL from an issuer's metadata (OpenID Connect Discovery 1.0). */
  private URI discover(String issuer) throws IOException {
    try {
      String base = issuer.endsWith("/") ? issuer.substring(0, issuer.length() - 1) : issuer;
      Map<String, Object> metadata = JSONObjectUtils.parse(fetch(URI.create(base + METADATA)));
      if (!issuer.equals(metadata.get("issuer"))) {
        throw new IOException(
            "the discovery document names another issuer: " + metadata.get("issuer"));
      }
      if (!(metadata.get("jwks_uri") instanceof String address)) {
        throw new IOException("the discovery document has no jwks_uri");
      }
      return URI.create(address);
    } catch (ParseException | IllegalArgumentException e) {
      throw new IOException("the discovery document is malformed", e);
    }
  }
}
