package io.starling.security.model;

import java.util.List;

/**
 * The token issuers that a realm trusts, besides itself.
 *
 * @param issuers without duplicates
 * @param closeOnExpiry whether a session is closed when its login token expires
 */
public record OAuth(List<OAuthIssuer> issuers, boolean closeOnExpiry) {

  /** No issuers. Sessions close when their tokens expire. */
  public static final OAuth NONE = new OAuth(List.of(), true);

  public OAuth {
    issuers = List.copyOf(issuers);
  }
}
