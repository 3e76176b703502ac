package io.starling.router.heap;

import java.util.HashMap;
import java.util.Map;

/**
 * Keeps one user from taking a whole limit that a realm's users share.
 *
 * <p>A quota for each user would break applications whose sessions all use one name. So one user
 * can reach the limit, but the others can then exceed it, until together they hold a quarter as
 * much as that user. The total therefore stays within 125% of the limit.
 *
 * <p>Threads: safe for all.
 */
public final class UserShares {

  private static final int OTHERS_PART = 4;

  private final Map<String, Long> byUser = new HashMap<>();
  private long total;

  /** A user who held the most when they last added something. */
  private String largest = "";

  public UserShares() {}

  /** Records an amount that a user has taken, or has released if it is negative. */
  public synchronized void add(String user, long amount) {
    total += amount;
    long held = byUser.merge(user, amount, Long::sum);
    if (held == 0) {
      byUser.remove(user);
    } else if (held > byUser.getOrDefault(largest, 0L)) {
      largest = user;
    }
  }

  /** Returns whether a user may take an amount although the limit has refused it. */
  public synchronized boolean mayExceedLimit(String user, long amount) {
    long most = byUser.getOrDefault(largest, 0L);
    return !user.equals(largest) && total - most + amount <= most / OTHERS_PART;
  }
}
