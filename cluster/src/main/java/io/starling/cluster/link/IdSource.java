package io.starling.cluster.link;

import io.starling.cluster.wire.ControlMessage.Ids;
import io.starling.cluster.wire.Octets;
import io.starling.router.port.RemoteRoutes;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The inputs of this node's ids: a key that all nodes share, and a tag that is unique to this node.
 * Both are random at the start, and can change until the router needs them for its first id.
 *
 * <p>A key that is in use wins over an unused one. Otherwise the key from the lower node id wins.
 * All nodes without clients therefore converge on one key, in whatever order they meet.
 *
 * <p>Threads: safe for all.
 */
public final class IdSource {

  private static final int KEY_BYTES = 32;

  private final UUID self;
  private final RandomGenerator random;
  private Octets key;
  private Octets unusedKey;
  private UUID origin;
  private boolean keyInUse;
  private boolean keyAsked;
  private int drawn;
  private @Nullable Supplier<byte[]> kept;

  /** The tag once the router has requested it; -1 before. */
  private volatile int tag = -1;

  private volatile int version;

  /**
   * Generates a key and a tag.
   *
   * @param random unpredictable
   */
  public IdSource(UUID self, RandomGenerator random) {
    this.self = self;
    this.random = random;
    this.origin = self;
    this.key = Octets.random(KEY_BYTES, random);
    this.unusedKey = key;
    drawn = random.nextInt(RemoteRoutes.TAGS);
  }

  /** Uses the stored key, unless other nodes already use a different one. */
  public synchronized void keepTo(Supplier<byte[]> newKept) {
    kept = newKept;
  }

  /** Returns the key for the router and fixes it, or returns no bytes if it is not known yet. */
  public synchronized byte[] key() {
    if (!keyAsked) {
      if (!keyInUse && kept != null) {
        byte[] stored = kept.get();
        if (stored.length == 0) {
          return stored;
        }
        key = Octets.of(stored);
      }
      keyAsked = true;
      keyInUse = true;
      version++;
    }
    return key.bytes();
  }

  /** Returns the random key that the linked nodes agreed on before any of them made an id. */
  public synchronized byte[] unusedKey() {
    return unusedKey.bytes();
  }

  /** Returns the tag for the router, and fixes it. */
  public int tag() {
    int present = tag;
    return present >= 0 ? present : keepTag();
  }

  private synchronized int keepTag() {
    if (tag < 0) {
      tag = drawn;
      version++;
    }
    return drawn;
  }

  /** Increases whenever the state must be sent again. */
  int version() {
    return version;
  }

  /** Returns the state to send to other nodes. */
  synchronized Ids told() {
    return new Ids(origin, key, keyInUse, drawn, tag >= 0);
  }

  /**
   * Adopts another node's key if it wins, and resolves a tag collision.
   *
   * @param taken the tags of all other nodes
   */
  synchronized void meet(UUID node, Ids theirs, IntPredicate taken) {
    if (isShared(theirs)) {
      if (theirs.keyInUse() && !keyInUse) {
        keyInUse = true;
        version++;
      }
    } else if (!keyAsked && isBetter(theirs)) {
      origin = theirs.origin();
      key = theirs.key();
      keyInUse = theirs.keyInUse();
      if (!keyInUse) {
        unusedKey = key;
      }
      version++;
    }
    if (theirs.tag() == drawn && tag < 0 && (theirs.tagInUse() || self.compareTo(node) > 0)) {
      do {
        drawn = random.nextInt(RemoteRoutes.TAGS);
      } while (taken.test(drawn));
      version++;
    }
  }

  private boolean isShared(Ids theirs) {
    return key.equals(theirs.key());
  }

  private boolean isBetter(Ids theirs) {
    return theirs.key().length() == KEY_BYTES
        && (theirs.keyInUse() == keyInUse
            ? theirs.origin().compareTo(origin) < 0
            : theirs.keyInUse());
  }

  /**
   * Returns whether another node uses a different key, because both had clients before they met.
   */
  synchronized boolean isAtOddsWith(Ids theirs) {
    return keyAsked && theirs.keyInUse() && !isShared(theirs);
  }
}
