package io.starling.router.port;

import io.starling.router.port.RoutingSettings.UriStrictness;
import io.starling.wamp.serializer.Conformance;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * The settings of a realm that routing needs.
 *
 * @param quotas the limits that the realm and its prototype set; the router's apply to the rest
 */
public record RealmSettings(Uri uri, RoutingSettings routing, Quotas quotas) {

  /** Whether peers learn who calls or publishes. */
  public enum Disclosure {
    /** When either side asks for it. */
    NEGOTIATED,
    /** Always. */
    ALWAYS,
    /** Never; asking for it is an error. */
    NEVER
  }

  /** Creates settings from individual values, without quotas. */
  public RealmSettings(
      Uri uri,
      boolean strictRequestIds,
      boolean strictRoles,
      boolean strictUris,
      Disclosure disclosure,
      Set<String> relayedAttributes,
      Duration callTimeoutMax,
      TrustLevels trustLevels,
      List<HistorySettings> histories) {
    this(
        uri,
        strictRequestIds,
        strictRoles,
        strictUris,
        disclosure,
        relayedAttributes,
        callTimeoutMax,
        trustLevels,
        histories,
        Quotas.NONE);
  }

  /** Creates settings from individual values. */
  public RealmSettings(
      Uri uri,
      boolean strictRequestIds,
      boolean strictRoles,
      boolean strictUris,
      Disclosure disclosure,
      Set<String> relayedAttributes,
      Duration callTimeoutMax,
      TrustLevels trustLevels,
      List<HistorySettings> histories,
      Quotas quotas) {
    this(
        uri,
        new RoutingSettings(
            conformance(strictRequestIds && strictRoles),
            conformance(strictRequestIds),
            conformance(strictRoles),
            strictUris ? UriStrictness.STRICT : UriStrictness.LOOSE,
            disclosure,
            List.copyOf(relayedAttributes),
            callTimeoutMax,
            trustLevels,
            histories),
        quotas);
  }

  private static Conformance conformance(boolean strict) {
    return strict ? Conformance.STRICT : Conformance.LENIENT;
  }

  /** Creates settings without quotas. */
  public RealmSettings(Uri uri, RoutingSettings routing) {
    this(uri, routing, Quotas.NONE);
  }

  /** Returns a lenient realm with the default settings. */
  public static RealmSettings lenient(Uri uri) {
    return new RealmSettings(uri, RoutingSettings.LENIENT);
  }

  /** Returns a strict realm with otherwise default settings. */
  public static RealmSettings strict(Uri uri) {
    return new RealmSettings(uri, RoutingSettings.STRICT);
  }

  /** Returns whether every protocol violation closes the session. */
  public boolean strictMessages() {
    return routing.conformance() == Conformance.STRICT;
  }

  /** Returns whether request ids must count up by one. */
  public boolean strictRequestIds() {
    return routing.requestIds() == Conformance.STRICT;
  }

  /**
   * Returns whether a request of a role that the client did not announce is a protocol violation.
   */
  public boolean strictRoles() {
    return routing.roleCheck() == Conformance.STRICT;
  }

  /** Returns whether URIs must satisfy the strict rule. */
  public boolean strictUris() {
    return routing.uriStrictness() == UriStrictness.STRICT;
  }

  /** Returns the router that the realm imitates. */
  public Compatibility compatibility() {
    return routing.compatibility();
  }

  /** Returns when callers and publishers are disclosed. */
  public Disclosure disclosure() {
    return routing.disclosure();
  }

  /** Returns the maximum timeout of a call. */
  public Duration callTimeoutMax() {
    return routing.callTimeoutMaximum();
  }

  public TrustLevels trustLevels() {
    return routing.trustLevels();
  }

  /** Returns the topics and patterns whose events are stored. */
  public List<HistorySettings> histories() {
    return routing.eventHistory();
  }

  /** Returns whether clients must follow WAMP strictly, and can expect the router to do so. */
  public boolean isStrict() {
    return strictRequestIds() && strictRoles();
  }

  /** Returns these settings with other histories. */
  public RealmSettings withHistories(List<HistorySettings> others) {
    return new RealmSettings(uri, routing.withHistories(others), quotas);
  }

  /** Returns these settings with other limits. */
  public RealmSettings withQuotas(Quotas others) {
    return new RealmSettings(uri, routing, others);
  }
}
