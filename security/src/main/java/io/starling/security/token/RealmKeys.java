package io.starling.security.token;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.starling.wamp.uri.Uri;
import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The keys that realms sign tokens with. A realm's first key is created on demand. After {@link
 * #rotate}, a new key signs, and the old one still verifies for the maximum token lifetime. Only
 * {@link #revoke} ends it earlier.
 *
 * <pre>{@code
 * RealmKeys keys = new RealmKeys(secrets, Duration.ofDays(31), Clock.systemUTC());
 * String token = keys.sign(realm, "JWT", Map.of("sub", "ann", ...));
 * }</pre>
 *
 * <p>Threads: safe for all. Changes of keys wait for the {@link SecretStore}.
 */
public final class RealmKeys {

  /** The kind of the keys' entries in the store. */
  public static final String KIND = "signing_key";

  private final SecretStore secrets;
  private final Duration overlap;
  private final Clock clock;
  private final List<BiConsumer<Uri, String>> listeners = new CopyOnWriteArrayList<>();

  /** The keys of each realm that has any, newest first. */
  private final ConcurrentHashMap<Uri, List<SigningKey>> keys = new ConcurrentHashMap<>();

  /**
   * Loads the stored keys, and follows their changes.
   *
   * @param overlap how long a rotated key still verifies; at least the lifetime of tokens
   */
  public RealmKeys(SecretStore secrets, Duration overlap, Clock clock) {
    this.secrets = secrets;
    this.overlap = overlap;
    this.clock = clock;
    secrets.follow(KIND, together -> together.forEach(this::changed));
  }

  private void changed(SecretStore.Kept kept) {
    SecretStore.Entry after = kept.after();
    SecretStore.Entry before = kept.before();
    if (after != null) {
      SigningKey key = SigningKey.decode(after.value());
      List<SigningKey> all = new ArrayList<>(List.of(key));
      all.addAll(without(after.realm(), key.id()));
      // Active keys first, then the newest.
      all.sort(
          Comparator.comparing((SigningKey it) -> it.retired() != null)
              .thenComparing(SigningKey::created, Comparator.reverseOrder()));
      keys.put(after.realm(), List.copyOf(all));
    } else if (before != null) {
      boolean wasGood = find(before.realm(), before.id()) != null;
      List<SigningKey> left = without(before.realm(), before.id());
      if (left.isEmpty()) {
        keys.remove(before.realm());
      } else {
        keys.put(before.realm(), left);
      }
      if (wasGood) {
        listeners.forEach(listener -> listener.accept(before.realm(), before.id()));
      }
    }
  }

  private List<SigningKey> without(Uri realm, String id) {
    return keys.getOrDefault(realm, List.of()).stream().filter(it -> !it.id().equals(id)).toList();
  }

  /** Returns a realm's valid keys, the signing key first; empty if it has none yet. */
  public List<SigningKey> of(Uri realm) {
    return keys.getOrDefault(realm, List.of()).stream().filter(this::verifies).toList();
  }

  private boolean verifies(SigningKey key) {
    Instant retired = key.retired();
    return retired == null || clock.instant().isBefore(retired.plus(overlap));
  }

  /** Returns the public keys of a realm as a JSON web key set (RFC 7517). */
  public Map<String, Object> publicKeys(Uri realm) {
    return Map.of("keys", of(realm).stream().map(SigningKey::publicKey).toList());
  }

  /** Returns the key of an id that verifies tokens of a realm, or null. */
  @Nullable SigningKey find(Uri realm, String id) {
    for (SigningKey key : keys.getOrDefault(realm, List.of())) {
      if (key.id().equals(id)) {
        return verifies(key) ? key : null;
      }
    }
    return null;
  }

  /** Returns the public key of an id that verifies tokens of a realm, or null. */
  public @Nullable VerifyingKey verifying(Uri realm, String id) {
    SigningKey key = find(realm, id);
    return key == null ? null : key.verifying();
  }

  /** Returns the signing key, and creates it if there is none. */
  public SigningKey signing(Uri realm) {
    SigningKey present = signingOrNull(realm);
    return present == null ? makeFirst(realm) : present;
  }

  private @Nullable SigningKey signingOrNull(Uri realm) {
    List<SigningKey> present = keys.getOrDefault(realm, List.of());
    return present.isEmpty() || present.getFirst().retired() != null ? null : present.getFirst();
  }

  private SigningKey makeFirst(Uri realm) {
    return kept(
        realm,
        secrets.change(
            writing -> {
              SigningKey present = signingOrNull(realm);
              return present == null ? keep(writing, realm, drawn()) : present;
            }));
  }

  private SigningKey drawn() {
    return SigningKey.draw(clock.instant());
  }

  private SigningKey keep(SecretStore.Writing writing, Uri realm, SigningKey key) {
    Instant retired = key.retired();
    writing.put(
        new SecretStore.Entry(
            realm, KIND, key.id(), key.encode(), retired == null ? null : retired.plus(overlap)));
    return key;
  }

  /** Returns the shared instance of a stored key. */
  private SigningKey kept(Uri realm, SigningKey made) {
    SigningKey found = find(realm, made.id());
    return found == null ? made : found;
  }

  /**
   * Signs a token.
   *
   * @param type the token's {@code typ}, which prevents its use for another purpose
   * @param claims with times in seconds since 1970
   * @return the token in its compact form
   */
  public String sign(Uri realm, String type, Map<String, Object> claims) {
    return sign(signing(realm), type, claims);
  }

  /** Signs a token with a key. */
  public static String sign(SigningKey key, String type, Map<String, Object> claims) {
    try {
      SignedJWT token =
          new SignedJWT(
              new JWSHeader.Builder(JWSAlgorithm.ES256)
                  .type(new JOSEObjectType(type))
                  .keyID(key.id())
                  .build(),
              JWTClaimsSet.parse(claims));
      token.sign(new ECDSASigner(key.key()));
      return token.serialize();
    } catch (JOSEException | ParseException e) {
      throw new IllegalStateException("a token could not be signed", e);
    }
  }

  /** Signs with a new key from now on. Tokens of older keys stay valid. */
  public SigningKey rotate(Uri realm) {
    return kept(realm, secrets.change(writing -> rotate(writing, realm)));
  }

  private SigningKey rotate(SecretStore.Writing writing, Uri realm) {
    SigningKey made = keep(writing, realm, drawn());
    for (SigningKey old : keys.getOrDefault(realm, List.of())) {
      if (!verifies(old)) {
        writing.remove(realm, KIND, old.id());
      } else if (old.retired() == null) {
        keep(writing, realm, old.retire(clock.instant()));
      }
    }
    return made;
  }

  /**
   * Revokes a key, which invalidates all its tokens at once.
   *
   * @return whether it existed
   */
  public boolean revoke(Uri realm, String id) {
    return secrets.change(
        writing -> {
          boolean isThere =
              keys.getOrDefault(realm, List.of()).stream().anyMatch(key -> key.id().equals(id));
          if (isThere) {
            writing.remove(realm, KIND, id);
          }
          return isThere;
        });
  }

  /** Reports the realm and id of each revoked key. The listener must not block. */
  public void onRevoked(BiConsumer<Uri, String> listener) {
    listeners.add(listener);
  }
}
