package io.starling.kit.document;

import io.starling.wamp.uri.Uri;

/**
 * A parsed document.
 *
 * @param realm the realm that it is stored and deleted with
 * @param id unique among the realm's documents of its kind
 * @param content the parser's result, with any state that is stored with it
 */
public record Document<T>(Uri realm, String id, T content, boolean isPaused) {

  /** Returns this document with other content. */
  public Document<T> with(T other) {
    return new Document<>(realm, id, other, isPaused);
  }

  /** Returns this document paused or resumed. */
  public Document<T> withPaused(boolean paused) {
    return new Document<>(realm, id, content, paused);
  }
}
