package io.starling.wamp.message;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The application payload of a message: its {@code Arguments} and {@code ArgumentsKw}.
 *
 * <p>A router does not parse a received payload, which is an {@link EncodedPayload}: two slices of
 * the received bytes. A payload that a router or client creates is a {@link ValuePayload}.
 *
 * <p>Empty and absent arguments are equivalent (WAMP, "Arguments").
 */
public sealed interface Payload permits EncodedPayload, ValuePayload {

  /** No arguments at all. */
  Payload EMPTY = new ValuePayload(List.of(), Map.of());

  /**
   * Returns a payload of positional arguments: application values, see {@link ValuePayload}; nulls
   * are allowed.
   */
  static Payload of(@Nullable Object... args) {
    return of(Collections.unmodifiableList(Arrays.asList(args.clone())), Map.of());
  }

  /** Returns a payload of positional and keyword arguments. */
  static Payload of(List<?> args, Map<String, ?> kwargs) {
    return args.isEmpty() && kwargs.isEmpty() ? EMPTY : new ValuePayload(args, kwargs);
  }

  /** Returns whether there are neither positional nor keyword arguments. */
  boolean isEmpty();

  /**
   * Returns the size for limits and statistics; 0 where it is not known. It is not an encoded
   * length, because a {@link DeferredPayload} reports its size before conversion.
   */
  int size();

  /** Returns the bytes of memory that this payload pins, or 0 if unknown. */
  int pinnedBytes();

  /** Keeps the bytes valid beyond the current call. Each retain needs one {@link #release()}. */
  Payload retain();

  /** Releases one reference to the bytes. */
  void release();

  /**
   * Returns a payload for long-term storage, which pins at most about twice its own size. It is
   * this payload, retained, if that fills at least half of its buffer, and otherwise an exact copy.
   * The caller must release it.
   */
  Payload copy();

  /**
   * Returns a garbage-collected payload that pins exactly its own size. Threads can share it, and
   * need not release it.
   */
  Payload onHeap();
}
