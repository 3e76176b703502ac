package io.starling.security.authentication;

import io.starling.security.authentication.LockoutNews.Kind;
import io.starling.wamp.uri.Uri;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Slows down password guessing. After some failures, logins are locked for a time that doubles with
 * each further failure.
 *
 * <p>Failures are counted per user and address, so that guesses from one address do not lock the
 * user out elsewhere; per address; and, with a higher limit, per user, against distributed
 * guessing. An attacker can trigger the last lock on purpose, so it exempts addresses from which
 * the user has logged in before. Users are counted by the claimed name, even an unknown one, so a
 * lock does not reveal who exists. IPv6 addresses are counted by /64 network, which one host can
 * own.
 *
 * <p>Attempts during a lock are not counted. A correct password clears the user's counts but not
 * the address's, or the owner of one account could keep guessing at others. A key or ticket clears
 * nothing, or a program that uses one would keep the password open to guesses. Memory is bounded:
 * names are kept as keyed hashes, and the oldest entries are evicted.
 *
 * <p>Nodes share their locks and successful logins, so a lock applies to the whole cluster. Each
 * node counts the failures before a lock on its own.
 *
 * <p>Times are nanoseconds from one origin. Threads: safe for all.
 */
public final class Lockouts {

  /** What is locked; each is a value of the label {@code by} of a metric. */
  public enum By {
    /** A user from an address. */
    USER_AND_ADDRESS,
    /** A user, except at addresses of earlier logins. */
    USER,
    /** An address. */
    ADDRESS;

    /** Returns the value of the metric's label. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private static final int IPV6_NETWORK_BYTES = 8;

  /** The maximum number of expired entries that each insertion removes. */
  private static final int SWEPT = 2;

  private final LockoutSettings settings;
  private final LoginSecret secret;
  private final Map<By, Table> tables = new EnumMap<>(By.class);
  private long forgotten;

  /** Sends news to the other nodes. */
  private Consumer<byte[]> others = told -> {};

  private Consumer<byte[]> othersSoon = told -> {};

  /** The user and address of each successful login, oldest first. */
  private final LinkedHashMap<Key, Boolean> known = new LinkedHashMap<>();

  /** A counter's key: a user's 128-bit hash, an address's family and 64 bits, or both. */
  record Key(long user1, long user2, int family, long network) {}

  /**
   * The keys of a login attempt.
   *
   * @param address null if it is trusted or unknown
   */
  record Who(Key userAndAddress, Key user, @Nullable Key address) {}

  /** A new lock. */
  record Lock(By by, Duration length) {}

  private static final class Failures {
    int number;
    long lockedUntil;
    long countsUntil;
  }

  /** Failures of one kind. */
  private final class Table {
    private final int limit;
    private long begun;

    /** Ordered by last failure, oldest first. */
    private final LinkedHashMap<Key, Failures> failures = new LinkedHashMap<>();

    Table(int limit) {
      this.limit = limit;
    }

    boolean isLocked(Key key, long now) {
      Failures found = failures.get(key);
      return found != null && found.number >= limit && found.lockedUntil - now > 0;
    }

    /** Counts a failure. Returns the duration of the lock that it starts, or null. */
    @Nullable Duration count(Key key, long now) {
      if (limit == 0 || isLocked(key, now)) {
        return null;
      }
      sweep(now);
      Failures found = failures.remove(key);
      if (found == null || found.countsUntil - now <= 0) {
        found = new Failures();
      }
      keep(key, found);
      found.number++;
      found.countsUntil = now + settings.forget().toNanos();
      if (found.number < limit) {
        return null;
      }
      Duration length = length(found.number - limit);
      found.lockedUntil = now + length.toNanos();
      found.countsUntil += length.toNanos();
      begun++;
      return length;
    }

    int numberOf(Key key) {
      Failures found = failures.get(key);
      return found == null ? 0 : found.number;
    }

    /** Applies a lock from another node. */
    void lock(Key key, int number, Duration length, long now) {
      if (limit == 0) {
        return;
      }
      sweep(now);
      Failures found = failures.remove(key);
      long until = now + Math.min(length.toNanos(), settings.longest().toNanos());
      if (found == null || found.number < limit || found.lockedUntil - until < 0) {
        int before = found == null ? 0 : found.number;
        found = new Failures();
        found.number = Math.max(Math.max(before, number), limit);
        found.lockedUntil = until;
        found.countsUntil = until + settings.forget().toNanos();
      }
      keep(key, found);
    }

    private void keep(Key key, Failures found) {
      failures.put(key, found);
      if (failures.size() > settings.entries()) {
        failures.pollFirstEntry();
        forgotten++;
      }
    }

    private void sweep(long now) {
      for (int i = 0; i < SWEPT; i++) {
        Map.Entry<Key, Failures> oldest = failures.firstEntry();
        if (oldest == null || oldest.getValue().countsUntil - now > 0) {
          return;
        }
        failures.pollFirstEntry();
      }
    }
  }

  /**
   * Creates empty tables.
   *
   * @param secret hides names, and prevents chosen hash collisions
   */
  Lockouts(LockoutSettings settings, LoginSecret secret) {
    this.settings = settings;
    this.secret = secret;
    tables.put(By.USER_AND_ADDRESS, new Table(settings.failuresPerUserAndAddress()));
    tables.put(By.USER, new Table(settings.failuresPerUser()));
    tables.put(By.ADDRESS, new Table(settings.failuresPerAddress()));
  }

