package io.starling.router.realm;

import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Requests that arise while a message is handled, such as the topics in the result of a built-in
 * procedure. See {@link Rules#authorize}.
 */
public interface Inquiry {

  /** Returns the inquiry about a single request. */
  static Inquiry of(AccessRequest only, Consumer<Decision> then) {
    return of(only, () -> 0, then);
  }

  /** Returns the inquiry about a single request, whose callback holds {@link #memory}. */
  static Inquiry of(AccessRequest only, LongSupplier memory, Consumer<Decision> then) {
    return new Inquiry() {
      @Override
      public long memory() {
        return memory.getAsLong();
      }

      @Override
      public int size() {
        return 1;
      }

      @Override
      public AccessRequest request(int index) {
        return only;
      }

      @Override
      public boolean decided(int index, Decision decision) {
        then.accept(decision);
        return false;
      }
    };
  }

  /** Returns the number of requests. */
  int size();

  /** Returns the bytes of the client's input that stay in memory while the inquiry waits. */
  default long memory() {
    return 0;
  }

  AccessRequest request(int index);

  /** Takes the decisions in order, and returns whether the next one is still needed. */
  boolean decided(int index, Decision decision);

  /** Called once, after the last decision. */
  default void ended() {}
}
