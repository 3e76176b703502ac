package io.starling.wamp.uri;

import org.jspecify.annotations.Nullable;

/** How the URI of a subscription or registration is matched: the option {@code match}. */
public enum MatchPolicy {
  /** The URIs are equal. */
  EXACT("exact"),
  /** The URI starts with the pattern, compared as strings. */
  PREFIX("prefix"),
  /** The URI has as many components as the pattern, and equals each non-empty one. */
  WILDCARD("wildcard"),
  /**
   * An MQTT topic filter, as described in {@link TopicFilters}. Only grants and the subscriptions
   * of MQTT clients use it. WAMP messages and histories cannot name it.
   */
  FILTER("mqtt");

  private final String wireName;

  MatchPolicy(String wireName) {
    this.wireName = wireName;
  }

  /** Returns the policies that WAMP clients, documents and commands can name. */
  public static MatchPolicy[] choices() {
    return new MatchPolicy[] {EXACT, PREFIX, WILDCARD};
  }

  /** Like {@link #of}, but also knows {@link #FILTER}, for grants and subscriptions. */
  public static @Nullable MatchPolicy ofSubscription(String wireName) {
    return wireName.equals(FILTER.wireName) ? FILTER : of(wireName);
  }

  /** Returns the value of {@code match} on the wire. */
  public String wireName() {
    return wireName;
  }

  /** Returns the one of {@link #choices} with this wire name, or null if there is none. */
  public static @Nullable MatchPolicy of(String wireName) {
    return switch (wireName) {
      case "exact" -> EXACT;
      case "prefix" -> PREFIX;
      case "wildcard" -> WILDCARD;
      default -> null;
    };
  }

  /** Returns the rule that a URI with this policy must satisfy. */
  public UriRule rule(boolean strict) {
    return switch (this) {
      case EXACT -> strict ? UriRule.STRICT : UriRule.LOOSE;
      case PREFIX -> strict ? UriRule.STRICT_PREFIX : UriRule.LOOSE_PREFIX;
      case WILDCARD -> strict ? UriRule.STRICT_WILDCARD : UriRule.LOOSE_WILDCARD;
      case FILTER -> strict ? UriRule.STRICT_FILTER : UriRule.LOOSE_FILTER;
    };
  }
}
