package io.starling.security.document;

import io.starling.settings.UrlSecrets;

/**
 * An error or warning in a document.
 *
 * @param path such as {@code users[3].groups[0]}; empty for the whole document
 * @param message what was found and what is expected; never a secret
 */
public record DocumentProblem(String path, String message) {

  /** Hides secrets in the URLs that the message quotes. */
  public DocumentProblem {
    message = UrlSecrets.hiddenIn(message);
  }

  @Override
  public String toString() {
    return path.isEmpty() ? message : path + ": " + message;
  }
}
