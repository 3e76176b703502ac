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
 * The ids of a realm, its subscriptions and its registrations: 53 bits of a keyed hash of realm,
 * kind, match and URI, so that all nodes of a cluster find the same id without asking each other.
 * On a collision the hash is taken again with the next number.
 */
public final class RoutingIds {

  /** The realm's id, and the key that it follows from. */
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
   * Makes the ids of a realm.
   *
   * @param secret the same on all nodes that shall find the same ids. It must be cheap, and changes
   *     once if a node joins its cluster late
   */
  public RoutingIds(Supplier<byte[]> secret, Uri realm) {
    this.secret = secret;
    this.realm = realm;
  }

  /** Returns the id of the realm itself, which a realm of the same name elsewhere does not have. */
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
   * @param isTaken whether another subscription has an id already
   */
  public long subscription(MatchPolicy match, Uri uri, LongPredicate isTaken) {
    return idOf("SUBSCRIPTION " + match.wireName() + " " + uri.text(), isTaken);
  }

  /**
   * Returns the id of a registration. Who registers anew gets another one, so that a late
   * UNREGISTER of the old one does not end the new.
   *
   * @param order the place of its first callee
   * @param isTaken whether another registration has an id already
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
