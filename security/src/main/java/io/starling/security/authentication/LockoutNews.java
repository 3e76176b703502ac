package io.starling.security.authentication;

import io.starling.security.authentication.Lockouts.By;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A message between nodes that reports a lock-out or a successful login.
 *
 * @param key what is locked, or the user and address of the login
 * @param failures the number of failed logins
 * @param length the remaining time of the lock
 */
record LockoutNews(Kind kind, Lockouts.Key key, int failures, Duration length) {

  private static final int BYTES = 1 + 3 * Long.BYTES + 2 * Integer.BYTES + Long.BYTES;

  enum Kind {
    /** A login by password. */
    PASSWORD(0, null),
    USER_AND_ADDRESS_LOCKED(1, By.USER_AND_ADDRESS),
    USER_LOCKED(2, By.USER),
    ADDRESS_LOCKED(3, By.ADDRESS),
    /** A login with an unguessable proof. */
    SIGNATURE(4, null);

    private final byte code;
    private final @Nullable By locked;

    Kind(int code, @Nullable By locked) {
      this.code = (byte) code;
      this.locked = locked;
    }

    /** Returns what is locked; null for a login. */
    @Nullable By locked() {
      return locked;
    }

    private static @Nullable Kind of(byte code) {
      for (Kind kind : values()) {
        if (kind.code == code) {
          return kind;
        }
      }
      return null;
    }
  }

  static LockoutNews login(Kind kind, Lockouts.Key userAndAddress) {
    return new LockoutNews(kind, userAndAddress, 0, Duration.ZERO);
  }

  static LockoutNews lock(By by, Lockouts.Key key, int failures, Duration length) {
    Kind kind =
        switch (by) {
          case USER_AND_ADDRESS -> Kind.USER_AND_ADDRESS_LOCKED;
          case USER -> Kind.USER_LOCKED;
          case ADDRESS -> Kind.ADDRESS_LOCKED;
        };
    return new LockoutNews(kind, key, failures, length);
  }

  byte[] bytes() {
    return ByteBuffer.allocate(BYTES)
        .put(kind.code)
        .putLong(key.user1())
        .putLong(key.user2())
        .putInt(key.family())
        .putLong(key.network())
        .putInt(failures)
        .putLong(length.toMillis())
        .array();
  }

  /** Decodes a message; null if only later versions understand it. */
  static @Nullable LockoutNews of(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    Kind kind = bytes.length < BYTES ? null : Kind.of(in.get());
    if (kind == null) {
      return null;
    }
    Lockouts.Key key = new Lockouts.Key(in.getLong(), in.getLong(), in.getInt(), in.getLong());
    return new LockoutNews(kind, key, in.getInt(), Duration.ofMillis(in.getLong()));
  }
}
