package io.starling.router.port;

import org.jspecify.annotations.Nullable;

/** Something that a session holds, and whose count can be limited. */
public enum Resource {
  /** The session itself. */
  SESSIONS(
      "sessions",
      0,
      null,
      Quota.SESSIONS_PER_ADDRESS,
      Quota.SESSIONS_PER_USER,
      Quota.SESSIONS_PER_REALM),
  REGISTRATIONS(
      "registrations",
      384,
      Quota.REGISTRATIONS_PER_SESSION,
      Quota.REGISTRATIONS_PER_ADDRESS,
      Quota.REGISTRATIONS_PER_USER,
      Quota.REGISTRATIONS_PER_REALM),
  SUBSCRIPTIONS(
      "subscriptions",
      384,
      Quota.SUBSCRIPTIONS_PER_SESSION,
      Quota.SUBSCRIPTIONS_PER_ADDRESS,
      Quota.SUBSCRIPTIONS_PER_USER,
      Quota.SUBSCRIPTIONS_PER_REALM),
  /** Calls that wait for their result. */
  CALLS(
      "open calls",
      256,
      Quota.PENDING_CALLS,
      Quota.PENDING_CALLS_PER_ADDRESS,
      Quota.PENDING_CALLS_PER_USER,
      Quota.PENDING_CALLS_PER_REALM);

  private final String noun;
  private final int memory;
  private final @Nullable Quota perSession;
  private final Quota perAddress;
  private final Quota perUser;
  private final Quota perRealm;

  Resource(
      String noun,
      int memory,
      @Nullable Quota perSession,
      Quota perAddress,
      Quota perUser,
      Quota perRealm) {
    this.noun = noun;
    this.memory = memory;
    this.perSession = perSession;
    this.perAddress = perAddress;
    this.perUser = perUser;
    this.perRealm = perRealm;
  }

  /** Returns the plural noun for messages. */
  public String noun() {
    return noun;
  }

  /**
   * Estimates the bytes of memory for one item that no other session shares.
   *
   * @param uriLength the length of its URI, which is kept as bytes and as a string. For a call, it
   *     includes the size of the options.
   */
  public long memory(int uriLength) {
    return memory + 2L * uriLength;
  }

  /** Returns null for {@code SESSIONS}. */
  public @Nullable Quota perSession() {
    return perSession;
  }

  public Quota perAddress() {
    return perAddress;
  }

  public Quota perUser() {
    return perUser;
  }

  public Quota perRealm() {
    return perRealm;
  }

  /** Returns whether a quota limits this resource. */
  public boolean isBoundBy(Quota quota) {
    return quota == perSession || quota == perAddress || quota == perUser || quota == perRealm;
  }
}