  private Duration length(int doublings) {
    Duration length = settings.first();
    for (int i = 0; i < doublings && length.compareTo(settings.longest()) < 0; i++) {
      length = length.multipliedBy(2);
    }
    return length.compareTo(settings.longest()) < 0 ? length : settings.longest();
  }

  // ---------------------------------------------------------------------------- logins

  /** Returns whether an attempt must be refused without checking its proof. */
  synchronized boolean isLocked(Who who, long now) {
    return table(By.USER_AND_ADDRESS).isLocked(who.userAndAddress(), now)
        || (who.address() != null && table(By.ADDRESS).isLocked(who.address(), now))
        || (table(By.USER).isLocked(who.user(), now) && !known.containsKey(who.userAndAddress()));
  }

  /** Returns whether an earlier login of the user from this address is on record. */
  synchronized boolean isKnown(Who who) {
    return known.containsKey(who.userAndAddress());
  }

  /** Counts a failure and returns the locks that it begins. */
  synchronized List<Lock> failed(Who who, long now) {
    List<Lock> locks = new ArrayList<>();
    count(By.USER_AND_ADDRESS, who.userAndAddress(), now, locks);
    count(By.USER, who.user(), now, locks);
    if (who.address() != null) {
      count(By.ADDRESS, who.address(), now, locks);
    }
    return locks;
  }

  private void count(By by, Key key, long now, List<Lock> locks) {
    Table table = table(by);
    Duration length = table.count(key, now);
    if (length != null) {
      locks.add(new Lock(by, length));
      others.accept(LockoutNews.lock(by, key, table.numberOf(key), length).bytes());
    }
  }

  /** Clears a user's failures after a password login. */
  synchronized void succeeded(Who who) {
    boolean hadFailed = forget(who.userAndAddress(), who.user());
    if (remember(who.userAndAddress()) || hadFailed) {
      others.accept(LockoutNews.login(Kind.PASSWORD, who.userAndAddress()).bytes());
    }
  }

  /** Records the address of a login with an unguessable proof. */
  synchronized void cameIn(Who who) {
    if (remember(who.userAndAddress())) {
      othersSoon.accept(LockoutNews.login(Kind.SIGNATURE, who.userAndAddress()).bytes());
    }
  }

  /** Returns whether there were failures. */
  private boolean forget(Key userAndAddress, Key user) {
    boolean hadFailed = table(By.USER_AND_ADDRESS).failures.remove(userAndAddress) != null;
    return table(By.USER).failures.remove(user) != null || hadFailed;
  }

  /** Returns whether this is the user's first login from the address. */
  private boolean remember(Key userAndAddress) {
    boolean isNew = known.remove(userAndAddress) == null;
    known.put(userAndAddress, true);
    if (known.size() > settings.entries()) {
      known.pollFirstEntry();
    }
    return isNew;
  }

  // ---------------------------------------------------------------------------- other nodes

  /**
   * Sets the consumers that send locks and logins to the other nodes' {@link #hear}. They must not
   * block.
   *
   * @param atOnce gets the news that begins or clears a lock
   * @param soon gets the logins that clear nothing, whose order and delay are therefore harmless
   */
  public synchronized void tell(Consumer<byte[]> atOnce, Consumer<byte[]> soon) {
    others = atOnce;
    othersSoon = soon;
  }

  /** Applies another node's news. */
  public synchronized void hear(byte[] told, long now) {
    LockoutNews news = LockoutNews.of(told);
    if (news == null) {
      return;
    }
    Key key = news.key();
    By locked = news.kind().locked();
    if (locked != null) {
      table(locked).lock(key, news.failures(), news.length(), now);
      return;
    }
    remember(key);
    if (news.kind() == Kind.PASSWORD) {
      forget(key, new Key(key.user1(), key.user2(), 0, 0));
    }
  }

  private Table table(By by) {
    Table table = tables.get(by);
    if (table == null) {
      throw new IllegalStateException("no table of " + by);
    }
    return table;
  }

  // ---------------------------------------------------------------------------- counts

  /** Returns how many locks have begun. */
  public synchronized long begun(By by) {
    return table(by).begun;
  }

  /** Returns the number of failure counters. */
  public synchronized int size() {
    return tables.values().stream().mapToInt(table -> table.failures.size()).sum();
  }

  /** Returns how many counters were evicted from a full table. */
  public synchronized long forgotten() {
    return forgotten;
  }

  // ---------------------------------------------------------------------------- who

  /**
   * Returns the keys of a login attempt.
   *
   * @param name as the client gave it
   */
  Who who(Uri realm, String name, @Nullable InetAddress address) {
    ByteBuffer hash = ByteBuffer.wrap(secret.hmac("lockout\0" + realm + "\0" + name));
    Key user = new Key(hash.getLong(), hash.getLong(), 0, 0);
    int family = address == null ? 0 : address instanceof Inet4Address ? 4 : 6;
    long network = address == null ? 0 : network(address);
    boolean trusted =
        address == null
            || settings.trustedAddresses().stream().anyMatch(block -> block.contains(address));
    return new Who(
        new Key(user.user1(), user.user2(), family, network),
        user,
        trusted ? null : new Key(0, 0, family, network));
  }

  private static long network(InetAddress address) {
    byte[] bytes = address.getAddress();
    ByteBuffer network = ByteBuffer.allocate(Long.BYTES);
    network.put(bytes, 0, Math.min(bytes.length, IPV6_NETWORK_BYTES));
    return network.getLong(0);
  }
}
