package io.starling.router.realm;

import io.starling.wamp.auth.Hashes;
import io.starling.wamp.message.Ids;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import javax.crypto.Mac;
import org.jspecify.annotations.Nullable;

/**
 * Derives the ids of a realm, its subscriptions and its registrations. An id is 53 bits of an HMAC
 * of realm, kind, match policy and URI, so all nodes compute the same id without coordination. A
 * collision is rehashed with a counter.
 */
public final class RoutingIds {

  /** The realm's id, and the key that it was derived from. */
  private static final class OwnId {
    final byte[] key;
    final long id;

    OwnId(byte[] key, long id) {
      this.key = key;
      this.id = id;
    }
  }

  private final Supplier<byte[]> secret;
  private final Uri realm;
  private volatile @Nullable OwnId ownId;

  /**
   * Creates the ids of a realm.
   *
   * @param secret supplies the key, which nodes must share to get the same ids. It must be cheap,
   *     and changes once if a node joins its cluster late
   */
  public RoutingIds(Supplier<byte[]> secret, Uri realm) {
    this.secret = secret;
    this.realm = realm;
  }

  /** Returns the realm's id. A realm of the same name in another cluster has a different one. */
  public long realm() {
    byte[] key = secret.get();
    OwnId known = ownId;
    if (known == null || !Arrays.equals(known.key, key)) {
      known = new OwnId(key, idOf("REALM", id -> false));
      ownId = known;
    }
    return known.id;
  }

  /**
   * Returns the id of a subscription.
   *
   * @param isTaken tests whether another subscription has an id
   */
  public long subscription(MatchPolicy match, Uri uri, LongPredicate isTaken) {
    return idOf("SUBSCRIPTION " + match.wireName() + " " + uri.text(), isTaken);
  }

  /**
   * Returns the id of a registration. Registering again yields a new id, so that a late UNREGISTER
   * of the old registration does not end the new one.
   *
   * @param order its first callee's position among the callees of all nodes
   * @param isTaken tests whether another registration has an id
   */
  public long registration(MatchPolicy match, Uri uri, long order, LongPredicate isTaken) {
    return idOf("REGISTRATION " + order + " " + match.wireName() + " " + uri.text(), isTaken);
  }

  private long idOf(String what, LongPredicate isTaken) {
    byte[] text = (realm.text() + " " + what).getBytes(StandardCharsets.UTF_8);
    for (int attempt = 0; ; attempt++) {
      long id = hash(text, attempt);
      if (!isTaken.test(id)) {
        return id;
      }
    }
  }

  private long hash(byte[] text, int attempt) {
    Mac mac = Hashes.hmacSha256(secret.get());
    mac.update((byte) attempt);
    byte[] hash = mac.doFinal(text);
    return (ByteBuffer.wrap(hash).getLong() & (Ids.MAX - 1)) + 1;
  }
}
