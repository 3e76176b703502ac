package io.starling.router.port;

import io.starling.router.port.RealmSettings.Disclosure;
import io.starling.settings.Checked;
import io.starling.settings.ConfigException;
import io.starling.settings.DocumentKeys;
import io.starling.settings.DocumentKeys.Unknown;
import io.starling.settings.Key;
import io.starling.settings.Schema;
import io.starling.wamp.serializer.Conformance;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The routing settings of a realm.
 *
 * @param conformance whether every protocol violation closes the session; otherwise the router
 *     refuses the message where it can reply, and interprets it leniently
 * @param requestIds whether request ids must count 1, 2, 3, ...; otherwise any id from 1 to 2^53 is
 *     accepted. Null in the constructor means: as {@code conformance}
 * @param roleCheck whether a request of a role that the client did not announce is a protocol
 *     violation. Null in the constructor means: as {@code conformance}
 * @param uriStrictness whether URIs must satisfy the strict rule
 * @param disclosure whether callers and publishers are disclosed
 * @param relayCustomAttributes the custom attributes that are relayed from PUBLISH to EVENT and
 *     from CALL to INVOCATION
 * @param callTimeoutMaximum longer call timeouts are reduced to this; zero for no limit
 * @param eventHistory the topics and patterns whose events are stored, without duplicates
 * @param deduplicateByTransactionHash whether {@code transaction_hash} is a deduplication id
 * @param circuitBreakers the first that matches a procedure applies
 * @param compatibility the router that the realm imitates
 */
