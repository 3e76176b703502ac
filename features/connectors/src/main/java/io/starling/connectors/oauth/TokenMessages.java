package io.starling.connectors.oauth;

import io.starling.kit.FeatureLibrary;
import java.util.List;
import java.util.Map;

/** Writes token requests. Its implementation is in {@code lib/oauth2}. */
public interface TokenMessages {

  /** The headers and the form of a token request. */
  record Request(Map<String, List<String>> headers, String form) {}

  /** Loads the implementation, which reads files the first time. */
  static TokenMessages load() {
    return FeatureLibrary.load("oauth2", TokenMessages.class, "login.type: oauth2");
  }

  /**
   * Returns a new request. A signed request is valid only once.
   *
   * @throws IllegalArgumentException if the client's settings cannot be used
   */
  Request request(OAuthClient client);
}
