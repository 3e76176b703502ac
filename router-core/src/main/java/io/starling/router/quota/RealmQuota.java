package io.starling.router.quota;

/**
 * The usage of a realm as a whole, and of each of its users.
 *
 * <p>Threads: safe for all.
 */
public final class RealmQuota {

  final Parties users = new Parties();

  /** The addresses of anonymous clients with group limits. Each one counts as a user. */
  final Parties anonymous = new Parties();

  final SharedBucket messages;
  final SharedBucket bytes;
  final Counts counts = new Counts();
  final int loops;

  public RealmQuota(int loops, long now) {
    this.loops = loops;
    this.messages = new SharedBucket(now);
    this.bytes = new SharedBucket(now);
  }
}
