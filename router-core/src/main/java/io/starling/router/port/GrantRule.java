package io.starling.router.port;

import io.starling.wamp.uri.Uri;

/**
 * Which {@code wamp.call} grants allow a call of a procedure. A procedure that returns secrets,
 * decides access, or acts on other users' sessions or data has a {@linkplain #isStrict strict}
 * rule, because applications often grant all URIs, or their whole prefix.
 */
public enum GrantRule {
  /** No grant is needed. The procedure checks the URIs that it reads or changes. */
  NONE,

  /** Any grant that covers the URI, or a dynamic authorizer's approval. */
  COVERING,

  /** A grant that names the procedure or its namespace, or a dynamic authorizer's approval. */
  NAMED_OR_APPROVED,

  /** Only a grant that names the procedure or its namespace. */
  NAMED,

  /** Only a grant on exactly this URI, for a procedure among an application's other ones. */
  EXACT;

  /** Returns whether a grant can be too broad. */
  public boolean isStrict() {
    return this != NONE && this != COVERING;
  }

  /** Returns whether a dynamic authorizer is asked when no grant allows the call. */
  public boolean asksAuthorizer() {
    return this == COVERING || this == NAMED_OR_APPROVED;
  }

  /** Describes the grant that a strict rule demands, for an error message. */
  public String describe(String permission, Uri procedure) {
    return this == EXACT
        ? "a "
            + permission
            + " grant on the exact URI "
            + procedure
            + "; a broader grant is not enough"
        : "a "
            + permission
            + " grant that names "
            + procedure
            + " or its namespace; a grant on all URIs is not enough";
  }
}
