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
 * @param uri the realm
 * @param routing how it routes
 * @param quotas what the realm and its prototype say of limits; the router's are for the rest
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

  /** Settings one by one, that say nothing of limits. */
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

  /** Settings one by one. */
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

  /** Settings that say nothing of limits. */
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

  /** Returns whether a message that breaks the protocol always ends its session. */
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

  /** Returns the longest time limit of a call. */
  public Duration callTimeoutMax() {
    return routing.callTimeoutMaximum();
  }

  /** Returns how far callers and publishers are trusted. */
  public TrustLevels trustLevels() {
    return routing.trustLevels();
  }

  /** Returns the topics and patterns whose events are remembered. */
  public List<HistorySettings> histories() {
    return routing.eventHistory();
  }

  /** Returns whether clients are held to the letter of WAMP, and may expect it of the router. */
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
