package io.starling.router.heap;

import org.jspecify.annotations.Nullable;

/**
 * A value that outlives the handler that received it, and whose memory is charged to an account.
 * Code that stores a client's input takes a lease as its parameter, so its callers can neither skip
 * the charge nor choose the amount.
 *
 * <p>Threads: one at a time, which must be allowed to use the account.
 */
public final class Lease<T> {

  private final T value;
  private final long size;
  private final Account account;
  private long charged;

  private Lease(T value, long size, Account account, long charged) {
    this.value = value;
    this.size = size;
    this.account = account;
    this.charged = charged;
  }

  /**
   * Measures and charges a decoded value.
   *
   * @param prepaid the bytes that the fixed cost of the value's holder already covers
   * @return null if the account has no room
   */
  public static <T> @Nullable Lease<T> of(T value, long prepaid, Account account) {
    long size = HeapSize.of(value);
    long due = Math.max(0, size - prepaid);
    return due == 0 || account.keep(due) ? new Lease<>(value, size, account, due) : null;
  }

  /**
   * Measures and charges a value whose holder is not paid for yet.
   *
   * @param overhead the bytes of the holder's own objects, which no input can enlarge
   * @return null if the account has no room
   */
  public static <T> @Nullable Lease<T> withOverhead(T value, int overhead, Account account) {
    return of(value, -overhead, account);
  }

  public T value() {
    return value;
  }

  /** Returns the value's size in memory, in bytes. */
  public long size() {
    return size;
  }

  /** Releases the charge. Further calls have no effect. */
  public void release() {
    if (charged > 0) {
      account.letGo(charged);
      charged = 0;
    }
  }
}