@DocumentKeys(unknown = Unknown.WARNING)
public record RoutingSettings(
    @Key(
            fallback = "lenient",
            doc =
                "How strictly clients must follow WAMP. `strict` closes a session at its first"
                    + " protocol violation, and also becomes the default for `request_ids` and"
                    + " `role_check`.")
        Conformance conformance,
    @Key(
            unset = "as conformance",
            doc = "Whether request ids must be sequential, or can be any id.")
        Conformance requestIds,
    @Key(
            unset = "as conformance",
            doc = "Whether clients must announce each role and feature that they use.")
        Conformance roleCheck,
    @Key(
            fallback = "loose",
            doc =
                "Which URIs are accepted: any without whitespace, or only lowercase letters and"
                    + " digits.")
        UriStrictness uriStrictness,
    @Key(
            fallback = "negotiated",
            doc = "Whether callers and publishers are disclosed to callees and subscribers.")
        Disclosure disclosure,
    @Key(
            fallback = "[]",
            doc =
                "Custom options (`_name` or `x_name`) that the router copies from"
                    + " PUBLISH to EVENT and from CALL to INVOCATION.")
        List<String> relayCustomAttributes,
    @Key(
            fallback = "off",
            min = "1ms",
            max = "30d",
            zero = "none",
            doc =
                "Maximum timeout of a call that sets a timeout. Longer timeouts are reduced"
                    + " to this.")
        Duration callTimeoutMaximum,
    @Key(inline = true, doc = "Trust levels for callers and publishers.") TrustLevels trustLevels,
    @Key(
            fallback = "[]",
            doc =
                "Topics and patterns whose events are stored for"
                    + " `wamp.subscription.get_events`.")
        List<HistorySettings> eventHistory,
    @Key(
            fallback = "false",
            doc =
                "Whether the PUBLISH option `transaction_hash` is a deduplication id, like `x_id`."
                    + " Autobahn for Python cannot send `x_id`.")
        boolean deduplicateByTransactionHash,
    @Key(
            fallback = "[]",
            doc =
                "[Circuit breakers](call-policies.md#circuit-breakers-for-procedures)"
                    + " that skip callees"
                    + " whose calls keep timing out.")
        List<CircuitBreakerSettings> circuitBreakers,
    @Key(
            fallback = "none",
            doc =
                "Imitates [Crossbar.io](migration.md#crossbario-compatibility) or"
                    + " [Bondy](migration.md#bondy-compatibility) where it differs from the WAMP"
                    + " specification or from Starling.")
        Compatibility compatibility)
    implements Checked {

  private static final Pattern CUSTOM_ATTRIBUTE =
      Pattern.compile("_[a-z0-9_]{3,}|x_[a-z][a-z0-9_]*");

  /** The defaults, which tolerate known quirks of deployed clients. */
  public static final RoutingSettings LENIENT = Schema.defaults(RoutingSettings.class);

  /** The defaults, with strict WAMP conformance. */
  public static final RoutingSettings STRICT =
      new RoutingSettings(
          Conformance.STRICT,
          Conformance.STRICT,
          Conformance.STRICT,
          LENIENT.uriStrictness,
          LENIENT.disclosure,
          LENIENT.relayCustomAttributes,
          LENIENT.callTimeoutMaximum,
          LENIENT.trustLevels,
          LENIENT.eventHistory);

  /** Which URIs are accepted (WAMP, "URIs"). */
  public enum UriStrictness {
    /** No white space, no {@code #}, no empty component. */
    LOOSE,
    /** Components of lower case letters, digits and underscore. */
    STRICT
  }

  /** Defaults the unset checks to {@code conformance}. */
  public RoutingSettings {
    if (requestIds == null) {
      requestIds = conformance;
    }
    if (roleCheck == null) {
      roleCheck = conformance;
    }
    relayCustomAttributes = List.copyOf(relayCustomAttributes);
    eventHistory = HistoryList.of(eventHistory);
    circuitBreakers = List.copyOf(circuitBreakers);
  }

  /**
   * Settings in which {@code transaction_hash} is not a deduplication id, without circuit breakers.
   */
  public RoutingSettings(
      Conformance conformance,
      Conformance requestIds,
      Conformance roleCheck,
      UriStrictness uriStrictness,
      Disclosure disclosure,
      List<String> relayCustomAttributes,
      Duration callTimeoutMaximum,
      TrustLevels trustLevels,
      List<HistorySettings> eventHistory) {
    this(
        conformance,
        requestIds,
        roleCheck,
        uriStrictness,
        disclosure,
        relayCustomAttributes,
        callTimeoutMaximum,
        trustLevels,
        eventHistory,
        false,
        List.of());
  }

  /** Settings that imitate no other router. */
  public RoutingSettings(
      Conformance conformance,
      Conformance requestIds,
      Conformance roleCheck,
      UriStrictness uriStrictness,
      Disclosure disclosure,
      List<String> relayCustomAttributes,
      Duration callTimeoutMaximum,
      TrustLevels trustLevels,
      List<HistorySettings> eventHistory,
      boolean deduplicateByTransactionHash,
      List<CircuitBreakerSettings> circuitBreakers) {
    this(
        conformance,
        requestIds,
        roleCheck,
        uriStrictness,
        disclosure,
        relayCustomAttributes,
        callTimeoutMaximum,
        trustLevels,
        eventHistory,
        deduplicateByTransactionHash,
        circuitBreakers,
        Compatibility.NONE);
  }

  /** Refuses duplicate histories, and invalid names of custom options. */
  @Override
  public void check() {
    checkHistory();
    for (int i = 0; i < relayCustomAttributes.size(); i++) {
      String name = relayCustomAttributes.get(i);
      if (!CUSTOM_ATTRIBUTE.matcher(name).matches()) {
        throw ConfigException.of(
            "relay_custom_attributes[" + i + "]",
            "'" + name + "' is not a custom option; write it like _name or x_name");
      }
    }
  }

  private void checkHistory() {
    Set<String> known = new HashSet<>();
    for (int i = 0; i < eventHistory.size(); i++) {
      HistorySettings history = eventHistory.get(i);
      if (!known.add(history.match() + " " + history.uri())) {
        throw ConfigException.of(
            "event_history[" + i + "].uri", "'" + history.uri() + "' is listed twice");
      }
    }
  }

  public RoutingSettings withHistories(List<HistorySettings> others) {
    return new RoutingSettings(
        conformance,
        requestIds,
        roleCheck,
        uriStrictness,
        disclosure,
        relayCustomAttributes,
        callTimeoutMaximum,
        trustLevels,
        others,
        deduplicateByTransactionHash,
        circuitBreakers,
        compatibility);
  }

  public RoutingSettings withTrustLevels(TrustLevels others) {
    return new RoutingSettings(
        conformance,
        requestIds,
        roleCheck,
        uriStrictness,
        disclosure,
        relayCustomAttributes,
        callTimeoutMaximum,
        others,
        eventHistory,
        deduplicateByTransactionHash,
        circuitBreakers,
        compatibility);
  }

  public RoutingSettings withCompatibility(Compatibility other) {
    return new RoutingSettings(
        conformance,
        requestIds,
        roleCheck,
        uriStrictness,
        disclosure,
        relayCustomAttributes,
        callTimeoutMaximum,
        trustLevels,
        eventHistory,
        deduplicateByTransactionHash,
        circuitBreakers,
        other);
  }
}
