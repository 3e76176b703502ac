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
 * Refuses guesses: after some failures logins are locked for a time that doubles with each further
 * one.
 *
 * <p>Counted are a user from an address first, so that guessing from one place does not lock out a
 * user who is elsewhere; an address, whichever users it tries; and with a higher limit a user from
 * all addresses together, against guesses from many places. That last lock is what somebody may do
 * to a victim on purpose, so it does not hold where that user has logged in before. Users are
 * counted by the name that the client gave, whether or not it is somebody's: a lock tells nothing.
 * Of IPv6 addresses the first 64 bits count, since one host can have all addresses of them.
 *
 * <p>What comes during a lock does not count. A right password clears the counts of the user and
 * not those of the address: who has one account could go on with others otherwise. A key or a
 * ticket clears none: a program that logs in by one would keep the way open for guesses at the
 * password. Memory is bounded: names are kept as keyed hashes, and of too many the oldest are
 * forgotten.
 *
 * <p>The nodes of a cluster tell each other of locks, and of who has logged in from where, so a
 * lock holds on all of them. Each counts the failures before a lock itself.
 *
 * <p>Times are nanoseconds of one origin. Threads: safe for all.
 */
public final class Lockouts {

  /** What is locked; each is a value of the label {@code by} of a metric. */
  public enum By {
    /** A user from an address. */
    USER_AND_ADDRESS,
    /** A user, wherever they have not logged in before. */
    USER,
    /** An address. */
    ADDRESS;

    /** Returns the value of the metric's label. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private static final int IPV6_NETWORK_BYTES = 8;

  /** How many of those that count no longer are removed for one that is added. */
  private static final int SWEPT = 2;

  private final LockoutSettings settings;
  private final LoginSecret secret;
  private final Map<By, Table> tables = new EnumMap<>(By.class);
  private long forgotten;

  /** Tells other nodes. */
  private Consumer<byte[]> others = told -> {};

  private Consumer<byte[]> othersSoon = told -> {};

  /** Users at addresses from where they have logged in; the latest is the last. */
  private final LinkedHashMap<Key, Boolean> known = new LinkedHashMap<>();

  /** Something that is counted: 128 bits of a user, a family and 64 bits of an address, or both. */
  record Key(long user1, long user2, int family, long network) {}

  /**
   * Who tries to log in.
   *
   * @param address null when it is trusted or cannot be told
   */
  record Who(Key userAndAddress, Key user, @Nullable Key address) {}

  /** A lock that begins. */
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

    /** Who failed last is the last. */
    private final LinkedHashMap<Key, Failures> failures = new LinkedHashMap<>();

    Table(int limit) {
      this.limit = limit;
    }

    boolean isLocked(Key key, long now) {
      Failures found = failures.get(key);
      return found != null && found.number >= limit && found.lockedUntil - now > 0;
    }

    /** Counts a failure and returns how long the lock is that it begins, or null. */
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

    /** Takes a lock that another node has begun. */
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
   * Counts nothing yet.
   *
   * @param secret hides names, and keeps anybody from choosing two of the same hash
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

  /** Returns whether an attempt is to be refused without a look at it. */
  synchronized boolean isLocked(Who who, long now) {
    return table(By.USER_AND_ADDRESS).isLocked(who.userAndAddress(), now)
        || (who.address() != null && table(By.ADDRESS).isLocked(who.address(), now))
        || (table(By.USER).isLocked(who.user(), now) && !known.containsKey(who.userAndAddress()));
  }

  /**
   * Returns whether a user has logged in before from the same place, as far as that is remembered.
   */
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

  /** Forgets the failures of a user who is let in by a password. */
  synchronized void succeeded(Who who) {
    boolean hadFailed = forget(who.userAndAddress(), who.user());
    if (remember(who.userAndAddress()) || hadFailed) {
      others.accept(LockoutNews.login(Kind.PASSWORD, who.userAndAddress()).bytes());
    }
  }

  /** Remembers from where a user is let in by something that nobody can guess. */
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

  /** Returns whether it is the first login of a user from there. */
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
   * Tells the other nodes of a cluster of locks and logins.
   *
   * <p>Both consumers get what the other nodes' {@link #hear} takes, and must not block.
   *
   * @param atOnce gets the news that begins or clears a lock
   * @param soon gets the logins that clear nothing, whose order and delay are therefore harmless
   */
  public synchronized void tell(Consumer<byte[]> atOnce, Consumer<byte[]> soon) {
    others = atOnce;
    othersSoon = soon;
  }

  /** Takes what another node has told. */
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

  /** For how many failures are remembered. */
  public synchronized int size() {
    return tables.values().stream().mapToInt(table -> table.failures.size()).sum();
  }

  /** Returns how many were forgotten before their time because there were too many. */
  public synchronized long forgotten() {
    return forgotten;
  }

  // ---------------------------------------------------------------------------- who

  /**
   * Says who tries to log in.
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
