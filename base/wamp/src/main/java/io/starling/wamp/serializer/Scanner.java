package io.starling.wamp.serializer;

/**
 * Moves a reader quickly past common tokens while the reader skips a list or dict. It keeps its
 * state in local variables, creates no objects, and calls nothing that the compiler cannot inline.
 *
 * <p>A scanner never reports an error. It stops before a token that is rare or invalid. The reader
 * then handles that one token, and calls the scanner again.
 *
 * <p>A scanner reads ahead without checking where the message ends, so it can see the stale bytes
 * that follow the message in the array. It accepts a token only if it ends within the message.
 */
@FunctionalInterface
interface Scanner {

  /**
   * Advances the reader from the start of a value, and updates its open containers.
   *
   * @param outermost the depth of the container that is being skipped, which stays open
   */
  void advance(TokenReader in, int outermost);
}
