package io.starling.router.port;

import io.starling.settings.Key;
import io.starling.settings.KeySpec;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * A limit on what clients use, and its scope: a session, or all sessions of a user (an authid in a
 * realm), a realm or a client address, each on one node. Zero means no limit. Each constant is a
 * key of the node's limits and of realm documents.
 */
public enum Quota {
  @Key(
      fallback = "0",
      min = "1",
      max = "1000000",
      zero = "no limit",
      doc = "Messages per second from one session.")
  MESSAGE_RATE_PER_SESSION(Unit.MESSAGES, Scope.SESSION),
  @Key(
      fallback = "0",
      min = "1",
      max = "1000000",
      zero = "no limit",
      doc = "Messages per second from all sessions of one user in a realm.")
  MESSAGE_RATE_PER_USER(Unit.MESSAGES, Scope.USER),
  @Key(
      fallback = "0",
      min = "1",
      max = "1000000",
      zero = "no limit",
      doc = "Messages per second from all sessions of one realm.")
  MESSAGE_RATE_PER_REALM(Unit.MESSAGES, Scope.REALM),
  @Key(
      fallback = "0",
      min = "1",
      max = "1000000",
      zero = "no limit",
      doc = "Messages per second from all sessions of one client address.")
  MESSAGE_RATE_PER_ADDRESS(Unit.MESSAGES, Scope.ADDRESS),
  @Key(
      bytes = true,
      fallback = "0",
      min = "1KiB",
      max = "16GiB",
      zero = "no limit",
      doc = "Payload bytes per second from one session.")
  BYTE_RATE_PER_SESSION(Unit.BYTES, Scope.SESSION),
  @Key(
      bytes = true,
      fallback = "0",
      min = "1KiB",
      max = "16GiB",
      zero = "no limit",
      doc = "Payload bytes per second from all sessions of one user in a realm.")
  BYTE_RATE_PER_USER(Unit.BYTES, Scope.USER),
  @Key(
      bytes = true,
      fallback = "0",
      min = "1KiB",
      max = "16GiB",
      zero = "no limit",
      doc = "Payload bytes per second from all sessions of one realm.")
  BYTE_RATE_PER_REALM(Unit.BYTES, Scope.REALM),
  @Key(
      bytes = true,
      fallback = "0",
      min = "1KiB",
      max = "16GiB",
      zero = "no limit",
      doc = "Payload bytes per second from all sessions of one client address.")
  BYTE_RATE_PER_ADDRESS(Unit.BYTES, Scope.ADDRESS),
  @Key(
      fallback = "0",
      min = "1",
      max = "100000000",
      zero = "no limit",
      doc = "Open sessions per client address, across all realms.")
  SESSIONS_PER_ADDRESS(Unit.NUMBER, Scope.ADDRESS),
  @Key(
      fallback = "0",
      min = "1",
      max = "100000000",
      zero = "no limit",
      doc = "Open sessions per user in a realm.")
  SESSIONS_PER_USER(Unit.NUMBER, Scope.USER),
  @Key(
      fallback = "0",
      min = "1",
      max = "100000000",
      zero = "no limit",
      doc = "Open sessions per realm.")
  SESSIONS_PER_REALM(Unit.NUMBER, Scope.REALM),
  @Key(fallback = "10000", min = "1", max = "100000000", doc = "Registrations per session.")
  REGISTRATIONS_PER_SESSION(Unit.NUMBER, Scope.SESSION),
  @Key(
      fallback = "0",
      min = "1",
      max = "100000000",
      zero = "no limit",
      doc = "Registrations per client address, across all realms.")
  REGISTRATIONS_PER_ADDRESS(Unit.NUMBER, Scope.ADDRESS),
  @Key(
      fallback = "0",
      min = "1",
      max = "100000000",
      zero = "no limit",
      doc = "Registrations per user in a realm.")
  REGISTRATIONS_PER_USER(Unit.NUMBER, Scope.USER),
  @Key(
      fallback = "0",
      min = "1",
      max = "100000000",
      zero = "no limit",
      doc = "Registrations per realm.")
  REGISTRATIONS_PER_REALM(Unit.NUMBER, Scope.REALM),
  @Key(fallback = "100000", min = "1", max = "100000000", doc = "Subscriptions per session.")
  SUBSCRIPTIONS_PER_SESSION(Unit.NUMBER, Scope.SESSION),
  @Key(
      fallback = "0",
      min = "1",
      max = "100000000",
      zero = "no limit",
      doc = "Subscriptions per client address, across all realms.")
  SUBSCRIPTIONS_PER_ADDRESS(Unit.NUMBER, Scope.ADDRESS),
  @Key(
      fallback = "0",
      min = "1",
      max = "100000000",
      zero = "no limit",
      doc = "Subscriptions per user in a realm.")
  SUBSCRIPTIONS_PER_USER(Unit.NUMBER, Scope.USER),
  @Key(
      fallback = "0",
      min = "1",
      max = "100000000",
      zero = "no limit",
      doc = "Subscriptions per realm.")
  SUBSCRIPTIONS_PER_REALM(Unit.NUMBER, Scope.REALM),
  @Key(fallback = "100000", min = "1", max = "100000000", doc = "Open calls per session.")
  PENDING_CALLS(Unit.NUMBER, Scope.SESSION),
  @Key(
      fallback = "0",
      min = "1",
      max = "100000000",
      zero = "no limit",
      doc = "Open calls per client address, across all realms.")
  PENDING_CALLS_PER_ADDRESS(Unit.NUMBER, Scope.ADDRESS),
  @Key(
      fallback = "0",
      min = "1",
      max = "100000000",
      zero = "no limit",
      doc = "Open calls per user in a realm.")
  PENDING_CALLS_PER_USER(Unit.NUMBER, Scope.USER),
  @Key(
      fallback = "0",
      min = "1",
      max = "100000000",
      zero = "no limit",
      doc = "Open calls per realm.")
  PENDING_CALLS_PER_REALM(Unit.NUMBER, Scope.REALM),
  @Key(
      fallback = "0",
      min = "1",
      max = "100000000",
      zero = "no limit",
      doc =
          "Open invocations per session, across all of its registrations. Further calls"
              + " are routed to another callee, or fail.")
  PENDING_INVOCATIONS(Unit.NUMBER, Scope.SESSION),
  @Key(
      bytes = true,
      fallback = "0",
      min = "1KiB",
      max = "64MiB",
      zero = "as large as a message",
      doc = "Largest payload of one message.")
  PAYLOAD_SIZE(Unit.SIZE, Scope.SESSION),
  @Key(
      bytes = true,
      fallback = "64KiB",
      min = "1KiB",
      max = "16MiB",
      doc = "Memory for one procedure description supplied by a callee.")
  DESCRIPTION_SIZE(Unit.SIZE, Scope.SESSION),
  @Key(
      bytes = true,
      fallback = "0",
      min = "1MiB",
      max = "1024GiB",
      zero = "a quarter of the heap",
      doc =
          "Memory for the subscriptions, registrations and open calls of all sessions."
              + " One session can use at most half of the memory that other sessions leave free.")
  ROUTING_SIZE(Unit.MEMORY, Scope.NODE);

