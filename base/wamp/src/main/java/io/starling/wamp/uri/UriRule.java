package io.starling.wamp.uri;

/**
 * The validation rules for URIs and patterns (WAMP, section "URIs"). Loose rules forbid white
 * space, {@code #} and control characters. Strict rules allow only {@code [0-9a-z_]}.
 */
public enum UriRule {
  /** A concrete URI: no empty component. */
  LOOSE,
  /** A concrete URI of the recommended alphabet. */
  STRICT,
  /** A prefix pattern: only the last component may be empty. */
  LOOSE_PREFIX,
  /** A prefix pattern of the recommended alphabet. */
  STRICT_PREFIX,
  /** A wildcard pattern: any component may be empty. */
  LOOSE_WILDCARD,
  /** A wildcard pattern of the recommended alphabet. */
  STRICT_WILDCARD,
  /** A {@linkplain TopicFilters topic filter} with at least one wildcard. */
  LOOSE_FILTER,
  /** A topic filter whose other components use the recommended alphabet. */
  STRICT_FILTER;

  @SuppressWarnings("EnumOrdinal") // any distinct bits will do
  int mask() {
    return 1 << ordinal();
  }
}