  /** What a limit measures. */
  public enum Unit {
    /** Messages per second. */
    MESSAGES,
    /** Bytes per second. */
    BYTES,
    /** Items that exist at the same time. */
    NUMBER,
    /** Bytes of one message. */
    SIZE,
    /** Bytes of memory. */
    MEMORY;

    public boolean isRate() {
      return this == MESSAGES || this == BYTES;
    }
  }

  /** The sessions that share a limit. */
  public enum Scope {
    /** One session. */
    SESSION,
    /** The sessions of one client address, across all realms. */
    ADDRESS,
    /** The sessions of one authid in a realm. */
    USER,
    /** The sessions of one realm. */
    REALM,
    /** All sessions. */
    NODE
  }

  private final Unit unit;
  private final Scope scope;
  private final String key = name().toLowerCase(Locale.ROOT);

  private static final Map<Object, KeySpec> SPECS = KeySpec.ofConstants(Quota.class);

  Quota(Unit unit, Scope scope) {
    this.unit = unit;
    this.scope = scope;
  }

  public Unit unit() {
    return unit;
  }

  public Scope scope() {
    return scope;
  }

  /** Returns whether a realm can set this limit. It cannot if the scope spans realms. */
  public boolean isOfRealms() {
    return scope != Scope.ADDRESS && scope != Scope.NODE;
  }

  /** Returns the lowest configurable value. */
  public long min() {
    return spec().min();
  }

  /** Returns the highest configurable value. */
  public long max() {
    return spec().max();
  }

  /** Returns the declaration of its key. */
  public KeySpec spec() {
    return Objects.requireNonNull(SPECS.get(this));
  }

  /**
   * Returns its name in realm documents, errors and metrics. The node's configuration key has
   * dashes instead of underscores.
   */
  public String key() {
    return key;
  }
}
